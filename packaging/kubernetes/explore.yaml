apiVersion: batch/v1
kind: Job
metadata:
  name: dlock-explore
spec:
  completionMode: Indexed
  completions: 4 # the same number as in --shard
  parallelism: 4
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: Ignore # an eviction does not use up a retry
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailJob # a retry cannot fix invalid input
        onExitCodes: {operator: In, values: [2]}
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
            - --jobs=2
            - --shard=kubernetes/4
            - --out=/shard/part.json
            - --checkpoint=/shard/checkpoint.json
            - --auto-resume
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: family, mountPath: /family, readOnly: true}
            # The Job controller sets the variable, and the kubelet creates the directory.
            - {name: results, mountPath: /shard, subPathExpr: $(JOB_COMPLETION_INDEX)}
      volumes:
        - {name: family, configMap: {name: dlock-family}}
        - {name: results, persistentVolumeClaim: {claimName: dlock-results}}
