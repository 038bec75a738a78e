#!/bin/sh
# A throwaway API server for Leases: server.sh setup DIR | etcd PORT PEER_PORT | start DIR PORT ETCD_PORT
set -eu
case $1 in
setup)
  cd "$2"
  openssl ecparam -name prime256v1 -genkey -noout -out key.pem
  openssl req -x509 -key key.pem -subj /CN=dlock -out cert.pem
  echo dlock,dlock,dlock >tokens.csv
  # etcd outlives `restart empty`, so an empty server is one with a new prefix.
  openssl rand -hex 8 >prefix
  ;;
etcd)
  clients=http://127.0.0.1:$2 peers=http://127.0.0.1:$3
  exec etcd --data-dir="$(mktemp -d "$TMPDIR/etcd.XXXXXX")" --unsafe-no-fsync --logger=zap --log-level=error \
    --heartbeat-interval=10 --election-timeout=50 --listen-client-urls="$clients" --advertise-client-urls="$clients" \
    --listen-peer-urls="$peers" --initial-advertise-peer-urls="$peers" --initial-cluster="default=$peers"
  ;;
start)
  cd "$2"
  export GOGC=400
  exec kube-apiserver --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$3" \
    --etcd-servers="http://127.0.0.1:$4" --etcd-prefix="/$(cat prefix)" \
    --tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv --anonymous-auth=false \
    --service-account-issuer=dlock --service-account-key-file=key.pem --service-account-signing-key-file=key.pem \
    --service-cluster-ip-range=10.0.0.0/24 --endpoint-reconciler-type=none \
    --runtime-config=api/all=false,api/v1=true,coordination.k8s.io/v1=true,apiregistration.k8s.io/v1=true,networking.k8s.io/v1=true \
    --admission-control=AlwaysAdmit \
    --watch-cache=false --enable-priority-and-fairness=false --profiling=false
  ;;
esac
