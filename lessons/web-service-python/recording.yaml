# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  door: web
  door.status.loadBalancer.ingress.0.ports.0.port: "80"
  user: sailor
steps:
  image:
    - run: docker build -t {{user}}/visits files/app
      rule: 77697e
      output: |
        ~
        | Step 3/6 : COPY requirements.txt .
        |  ---> 43d50a4ceea1
        > Step 4/6 : RUN pip install -r requirements.txt
        ~
        | Step 5/6 : COPY app.py .
        |  ---> f9cd0e937cd2
        | Step 6/6 : CMD ["gunicorn", "--bind", "0.0.0.0:8000", "app:app"]
        |  ---> d3db4cdb8ca6
        | Successfully built d3db4cdb8ca6
        | Successfully tagged sailor/visits:latest
    - run: docker login -u {{user}}
      rule: b70a51
      output: |
        | This is the lab's own registry. Make up a password; do not type a real one.
        K 실습 환경의 자체 레지스트리입니다. 비밀번호는 아무렇게나 지어 쓰고, 실제 비밀번호는 입력하지 마세요.
        | Password:
        |
        | WARNING! Your credentials are stored unencrypted in '/home/learner/.kube/config.docker/config.json'.
        | Configure a credential helper to remove this warning. See
        | https://docs.docker.com/go/credential-store/
        |
        | Login Succeeded
    - run: docker push {{user}}/visits
      output: |
        | Using default tag: latest
        | The push refers to repository [docker.io/sailor/visits]
        | 69b8dcd9dbd1: Pushed
        | fb29119e7752: Pushed
        | 8d239d9201eb: Pushed
        | e02a6f2663fd: Pushed
        | 40ed6dc73ab6: Pushed
        | b944f06e1271: Pushed
        | 106fa4a9371a: Pushed
        | latest: digest: sha256:46dc3c5061df5e3e77dfcaeaa39afbb59852cb96da6c2d6191c1fc199291222b size: 1304
  database:
    - run: kubectl create secret generic db --from-literal=password=anchor
      output: |
        | secret/db created
    - run: kubectl apply -f files/db.yaml
      output: |
        | statefulset.apps/db created
        | service/db created
  web:
    - run: kubectl create configmap nginx --from-file=files/default.conf
      output: |
        | configmap/nginx created
    - run: kubectl apply -f files/web.yaml
      output: |
        | deployment.apps/web created
  refused:
    - run: kubectl logs deployment/web -c flask
      rule: 79c1e4
      output: |
        ~
        | Traceback (most recent call last):
        ~
        > psycopg.OperationalError: connection is bad: connection to server at "localhost", port 5432 failed: Connection refused
        ~
    - run: kubectl apply -f files/web.yaml
      output: |
        | deployment.apps/web configured
  entrance:
    - run: kubectl scale deployment web --replicas=2
      output: |
        | deployment.apps/web scaled
    - run: kubectl apply -f files/door.yaml
      output: |
        | service/web created
        | ingress.networking.k8s.io/web created
    - run: curl http://localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/visits
      output: |
        | web-84cffdf994-7kdsj: variable 1, database 1
