# The structure of the lesson; its words are in <language>.md, one `## <step>` each.
id: first-app
chapter: "4"
minutes: 25
# What the lesson makes, so that it can be taken away again.
resources:
  - replicationcontrollers/kubia
  - services/kubia-http
  - deployments.apps/nginx-deployment
  - pods -l app=kubia
  - pods -l app=detached
  - namespaces/team-a
steps:
  - id: run
    files: [files/app.js, files/Dockerfile, files/kubia-rc.yaml]
    commands:
      - kubectl apply -f files/kubia-rc.yaml
      - kubectl get pods
    checks:
      - { id: controller, object: replicationcontrollers/kubia }
      - { id: pod, pods: app=kubia, ready: 1 }
  - id: inside
    commands:
      - kubectl exec rc/kubia -- curl -s localhost:8080
    checks:
      - { id: asked, logs: app=kubia, contains: Received request from ::ffff:127.0.0.1, grows: true }
  - id: port-forward
    commands:
      - { run: "kubectl port-forward rc/kubia 8888:8080", keepsRunning: true }
      - curl http://localhost:8888
    checks:
      - { id: asked, logs: app=kubia, contains: Received request, grows: true }
  - id: heal
    commands:
      - kubectl delete pod -l app=kubia
      - kubectl get pods
    checks:
      - { id: gone, pods: app=kubia, replaced: true }
      - { id: back, pods: app=kubia, ready: 1, replaced: true }
  - id: scale
    commands:
      - kubectl scale --replicas=3 rc/kubia
      - kubectl get pods -o wide
    checks:
      - { id: wanted, object: replicationcontrollers/kubia, equals: { spec.replicas: 3 } }
      - { id: ready, pods: app=kubia, ready: 3 }
  - id: expose
    commands:
      - kubectl expose rc kubia --type=ClusterIP --name kubia-http
      - kubectl get svc kubia-http
    checks:
      - { id: service, object: services/kubia-http, equals: { spec.type: ClusterIP } }
      - { id: endpoints, endpoints: kubia-http, ready: 3 }
  - id: balance
    commands:
      - kubectl run client --image=curlimages/curl --restart=Never --rm -i -- sh -c "for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do curl -s http://kubia-http:8080; done"
    checks:
      - { id: all, logs: app=kubia, contains: "Received request from ::ffff:10.244.", inEach: true }
  - id: labels
    commands:
      - kubectl get pods --show-labels
    checks:
      - { id: detached, pods: app=detached, ready: 1 }
      - { id: refilled, pods: app=kubia, ready: 3 }
  - id: deployment
    files: [files/nginx-deployment.yaml]
    commands:
      - kubectl apply -f files/nginx-deployment.yaml
      - kubectl rollout status deployment/nginx-deployment
    checks:
      - { id: ready, object: deployments.apps/nginx-deployment, equals: { status.readyReplicas: 3 } }
  - id: rollout
    commands:
      - kubectl set image deployment/nginx-deployment nginx=nginx:1.9.1
      - kubectl rollout status deployment/nginx-deployment
      - kubectl get replicasets
    checks:
      - { id: image, object: deployments.apps/nginx-deployment, equals: { "spec.template.spec.containers.0.image": "nginx:1.9.1" } }
      - { id: done, object: deployments.apps/nginx-deployment, equals: { "spec.template.spec.containers.0.image": "nginx:1.9.1", status.updatedReplicas: 3, status.availableReplicas: 3, status.replicas: 3 } }
  - id: namespace
    commands:
      - kubectl create namespace team-a
      - kubectl run hello --image=nginx -n team-a
      - kubectl get pods -A
    checks:
      - { id: namespace, object: namespaces/team-a }
      - { id: pod, pods: run=hello, namespace: team-a, ready: 1 }
  - id: clean-up
    commands:
      - kubectl delete rc/kubia svc/kubia-http deployment/nginx-deployment namespace/team-a
      - kubectl delete pod -l app=detached
    checks:
      - { id: kubia, absent: replicationcontrollers/kubia }
      - { id: service, absent: services/kubia-http }
      - { id: nginx, absent: deployments.apps/nginx-deployment }
      - { id: namespace, absent: namespaces/team-a }
      - { id: detached, pods: app=detached, none: true }
