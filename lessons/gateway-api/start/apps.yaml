# Two versions of a shop, a client, and the blog of another team.
apiVersion: v1
kind: Pod
metadata:
  name: shop-v1
  labels:
    app: shop-v1
spec:
  containers:
    - name: shop-v1
      image: hashicorp/http-echo
      args: [-text=This is shop v1]
---
apiVersion: v1
kind: Service
metadata:
  name: shop-v1
spec:
  selector:
    app: shop-v1
  ports:
    - port: 80
      targetPort: 5678
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-v2
  labels:
    app: shop-v2
spec:
  containers:
    - name: shop-v2
      image: hashicorp/http-echo
      args: [-text=This is shop v2]
---
apiVersion: v1
kind: Service
metadata:
  name: shop-v2
spec:
  selector:
    app: shop-v2
  ports:
    - port: 80
      targetPort: 5678
---
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
---
apiVersion: v1
kind: Namespace
metadata:
  name: gateway-blog
---
apiVersion: v1
kind: Pod
metadata:
  name: blog
  namespace: gateway-blog
  labels:
    app: blog
spec:
  containers:
    - name: blog
      image: hashicorp/http-echo
      args: [-text=This is the blog]
---
apiVersion: v1
kind: Service
metadata:
  name: blog
  namespace: gateway-blog
spec:
  selector:
    app: blog
  ports:
    - port: 80
      targetPort: 5678
