apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - {name: side, image: busybox}
      - {name: c, env: [{name: X, value: "1"}]}
