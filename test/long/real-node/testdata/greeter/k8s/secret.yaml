apiVersion: v1
kind: Secret
metadata:
  name: greeting
stringData:
  GREETING: Hello from the Secret
  MARIADB_DATABASE: visitors
  MARIADB_USER: counter
  MARIADB_PASSWORD: mango-4711
