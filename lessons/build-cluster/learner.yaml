preflight:
  sees: [ERROR CRI, ip_forward contents are not set to 1, WARNING Swap]
runtime:
  wrong:
    - { do: [drydock ssh node-1 systemctl restart containerd], meets: answers }
    - { do: ['drydock ssh node-1 "containerd config default > /etc/containerd/config.toml"'], meets: answers }
    - do: ['drydock ssh node-1 "systemctl restart containerd; sed -i /SystemdCgroup/s/false/true/ /etc/containerd/config.toml"']
      meets: cgroup
forwarding:
  wrong:
    - do: [drydock ssh node-1 sysctl -w net.ipv4.ip_forward=1]
      meets: saved
      undo: [drydock ssh node-1 sysctl -w net.ipv4.ip_forward=0]
    - do: [drydock ssh node-1 modprobe br_netfilter]
      meets: module
      undo: [drydock ssh node-1 modprobe -r br_netfilter]
    - do: [drydock ssh node-1 "echo br_netfilter > /etc/modules-load.d/k8s.conf"]
      meets: module
      undo: [drydock ssh node-1 rm /etc/modules-load.d/k8s.conf]
swap:
  wrong:
    - { do: [drydock ssh node-1 swapoff -a], meets: saved, undo: [drydock ssh node-1 swapon -a] }
init:
  wrong:
    - { do: [drydock ssh node-2 kubeadm init], meets: range }
    - { do: [drydock ssh node-1 kubeadm init], meets: other, undo: [drydock ssh node-1 kubeadm reset -f] }
  sees: [initialized successfully, "kubeadm join 172.18.0.2:6443"]
kubeconfig:
  wrong:
    - do: [drydock ssh node-1 cp /etc/kubernetes/admin.conf .kube]
      meets: copied
      undo: [drydock ssh node-1 rm -r .kube]
  sees: ["localhost:8080", NotReady]
pending:
  sees: [Pending]
flannel:
  wrong:
    - { do: [drydock ssh node-1 systemctl restart kubelet], meets: ready }
join:
  sees: [This node has joined the cluster]
own:
  wrong:
    - do: [&join 'drydock ssh node-3 "ssh node-1 kubeadm token create --print-join-command | sh"']
      meets: ready
    - do:
        - drydock ssh node-3 "rm /etc/containerd/config.toml; systemctl restart containerd"
        - drydock ssh node-3 sysctl -w net.ipv4.ip_forward=1
        - *join
      meets: failed
    - do: [drydock ssh node-3 "cp /etc/fstab fstab; sed -i /swap/d /etc/fstab"]
      meets: swap
      undo: [drydock ssh node-3 mv fstab /etc/fstab]
    - do: [drydock ssh node-3 "swapoff -a; systemctl restart kubelet", { passed: ready }]
      meets: swap
      undo: [drydock ssh node-3 kubeadm reset -f, kubectl delete node node-3]
  first:
    - drydock ssh node-3 "scp node-1:/etc/containerd/config.toml /etc/containerd/ && systemctl restart containerd"
    - drydock ssh node-3 "echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system"
    - drydock ssh node-3 "echo br_netfilter > /etc/modules-load.d/k8s.conf && modprobe br_netfilter"
    - drydock ssh node-3 "swapoff -a && sed -i /swap/d /etc/fstab"
  more: [*join]
  also:
    - do:
        - drydock ssh node-3 "mv /etc/containerd/config.toml .; ssh node-2 cat /etc/containerd/config.toml > /etc/containerd/config.toml; systemctl restart containerd"
        - drydock ssh node-3 "sed -i s/^#net/net/ /etc/sysctl.conf; sysctl -p; sed -i /swap/s/^/#/ /etc/fstab; swapoff -a"
        - drydock ssh node-3 "echo br_netfilter >> /etc/modules; modprobe br_netfilter"
        - *join
      undo:
        - drydock ssh node-3 "kubeadm reset -f; mv config.toml /etc/containerd; systemctl restart containerd"
        - drydock ssh node-3 "sed -i s/^net/#net/ /etc/sysctl.conf; sed -i s/^#// /etc/fstab; swapon -a"
        - drydock ssh node-3 "rm /etc/modules; modprobe -r br_netfilter"
        - kubectl delete node node-3
