# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  page: "8900"
  pod: kubia
  pod.spec.nodeName: node-3
  port: "8888"
steps:
  run:
    - run: kubectl run kubia --image=luksa/kubia --port=8080
      output: |
        | pod/kubia created
    - run: kubectl get pods
      rule: 19553c
      output: |
        | NAME    READY   STATUS    RESTARTS   AGE
        > kubia   1/1     Running   0          4s
  inside:
    - run: kubectl get pods -o wide
      rule: 8a842e
      output: |
        | NAME    READY   STATUS    RESTARTS   AGE   IP           NODE     …
        > kubia   1/1     Running   0          7s    10.244.2.2   node-3   …
    - run: kubectl exec kubia -- curl -sS localhost:8080
      output: |
        | You've hit kubia
  port-forward:
    - run: kubectl port-forward pod/kubia {{port}}:8080
      rule: 92c4ef
      output: |
        > Forwarding from 127.0.0.1:8888 -> 8080
        | Forwarding from [::1]:8888 -> 8080
        | Handling connection for 8888
    - run: curl http://localhost:{{port}}
      output: |
        | You've hit kubia
  old-command:
    - run: kubectl run old --image=luksa/kubia --generator=run/v1
      rule: 98ad3f
      output: |
        > error: unknown flag: --generator
        | See 'kubectl run --help' for usage.
        | Today this is: kubectl run old --image=luksa/kubia
        K 현재 버전에서는 이렇게 씁니다: kubectl run old --image=luksa/kubia
  typo:
    - run: kubectl run typo --image=ngnix
      output: |
        | pod/typo created
    - run: kubectl describe pod typo
      rule: "708816"
      output: |
        | Name:             typo
        ~
        |     Image:          ngnix
        ~
        | Events:
        |   Type     Reason     Age   From               Message
        |   ----     ------     ----  ----               -------
        ~
        >   Warning  Failed     3s    kubelet            Failed to pull image "ngnix": failed to pull and unpack image "docker.io/library/ngnix:latest": failed to resolve reference "docker.io/library/ngnix:latest": docker.io/library/ngnix:latest: not found; did you mean nginx? This lab's registry has among others: alpine, busybox, curlimages/curl, httpd, luksa/kubia, nginx, node, postgres, python, redis, ubuntu
        K   Warning  Failed     3s    kubelet            Failed to pull image "ngnix": failed to pull and unpack image "docker.io/library/ngnix:latest": failed to resolve reference "docker.io/library/ngnix:latest": docker.io/library/ngnix:latest: not found; 혹시 nginx인가요? 실습 환경의 레지스트리에 있는 이미지(일부): alpine, busybox, curlimages/curl, httpd, luksa/kubia, nginx, node, postgres, python, redis, ubuntu
        ~
    - run: kubectl set image pod/typo typo=nginx
      output: |
        | pod/typo image updated
    - run: kubectl port-forward pod/typo {{page}}:80
      rule: f48a4a
      output: |
        > Forwarding from 127.0.0.1:8900 -> 80
        ~
    - run: curl http://localhost:{{page}}
      rule: 2842bd
      output: |
        | <!DOCTYPE html>
        | <html>
        | <head>
        > <title>Welcome to nginx!</title>
        ~
