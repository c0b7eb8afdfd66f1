apiVersion: v1
kind: Secret
metadata: { name: shop-db }
stringData: { password: secret }
---
apiVersion: v1
kind: Service
metadata: { name: shop-db }
spec:
  clusterIP: None
  selector: { app: shop-db }
  ports: [{ port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: shop-db }
spec:
  serviceName: shop-db
  selector: { matchLabels: { app: shop-db } }
  template:
    metadata: { labels: { app: shop-db } }
    spec:
      containers:
        - name: postgres
          image: postgres:16
          env:
            - { name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: shop-db, key: password } } }
          readinessProbe: { exec: { command: [pg_isready, -U, postgres] }, periodSeconds: 1 }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
