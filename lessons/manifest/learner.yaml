four-fields:
  wrong:
    - { do: [kubectl create deployment other --image=nginx], meets: ready }
  values: { name: shop }
  first:
    - { file: files/web.yaml, replace: "apiVersion:", with: "apiVersion: apps/v1" }
    - { file: files/web.yaml, replace: "kind:", with: "kind: Deployment" }
    - { file: files/web.yaml, replace: "  name:", with: "  name: {{name}}" }
    - { file: files/web.yaml, replace: "replicas:", with: "replicas: 2" }
twice:
  wrong:
    - { do: [kubectl apply -f files/web.yaml], meets: compared }
    - do:
        - kubectl scale deployment {{name}} --replicas=3
        - { passed: ready }
        - kubectl diff -f files/web.yaml
      meets: changed
      undo:
        - kubectl scale deployment {{name}} --replicas=2
  instead:
    - kubectl apply -f files/web.yaml
    - { file: files/web.yaml, replace: "replicas: 2", with: "replicas: 3" }
    - kubectl diff -f files/web.yaml
    - { passed: compared }
    - kubectl apply -f files/web.yaml
  sees: [unchanged, "+  replicas: 3", configured]
typo:
  sees: [unknown field "spec.replica"]
tab:
  wrong:
    - { do: [kubectl create configmap notes], meets: there, undo: [kubectl delete configmap notes] }
  more: [{ file: files/notes.yaml, replace: "\t", with: "  " }, kubectl apply -f files/notes.yaml]
  sees: [found character that cannot start any token]
complete:
  first:
    - { file: files/hello.yaml, replace: "- con", with: "- containerPort: 80" }
draft:
  sees: ["kind: Deployment", "status: {}"]
write:
  wrong:
    - do:
        - { file: files/blog.yaml, from: solutions/blog.yaml, replace: "httpd", with: "nginx" }
        - kubectl apply -f files/blog.yaml
      meets: other-image
    - do:
        - { file: files/blog.yaml, from: solutions/blog.yaml, replace: "  replicas: 2\n", with: "" }
        - kubectl apply -f files/blog.yaml
      meets: count
    - do:
        - { file: files/blog.yaml, from: solutions/blog.yaml, replace: "80", with: "8080" }
        - kubectl apply -f files/blog.yaml
      meets: no-port
  also:
    - do:
        - file: files/blog.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: blog }
            spec:
              replicas: 2
              selector: { matchExpressions: [{ key: team, operator: In, values: [press] }] }
              template:
                metadata: { labels: { team: press } }
                spec:
                  containers:
                    - { name: apache, image: "docker.io/library/httpd:2.4", ports: [{ name: http, containerPort: 80 }] }
        - kubectl apply -f files/blog.yaml
      undo: [kubectl delete deployment blog]
  first:
    - { file: files/blog.yaml, from: solutions/blog.yaml }
