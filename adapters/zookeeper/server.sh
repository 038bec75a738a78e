#!/bin/sh
# A throwaway ZooKeeper: server.sh DIR PORT. Unlike zkServer.sh, it opens no JMX or admin port.
set -eu
cat >"$1/zoo.cfg" <<CONFIG
dataDir=$1/data
clientPortAddress=127.0.0.1
clientPort=$2
tickTime=50
maxSessionTimeout=86400000
maxClientCnxns=0
forceSync=no
preAllocSize=64
admin.enableServer=false
CONFIG
# The jars of Apache's archive, or else Debian's.
jars="$(dirname "$(command -v zkServer.sh)")/../lib/*:/usr/share/java/zookeeper.jar"
exec java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dzookeeper.jmx.log4j.disable=true \
  -cp "$jars" org.apache.zookeeper.server.ZooKeeperServerMain "$1/zoo.cfg"
