# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  preflight:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm init
      prompt: root@node-1:~#
      rule: c8b541
      output: |
        | [init] Using Kubernetes version: v1.36.0
        | [preflight] Running pre-flight checks
        | 	[WARNING Swap]: swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node
        | [preflight] Some fatal errors occurred:
        > 	[ERROR CRI]: could not connect to the container runtime: failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "unix:///var/run/containerd/containerd.sock": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService
        > 	[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1
        | [preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`
        | error: error execution phase preflight: preflight checks failed
    - run: exit
      prompt: root@node-1:~#
  runtime:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: containerd config default > /etc/containerd/config.toml
      prompt: root@node-1:~#
    - run: sed -i /SystemdCgroup/s/false/true/ /etc/containerd/config.toml
      prompt: root@node-1:~#
    - run: systemctl restart containerd
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
  forwarding:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
      prompt: root@node-1:~#
    - run: sysctl --system
      prompt: root@node-1:~#
      rule: 5927a2
      output: |
        | * Applying /etc/sysctl.d/k8s.conf ...
        > net.ipv4.ip_forward = 1
        | * Applying /etc/sysctl.conf ...
    - run: echo br_netfilter > /etc/modules-load.d/k8s.conf
      prompt: root@node-1:~#
    - run: modprobe br_netfilter
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
  swap:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: swapoff -a
      prompt: root@node-1:~#
    - run: sed -i /swap/d /etc/fstab
      prompt: root@node-1:~#
    - run: free -h
      prompt: root@node-1:~#
      rule: abfedb
      output: |
        |               total        used        free      shared  buff/cache   available
        | Mem:           8.0G      256.0M        7.8G           0           0        7.8G
        > Swap:             0           0           0
    - run: exit
      prompt: root@node-1:~#
  init:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: kubeadm init --pod-network-cidr=10.244.0.0/16
      prompt: root@node-1:~#
      rule: f91cfa
      output: |
        | [init] Using Kubernetes version: v1.36.0
        | [preflight] Running pre-flight checks
        | [preflight] Pulling images required for setting up a Kubernetes cluster
        | [certs] Using certificateDir folder "/etc/kubernetes/pki"
        | [certs] Generating "ca" certificate and key
        ~
        | [etcd] Creating static Pod manifest for local etcd in "/etc/kubernetes/manifests"
        | [control-plane] Creating static Pod manifest for "kube-apiserver"
        | [control-plane] Creating static Pod manifest for "kube-controller-manager"
        | [control-plane] Creating static Pod manifest for "kube-scheduler"
        ~
        > Your Kubernetes control-plane has initialized successfully!
        ~
        | Then you can join any number of worker nodes by running the following on each as root:
        |
        | kubeadm join 172.18.0.2:6443 --token a9ckkq.0123456789abcdef \
        | 	--discovery-token-ca-cert-hash sha256:cb6f09e1e74775fec8eed181148fd13fb49e75caad43531ee7d6c146fb7dcbd6
    - run: exit
      prompt: root@node-1:~#
  kubeconfig:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: kubectl get pods
      prompt: root@node-1:~#
      output: |
        | The connection to the server localhost:8080 was refused - did you specify the right host or port?
    - run: mkdir -p ~/.kube
      prompt: root@node-1:~#
    - run: cp /etc/kubernetes/admin.conf ~/.kube/config
      prompt: root@node-1:~#
    - run: kubectl get nodes
      prompt: root@node-1:~#
      rule: f04eb4
      output: |
        | NAME     STATUS     ROLES           AGE   VERSION
        > node-1   NotReady   control-plane   23s   v1.36.0
    - run: exit
      prompt: root@node-1:~#
  pending:
    - run: kubectl get pods -n kube-system
      rule: e91a6e
      output: |
        | NAME                             READY   STATUS    RESTARTS   AGE
        > coredns-56cfcb5db4-lxl98         0/1     Pending   0          30s
        > coredns-56cfcb5db4-tkvwb         0/1     Pending   0          30s
        | etcd-node-1                      1/1     Running   0          30s
        | kube-apiserver-node-1            1/1     Running   0          30s
        | kube-controller-manager-node-1   1/1     Running   0          30s
        | kube-proxy-8wpzv                 1/1     Running   0          30s
        | kube-scheduler-node-1            1/1     Running   0          30s
  flannel:
    - run: kubectl apply -f files/flannel.yaml
      output: |
        | namespace/kube-flannel created
        | configmap/kube-flannel-cfg created
        | serviceaccount/flannel created
        | clusterrole.rbac.authorization.k8s.io/flannel created
        | clusterrolebinding.rbac.authorization.k8s.io/flannel created
        | daemonset.apps/flannel created
    - run: kubectl get nodes
      rule: 41bb81
      output: |
        | NAME     STATUS   ROLES           AGE   VERSION
        > node-1   Ready    control-plane   36s   v1.36.0
  join:
    - run: drydock ssh node-2
      rule: 4f5cc4
      output: |
        ~
    - run: ssh node-1 kubeadm token create --print-join-command > join.sh
      prompt: root@node-2:~#
    - run: cat join.sh
      prompt: root@node-2:~#
      output: |
        | kubeadm join 172.18.0.2:6443 --token yvcdsn.0123456789abcdef --discovery-token-ca-cert-hash sha256:cb6f09e1e74775fec8eed181148fd13fb49e75caad43531ee7d6c146fb7dcbd6
    - run: sh join.sh
      prompt: root@node-2:~#
      rule: 92fb05
      output: |
        | [preflight] Running pre-flight checks
        | [kubelet-start] Waiting for the TLS Bootstrap: certificate signing request csr-9vsph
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
      prompt: root@node-2:~#
  own:
    - run: drydock ssh node-3
      rule: 4f5cc4
      output: |
        ~
    - run: exit
      prompt: root@node-3:~#
  first-pods:
    - run: kubectl create deployment web --image=nginx --replicas=4
      output: |
        | deployment.apps/web created
