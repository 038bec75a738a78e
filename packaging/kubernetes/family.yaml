# An example. For your own family: kubectl create configmap dlock-family --from-file=family.dlk
apiVersion: v1
kind: ConfigMap
metadata:
  name: dlock-family
data:
  family.dlk: |
    let lease = any 5..20
    let stall = any 0..30

    at 0 A acquire ttl lease {
      +1          read
      +2 + stall  append "A"
      +3 + stall  release
    }
    at any 0..30 B acquire ttl lease retry every 1 {
      +1  read
      +2  append "B"
      +3  release
    }

    explore "every lease and pause" {
      ties any
      expect sometimes stale-write
    }
