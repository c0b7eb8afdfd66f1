apiVersion: v1
kind: ConfigMap
metadata:
  name: pay
data:
  CURRENCY: KRW
---
apiVersion: v1
kind: Secret
metadata:
  name: pay
stringData:
  TOKEN: test1234
---
apiVersion: v1
kind: Pod
metadata:
  name: pay
spec:
  containers:
    - name: pay
      image: nginx
      env:
        - name: CURRENCY
          valueFrom:
            configMapKeyRef:
              name: pay
              key: CURRENCY
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              name: pay
              key: TOKEN
