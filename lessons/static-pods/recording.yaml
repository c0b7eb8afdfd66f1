# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  mirror: beacon-node-1
steps:
  folder:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: grep staticPodPath /var/lib/kubelet/config.yaml
      prompt: root@node-1:~#
      output: |
        | staticPodPath: /etc/kubernetes/manifests
    - run: ls /etc/kubernetes/manifests
      prompt: root@node-1:~#
      output: |
        | etcd.yaml                     kube-apiserver.yaml           kube-controller-manager.yaml  kube-scheduler.yaml
    - run: exit
      prompt: root@node-1:~#
  make:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: cd /etc/kubernetes/manifests
      prompt: root@node-1:~#
    - run: kubectl run beacon --image=nginx -n static-pods --dry-run=client -o yaml > beacon.yaml
      prompt: root@node-1:/etc/kubernetes/manifests#
    - run: exit
      prompt: root@node-1:/etc/kubernetes/manifests#
    - run: kubectl get pods
      rule: c3407a
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        > beacon-node-1          1/1     Running   0          7s
        | web-5c4798c59b-gcc4s   1/1     Running   0          33s
  mirror:
    - run: kubectl delete pod beacon-node-1
      output: |
        | pod "beacon-node-1" deleted from static-pods namespace
    - run: kubectl get pods
      rule: c3407a
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        > beacon-node-1          1/1     Running   0          4s
        | web-5c4798c59b-gcc4s   1/1     Running   0          40s
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: crictl ps --name beacon
      prompt: root@node-1:~#
      rule: c3407a
      output: |
        | CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
        > 8cb0bc55b1b13       b0db0360fc95d       20 seconds ago      Running             beacon              0                   f8fffc2c3d194       beacon-node-1       static-pods
    - run: exit
      prompt: root@node-1:~#
  away:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
    - run: kubectl scale deployment/web --replicas=3
      output: |
        | deployment.apps/web scaled
    - run: kubectl get pods
      rule: e91a6e
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        | beacon-node-1          1/1     Running   0          32s
        > web-5c4798c59b-278fs   0/1     Pending   0          3s
        | web-5c4798c59b-gcc4s   1/1     Running   0          68s
        > web-5c4798c59b-hzkdz   0/1     Pending   0          3s
  back:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
  cause:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: cp /root/colleague/kube-apiserver.yaml /etc/kubernetes/manifests/
      prompt: root@node-1:~#
    - run: kubectl get nodes
      prompt: root@node-1:~#
      rule: d36662
      output: |
        | Error from server (ServiceUnavailable): the API server is down: kube-apiserver is not serving on node-1. To see why: ssh node-1, then crictl ps -a. To restore the node's configuration: drydock repair-nodes
        K Error from server (ServiceUnavailable): API 서버가 멈춰 있습니다. node-1에서 kube-apiserver가 동작하지 않습니다. 원인을 보려면 ssh node-1 명령으로 접속해 crictl ps -a를 실행하세요. 노드 설정을 복구하려면: drydock repair-nodes
    - run: crictl ps -a --name kube-apiserver
      prompt: root@node-1:~#
      rule: ab523b
      output: |
        | CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                     NAMESPACE
        > 9f68f9b24e7f8       a642026911433       8 seconds ago       Exited              kube-apiserver      1                   6c11c578a8338       kube-apiserver-node-1   kube-system
        > 059c7ad3e5b05       a642026911433       8 seconds ago       Exited              kube-apiserver      0                   6c11c578a8338       kube-apiserver-node-1   kube-system
    - run: crictl logs $(crictl ps -a -q --latest --name kube-apiserver)
      prompt: root@node-1:~#
      rule: e1435e
      output: |
        > Error: unknown flag: --service-nodeport-range
    - run: exit
      prompt: root@node-1:~#
  fix:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: sed -i s/nodeport/node-port/ /etc/kubernetes/manifests/kube-apiserver.yaml
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
    - run: kubectl get pods
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        | beacon-node-1          1/1     Running   0          81s
        | web-5c4798c59b-278fs   1/1     Running   0          52s
        | web-5c4798c59b-gcc4s   1/1     Running   0          117s
        | web-5c4798c59b-hzkdz   1/1     Running   0          52s
  restore:
    - run: drydock repair-nodes
      rule: "51e807"
      output: |
        | node-1: restored the defaults at these paths. Any file of yours there was moved to /var/backups/drydock.
        K node-1: 다음 경로를 기본값으로 복구했습니다. 직접 고친 파일은 /var/backups/drydock으로 옮겼습니다.
        |   /etc/kubernetes/manifests/kube-apiserver.yaml
        |     If that manifest set up encryption or audit, new Secrets are not encrypted now, and the log ends.
        K     이 매니페스트로 암호화나 감사를 설정했다면, 이제 새 시크릿은 암호화되지 않고 감사 로그도 남지 않습니다.
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: rm /etc/kubernetes/manifests/beacon.yaml
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
