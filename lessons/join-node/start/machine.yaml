apiVersion: lab.drydock.dev/v1alpha1
kind: Machine
metadata:
  name: node-9
