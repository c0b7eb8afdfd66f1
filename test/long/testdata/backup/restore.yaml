apiVersion: batch/v1
kind: Job
metadata: { name: restore }
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: restore
          image: postgres:16
          command: [sh, -c, "psql -h shop-db-0.shop-db -U postgres -v ON_ERROR_STOP=1 -f $(ls /backups/*.sql | tail -1)"]
          env:
            - { name: PGPASSWORD, valueFrom: { secretKeyRef: { name: shop-db, key: password } } }
          volumeMounts: [{ name: backups, mountPath: /backups }]
      volumes: [{ name: backups, persistentVolumeClaim: { claimName: backups } }]
