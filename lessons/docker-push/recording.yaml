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
        | Successfully built c26bf360f955
        | Successfully tagged postcard:latest
    - run: docker tag postcard {{user}}/postcard
    - run: docker image ls
      rule: b3b9bf
      output: |
        | REPOSITORY        TAG       IMAGE ID       CREATED         SIZE
        > postcard          latest    c26bf360f955   6 seconds ago   168kB
        > sailor/postcard   latest    c26bf360f955   6 seconds ago   168kB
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
        | d06255e90dbc: Preparing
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
        > d06255e90dbc: Pushed
        > d35e329dc1d6: Pushed
        > bd8a4da933c7: Pushed
        > 5fb46c0a389b: Pushed
        > 229a04253b51: Pushed
        > d73cbef0af7b: Pushed
        > 106fa4a9371a: Pushed
        | latest: digest: sha256:d1da1bd8c8d54b7404169017b58ac63db21e8b327cb0c7895b999dd6ef9e33f9 size: 1301
    - run: docker search {{user}}
      output: |
        | NAME              DESCRIPTION    STARS     OFFICIAL
        | sailor/postcard   Tags: latest   0
  cluster:
    - run: kubectl run try --image={{user}}/postcard
      output: |
        | pod/try created
