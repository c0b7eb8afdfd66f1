apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: backups }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 100Mi } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: backup }
spec:
  schedule: 0 3 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: dump
              image: postgres:16
              command: [sh, -c, "pg_dump -h shop-db-0.shop-db -U postgres -f /backups/$(date +%Y%m%d-%H%M%S).sql"]
              env:
                - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: shop-db, key: password } } }
              volumeMounts: [{ name: backups, mountPath: /backups }]
          volumes: [{ name: backups, persistentVolumeClaim: { claimName: backups } }]
