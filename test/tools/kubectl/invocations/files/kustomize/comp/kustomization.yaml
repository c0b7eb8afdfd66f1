apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
labels: [{pairs: {comp: "yes"}, includeTemplates: true}]
patches:
- patch: '{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "sa", "labels": {"z": "y"}}}'
