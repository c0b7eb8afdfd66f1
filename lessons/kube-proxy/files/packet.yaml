apiVersion: lab.drydock.dev/v1alpha1
kind: PacketTrace
metadata:
  name: to-shop
spec:
  from:
    namespace: service-rules
    pod: on-two
  to:
    service: shop
