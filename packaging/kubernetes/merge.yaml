# Apply this after dlock-explore has finished. Its log is the result.
apiVersion: batch/v1
kind: Job
metadata:
  name: dlock-merge
spec:
  backoffLimit: 0 # a refuted claim fails the Job
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: dlock
          image: registry.example/dlock # your build of packaging/Containerfile
          args:
            - explore
            - /family/family.dlk
            - --merge=/results/*/part.json
          resources:
            requests: {cpu: "1", memory: 4Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: family, mountPath: /family, readOnly: true}
            - {name: results, mountPath: /results, readOnly: true}
      volumes:
        - {name: family, configMap: {name: dlock-family}}
        - {name: results, persistentVolumeClaim: {claimName: dlock-results}}
