# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  door: frontend
  door.spec.ports.0.nodePort: "30174"
  front: frontend-74b56cf687-5hf7c
  good: sh.helm.release.v1.shop.v1
  good.metadata.labels.version: "1"
  shop: shop-frontend
  shop.spec.ports.0.nodePort: "30557"
  working: sh.helm.release.v1.shop.v1
  working.metadata.uid: e59b8323-bb42-4a27-a463-6405a1911fce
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
        | This is v2 running in pod backend-c989f8d45-z2m2t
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
        | LAST DEPLOYED: Sat Jan  2 06:15:46 2027
        | NAMESPACE: web-service
        | STATUS: deployed
        | REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
        | NOTES:
        | To see the port of the entrance: kubectl get service shop-frontend
    - run: curl http://localhost:{{shop.spec.ports.0.nodePort}}
      output: |
        | This is v2 running in pod shop-backend-644f9b7d9b-7dcww
  rollback:
    - run: helm upgrade shop ./files/chart --reuse-values --set tag=v9
      rule: f2b762
      output: |
        ~
        | Release "shop" has been upgraded. Happy Helming!
        | NAME: shop
        | LAST DEPLOYED: Sat Jan  2 06:15:54 2027
        | NAMESPACE: web-service
        > STATUS: deployed
        | REVISION: 2
        | DESCRIPTION: Upgrade complete
        ~
    - run: kubectl get pods
      rule: d6809e
      output: |
        | NAME                             READY   STATUS             RESTARTS   AGE
        | backend-c989f8d45-qbz4x          1/1     Running            0          21s
        | backend-c989f8d45-qv44d          1/1     Running            0          21s
        | backend-c989f8d45-z2m2t          1/1     Running            0          21s
        | frontend-74b56cf687-5hf7c        1/1     Running            0          31s
        | shop-backend-644f9b7d9b-7bhcj    1/1     Running            0          11s
        | shop-backend-644f9b7d9b-7dcww    1/1     Running            0          11s
        > shop-backend-6f7b9ccfc9-wb2nk    0/1     ImagePullBackOff   0          3s
        | shop-frontend-5c5f44f495-dvs6t   1/1     Running            0          11s
    - run: helm rollback shop {{good.metadata.labels.version}}
      output: |
        | Rollback was a success! Happy Helming!
    - run: helm history shop
      rule: 0f9e67
      output: |
        | REVISION	UPDATED                 	STATUS    	CHART     	APP VERSION	DESCRIPTION
        | 1       	Sat Jan  2 06:15:46 2027	superseded	shop-0.1.0	           	Install complete
        | 2       	Sat Jan  2 06:15:54 2027	superseded	shop-0.1.0	           	Upgrade complete
        > 3       	Sat Jan  2 06:16:00 2027	deployed  	shop-0.1.0	           	Rollback to 1
