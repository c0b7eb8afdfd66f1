# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  door: frontend
  door.spec.ports.0.nodePort: "32279"
  front: frontend-74b56cf687-sx7ck
  good: sh.helm.release.v1.shop.v1
  good.metadata.labels.version: "1"
  shop: shop-frontend
  shop.spec.ports.0.nodePort: "32576"
  working: sh.helm.release.v1.shop.v1
  working.metadata.uid: d09b2bde-abfa-46b7-ae4c-090517a7b887
steps:
  frontend:
    - run: kubectl create service clusterip backend --tcp=80:8080
      output: |
        | service/backend created
    - run: kubectl create configmap frontend --from-file=files/default.conf
      output: |
        | configmap/frontend created
    - run: kubectl apply -f files/frontend.yaml
      output: |
        | deployment.apps/frontend created
  outside:
    - run: kubectl expose deployment frontend --type=NodePort --port=80
      output: |
        | service/frontend exposed
    - run: curl http://localhost:{{door.spec.ports.0.nodePort}}
      rule: b48ac0
      output: |
        | <html>
        | <head><title>502 Bad Gateway</title></head>
        | <body>
        > <center><h1>502 Bad Gateway</h1></center>
        | <hr><center>nginx/1.31.4</center>
        | </body>
        | </html>
  backend:
    - run: kubectl create deployment backend --image=luksa/kubia:v2 --replicas=3
      output: |
        | deployment.apps/backend created
    - run: curl http://localhost:{{door.spec.ports.0.nodePort}}
      output: |
        | This is v2 running in pod backend-c989f8d45-xbp2t
  helm:
    - run: helm template shop ./files/chart --set replicas=2
      rule: e86040
      output: |
        ~
        | kind: Deployment
        | metadata:
        |   name: shop-backend
        | spec:
        >   replicas: 2
        ~
    - run: helm install shop ./files/chart --set replicas=2
      output: |
        | NAME: shop
        | LAST DEPLOYED: Mon Jan  4 02:22:01 2027
        | NAMESPACE: web-service
        | STATUS: deployed
        | REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
        | NOTES:
        | To find the front end's node port, run: kubectl get service shop-frontend
    - run: kubectl get service shop-frontend
      output: |
        | NAME            TYPE       CLUSTER-IP    EXTERNAL-IP   PORT(S)        AGE
        | shop-frontend   NodePort   10.111.74.6   <none>        80:32576/TCP   4s
    - run: curl http://localhost:{{shop.spec.ports.0.nodePort}}
      output: |
        | This is v2 running in pod shop-backend-644f9b7d9b-th55x
  rollback:
    - run: helm upgrade shop ./files/chart --reuse-values --set tag=v9
      rule: f2b762
      output: |
        ~
        | Release "shop" has been upgraded. Happy Helming!
        | NAME: shop
        | LAST DEPLOYED: Mon Jan  4 02:22:12 2027
        | NAMESPACE: web-service
        > STATUS: deployed
        | REVISION: 2
        | DESCRIPTION: Upgrade complete
        ~
    - run: kubectl get pods
      rule: d6809e
      output: |
        | NAME                             READY   STATUS             RESTARTS   AGE
        | backend-c989f8d45-kbqcm          1/1     Running            0          24s
        | backend-c989f8d45-nnhxh          1/1     Running            0          24s
        | backend-c989f8d45-xbp2t          1/1     Running            0          24s
        | frontend-74b56cf687-sx7ck        1/1     Running            0          34s
        | shop-backend-644f9b7d9b-kmfsx    1/1     Running            0          14s
        | shop-backend-644f9b7d9b-th55x    1/1     Running            0          14s
        > shop-backend-6f7b9ccfc9-mv5qp    0/1     ImagePullBackOff   0          3s
        | shop-frontend-5c5f44f495-n25lk   1/1     Running            0          14s
    - run: helm rollback shop {{good.metadata.labels.version}}
      output: |
        | Rollback was a success! Happy Helming!
    - run: helm history shop
      rule: 0f9e67
      output: |
        | REVISION	UPDATED                 	STATUS    	CHART     	APP VERSION	DESCRIPTION
        | 1       	Mon Jan  4 02:22:01 2027	superseded	shop-0.1.0	           	Install complete
        | 2       	Mon Jan  4 02:22:12 2027	superseded	shop-0.1.0	           	Upgrade complete
        > 3       	Mon Jan  4 02:22:18 2027	deployed  	shop-0.1.0	           	Rollback to 1
