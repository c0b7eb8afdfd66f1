bases: [../base]
labels: [{pairs: {x: "1"}, includeSelectors: true}]
patchesStrategicMerge:
- |-
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: sa}
  $patch: delete
patchesJson6902:
- target: {group: apps, version: v1, kind: Deployment, name: web}
  patch: '[{"op":"add","path":"/metadata/labels","value":{"a":"b"}}]'
generatorOptions: {disableNameSuffixHash: true, labels: {g: o}}
configMapGenerator: [{name: new, literals: [a=b]}]
secretGenerator: [{name: tls, type: kubernetes.io/tls, literals: [tls.crt=a, tls.key=b]}]
