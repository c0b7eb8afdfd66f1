# A program that will get an account, and a shop in another namespace.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ask
data:
  pods.sh: |
    cd /var/run/secrets/kubernetes.io/serviceaccount
    curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" -o /tmp/answer -w 'HTTP %{http_code}\n' \
      https://kubernetes.default.svc/api/v1/namespaces/rbac/pods > /tmp/code
    head -n 12 /tmp/answer
    cat /tmp/code
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: robot
spec:
  replicas: 1
  selector:
    matchLabels:
      app: robot
  template:
    metadata:
      labels:
        app: robot
    spec:
      containers:
        - name: robot
          image: curlimages/curl
          command: [sleep, infinity]
          volumeMounts:
            - name: ask
              mountPath: /ask
      volumes:
        - name: ask
          configMap:
            name: ask
---
apiVersion: v1
kind: Namespace
metadata:
  name: rbac-shop
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  namespace: rbac-shop
  labels:
    run: shop
spec:
  containers:
    - name: shop
      image: nginx
