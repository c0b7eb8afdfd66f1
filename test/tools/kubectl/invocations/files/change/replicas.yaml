spec: { replicas: 5 }
