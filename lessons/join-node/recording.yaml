# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  hash: sha256:cdf998b69ce6804d896cf63c9b853be976a0b471ed707e6436ada02e8ca7e008
  token: lsp6jb.0123456789abcdef
steps:
  delete:
    - run: kubectl drain node-9 --ignore-daemonsets
      output: |
        | node/node-9 cordoned
        | Warning: ignoring DaemonSet-managed Pods: kube-system/kube-proxy-t58f7
        | evicting pod join-node/web-77cd7855cf-xbck2
        | evicting pod join-node/web-77cd7855cf-xzxjz
        | pod/web-77cd7855cf-xbck2 evicted
        | pod/web-77cd7855cf-xzxjz evicted
        | node/node-9 drained
    - run: kubectl delete node node-9
      output: |
        | node "node-9" deleted
    - run: drydock ssh node-9
      rule: 4f5cc4
      output: |
        ~
    - run: systemctl restart kubelet
      prompt: root@node-9:~#
    - run: exit
      prompt: root@node-9:~#
    - run: kubectl get nodes
      rule: e3e1fc
      output: |
        | NAME     STATUS   ROLES           AGE   VERSION
        | node-1   Ready    control-plane   22s   v1.36.0
        | node-2   Ready    <none>          22s   v1.36.0
        | node-3   Ready    <none>          22s   v1.36.0
        > node-9   Ready    <none>          7s    v1.36.0
  reset:
    - run: drydock ssh node-9
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm reset
      prompt: root@node-9:~#
      output: |
        | [reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.
    - run: y
      prompt: "[reset] Are you sure you want to proceed? [y/N]:"
      output: |
        | [reset] Stopping the kubelet service
        | [reset] Deleting contents of directories: [/etc/kubernetes/manifests /var/lib/kubelet /etc/kubernetes/pki]
        | [reset] Deleting files: [/etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf]
    - run: exit
      prompt: root@node-9:~#
    - run: kubectl delete node node-9
      output: |
        | node "node-9" deleted
  token:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm token create --print-join-command
      prompt: root@node-1:~#
      output: |
        | kubeadm join 172.18.0.2:6443 --token lsp6jb.0123456789abcdef --discovery-token-ca-cert-hash sha256:cdf998b69ce6804d896cf63c9b853be976a0b471ed707e6436ada02e8ca7e008
    - run: exit
      prompt: root@node-1:~#
  refused:
    - run: drydock ssh node-9
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm join 172.18.0.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash {{hash}}
      prompt: root@node-9:~#
      rule: 361bbd
      output: |
        | [preflight] Running pre-flight checks
        > error: error execution phase preflight: couldn't validate the identity of the API Server: could not find a JWS signature in the cluster-info ConfigMap for token ID "abcdef"
        | hint: the token is unknown or has expired, or kube-controller-manager is down. A real kubeadm tries for 5 minutes.
        K 힌트: 토큰이 없거나 만료되었거나, kube-controller-manager가 멈춰 있습니다. 실제 kubeadm은 5분 동안 다시 시도합니다.
    - run: exit
      prompt: root@node-9:~#
  join:
    - run: drydock ssh node-9
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm join 172.18.0.2:6443 --token {{token}} --discovery-token-ca-cert-hash {{hash}}
      prompt: root@node-9:~#
      rule: 92fb05
      output: |
        | [preflight] Running pre-flight checks
        | [kubelet-start] Waiting for the TLS Bootstrap: certificate signing request csr-n6lhq
        | [kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"
        | [kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"
        | [kubelet-start] Starting the kubelet
        |
        > This node has joined the cluster:
        | * Certificate signing request was sent to apiserver and a response was received.
        | * The Kubelet was informed of the new secure connection details.
        |
        | Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
    - run: exit
      prompt: root@node-9:~#
    - run: kubectl get nodes
      rule: e3e1fc
      output: |
        | NAME     STATUS   ROLES           AGE   VERSION
        | node-1   Ready    control-plane   81s   v1.36.0
        | node-2   Ready    <none>          81s   v1.36.0
        | node-3   Ready    <none>          81s   v1.36.0
        > node-9   Ready    <none>          7s    v1.36.0
  revoke:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm token delete {{token}}
      prompt: root@node-1:~#
      output: |
        | bootstrap token "lsp6jb" deleted
    - run: exit
      prompt: root@node-1:~#
    - run: kubectl scale deployment/web --replicas=4
      output: |
        | deployment.apps/web scaled
  csr:
    - run: kubectl get csr
      rule: 6fbb60
      output: |
        | NAME        AGE   SIGNERNAME                                    REQUESTOR                 REQUESTEDDURATION   CONDITION
        > csr-n6lhq   27s   kubernetes.io/kube-apiserver-client-kubelet   system:bootstrap:lsp6jb   <none>              Approved,Issued
    - run: kubectl describe csr
      rule: 84e8af
      output: |
        | Name:               csr-n6lhq
        | Labels:             <none>
        | Annotations:        <none>
        | CreationTimestamp:  Sat, 02 Jan 2027 06:30:08 +0000
        > Requesting User:    system:bootstrap:lsp6jb
        | Signer:             kubernetes.io/kube-apiserver-client-kubelet
        | Status:             Approved,Issued
        | Subject:
        >          Common Name:    system:node:node-9
        |          Serial Number:
        |          Organization:   system:nodes
        | Events:  <none>
