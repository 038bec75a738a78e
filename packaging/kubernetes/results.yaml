# Parts and checkpoints. Set storageClassName if the default class has no ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dlock-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 8Gi
