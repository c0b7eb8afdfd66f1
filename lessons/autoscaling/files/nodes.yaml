apiVersion: lab.drydock.dev/v1alpha1
kind: ClusterAutoscaler
metadata:
  name: cluster
spec:
  maxSize: 2
  scaleDownUnneededTime: 1m
  scaleDownDelayAfterAdd: 1m
