apply:
  wrong:
    - do: [{ run: kubectl apply -f files/dev/kustomization.yaml, until: no matches for kind "Kustomization" }]
      meets: ready
    - { do: [kubectl apply -k files/base], meets: base, undo: [kubectl delete -k files/base] }
  sees: [deployment.apps/dev-web created]
image-and-replicas:
  wrong:
    - do:
        - { file: &dev files/dev/kustomization.yaml, replace: "labels:", with: "images: [{ name: server, newTag: '1.28' }]\nlabels:" }
        - kubectl apply -k files/dev
      meets: image
      undo: [{ file: *dev, from: *dev }]
    - do:
        - { file: *dev, replace: "labels:", with: "images:\n  - name: nginx\n    newTag: 1.28\nlabels:" }
        - { run: kubectl apply -k files/dev, until: cannot unmarshal number }
      meets: written
      undo: [{ file: *dev, from: *dev }]
  first:
    - { file: *dev, replace: "labels:", with: "images: [{ name: nginx, newTag: '1.28' }]\nreplicas: [{ name: web, count: 2 }]\nlabels:" }
  sees: [deployment.apps/dev-web configured, service/dev-web unchanged]
patch:
  wrong:
    - do: [{ file: &patch files/dev/debug.yaml, replace: website, with: dev-web }]
      meets: prefixed
      undo: [{ file: *patch, from: *patch }]
  first:
    - { file: *dev, replace: "labels:", with: "patches:\n  - path: debug.yaml\nlabels:" }
    - { run: kubectl apply -k files/dev, until: failed to find unique target for patch }
    - { file: *patch, replace: website, with: web }
generator:
  first: [{ file: *dev, replace: Testing, with: Aloha }]
  sees: [configmap/dev-settings-, deployment.apps/dev-web configured]
own:
  wrong:
    - do:
        - { file: &prod files/prod/kustomization.yaml, from: solutions/prod.yaml, replace: "    includeSelectors: true\n", with: "" }
        - kubectl apply -k files/prod
      meets: selector
    - do:
        - { file: *prod, from: solutions/prod.yaml }
        - { run: kubectl apply -k files/prod, until: field is immutable }
      meets: immutable
      undo: [kubectl delete -k files/prod]
    - do:
        - { file: *prod, from: solutions/prod.yaml, replace: "namePrefix: prod-\n", with: "" }
        - kubectl apply -k files/prod
      meets: prefix
      undo: ["kubectl delete deployment,service web"]
    - do:
        - { file: *prod, from: solutions/prod.yaml, replace: "namePrefix: prod-", with: "namePrefix: prd-" }
        - kubectl apply -k files/prod
      meets: leftover
      undo: ["kubectl delete deployment,service -l env=prod"]
    - do:
        - { file: *prod, from: solutions/prod.yaml, replace: "name: nginx", with: "name: server" }
        - kubectl apply -k files/prod
      meets: image
      undo: [kubectl delete -k files/prod]
    - do:
        - { file: *prod, from: solutions/prod.yaml, replace: "name: settings\n    behavior: merge", with: "name: other" }
        - kubectl apply -k files/prod
        - { passed: answers }
      meets: greeting
      undo: [kubectl delete -k files/prod]
  also:
    - do:
        - file: *prod
          text: |
            resources: [../base]
            namePrefix: prod-
            commonLabels: { env: prod }
            patches:
              - target: { kind: Deployment }
                patch: |
                  - { op: replace, path: /spec/replicas, value: 3 }
                  - { op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:1.27" }
                  - { op: add, path: /spec/template/spec/containers/0/env, value: [{ name: GREETING, value: Welcome }] }
        - kubectl apply -k files/prod
      undo: [kubectl delete -k files/prod]
  first: [{ file: *prod, from: solutions/prod.yaml }]
