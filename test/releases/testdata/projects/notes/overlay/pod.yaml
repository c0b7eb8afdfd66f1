{apiVersion: v1, kind: Pod, metadata: {name: of-overlay}, spec: {containers: [{name: c, image: redis}]}}
