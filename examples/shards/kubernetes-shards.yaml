# Sixteen shards as an Indexed Job. docs/guides/parallel.md says how to run it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-reports
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 1Gi }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-shards
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimit: 16
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: your-image-with-quorate
          workingDir: /reports
          env:
            - { name: SHARDS, value: "16" } # the same as completions
            - { name: CHECK, value: default --runs 100k --workers 2 }
          # Kubernetes counts from 0, and may start two pods for one index. So only a whole report gets the final name.
          command:
            - sh
            - -ec
            - |
              index=$((JOB_COMPLETION_INDEX + 1))
              draft=$(mktemp -p .)
              code=0
              quorate check $CHECK --shard "$index/$SHARDS" --json > "$draft" || code=$?
              case $code in 0 | 1 | 3) mv "$draft" "shard-$index.json" ;; *) exit $code ;; esac
          resources:
            limits: { cpu: "2", memory: 2Gi }
          volumeMounts:
            - { name: reports, mountPath: /reports }
      volumes:
        - name: reports
          persistentVolumeClaim: { claimName: quorate-reports }
