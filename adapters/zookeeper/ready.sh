#!/usr/bin/env bash
# Succeeds once the server on port $1 accepts sessions, which is later than it accepts connections.
exec 3<>"/dev/tcp/127.0.0.1/$1" && echo srvr >&3 && read -r -t 1 line <&3 && [[ $line == "Zookeeper version"* ]]
