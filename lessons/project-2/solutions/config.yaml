apiVersion: v1
kind: ConfigMap
metadata:
  name: api
data:
  TITLE: My guestbook
  DB_HOST: db
---
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  DB_PASSWORD: only-for-practice
