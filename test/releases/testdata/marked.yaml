apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: once
          image: node:24-alpine
          command: [sh, -c, 'node -p "6 * 7"; echo done']
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: notes }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Mi } }
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx
      volumeMounts: [{ name: notes, mountPath: /notes }]
  volumes: [{ name: notes, persistentVolumeClaim: { claimName: notes } }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  type: LoadBalancer
  selector: { app: web }
  ports: [{ port: 18643, targetPort: 80 }]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop, namespace: argocd }
spec:
  project: default
  source: { repoURL: 'file:///no/such/repository', path: . }
  destination: { server: 'https://kubernetes.default.svc', namespace: default }
  syncPolicy: { automated: {} }
