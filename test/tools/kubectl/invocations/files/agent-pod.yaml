apiVersion: v1
kind: Pod
metadata:
  name: agent-1
  ownerReferences:
    - { apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: 11111111-1111-1111-1111-111111111111, controller: true }
spec: { nodeName: node-2, containers: [{ name: main, image: nginx }] }
