# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  pod: try
  pod.spec.nodeName: node-2
  user: sailor
steps:
  tag:
    - run: docker build -t postcard files
      rule: ab90da
      output: |
        ~
        | Successfully built a454d43a2d65
        | Successfully tagged postcard:latest
    - run: docker tag postcard {{user}}/postcard
    - run: docker image ls
      rule: b3b9bf
      output: |
        | REPOSITORY        TAG       IMAGE ID       CREATED         SIZE
        > postcard          latest    a454d43a2d65   6 seconds ago   168kB
        > sailor/postcard   latest    a454d43a2d65   6 seconds ago   168kB
        | nginx             latest    1881f2170130   12 months ago   164kB
  too-early:
    - run: kubectl run early --image={{user}}/postcard
      output: |
        | pod/early created
    - run: kubectl get pods
      rule: d6809e
      output: |
        | NAME    READY   STATUS             RESTARTS   AGE
        > early   0/1     ImagePullBackOff   0          3s
  login:
    - run: docker login -u {{user}}
      rule: 8f45e1
      output: |
        | This is the lab's own registry. Make up a password; do not type a real one.
        K 실습 환경의 자체 레지스트리입니다. 비밀번호는 아무렇게나 지어 쓰고, 실제 비밀번호는 입력하지 마세요.
        | Password:
        |
        | WARNING! Your credentials are stored unencrypted in '/home/learner/.kube/config.docker/config.json'.
        | Configure a credential helper to remove this warning. See
        | https://docs.docker.com/go/credential-store/
        |
        > Login Succeeded
    - run: docker push postcard
      rule: a2dea3
      output: |
        | Using default tag: latest
        | The push refers to repository [docker.io/library/postcard]
        | 88324e813e40: Preparing
        | d35e329dc1d6: Preparing
        | bd8a4da933c7: Preparing
        | 5fb46c0a389b: Preparing
        | 229a04253b51: Preparing
        | d73cbef0af7b: Preparing
        | 106fa4a9371a: Preparing
        > denied: requested access to the resource is denied
  push:
    - run: docker push {{user}}/postcard
      rule: ce30cb
      output: |
        | Using default tag: latest
        | The push refers to repository [docker.io/sailor/postcard]
        > 88324e813e40: Pushed
        > d35e329dc1d6: Pushed
        > bd8a4da933c7: Pushed
        > 5fb46c0a389b: Pushed
        > 229a04253b51: Pushed
        > d73cbef0af7b: Pushed
        > 106fa4a9371a: Pushed
        | latest: digest: sha256:3dfdee5fc0bf93df66040608e6a189316061edef75751fd9f28152dfc5ed1122 size: 1301
    - run: docker search {{user}}
      output: |
        | NAME              DESCRIPTION    STARS     OFFICIAL
        | sailor/postcard   Tags: latest   0
  cluster:
    - run: docker tag postcard {{user}}/postcard:v1
    - run: docker push {{user}}/postcard:v1
      output: |
        | The push refers to repository [docker.io/sailor/postcard]
        | 88324e813e40: Layer already exists
        | d35e329dc1d6: Layer already exists
        | bd8a4da933c7: Layer already exists
        | 5fb46c0a389b: Layer already exists
        | 229a04253b51: Layer already exists
        | d73cbef0af7b: Layer already exists
        | 106fa4a9371a: Layer already exists
        | v1: digest: sha256:3dfdee5fc0bf93df66040608e6a189316061edef75751fd9f28152dfc5ed1122 size: 1301
    - run: kubectl run try --image={{user}}/postcard:v1
      output: |
        | pod/try created
