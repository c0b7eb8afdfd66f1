apiVersion: v2
kind: Gadget
metadata: { name: x }
