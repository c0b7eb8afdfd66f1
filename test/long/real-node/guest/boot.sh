# Runs once, under BusyBox's init.
export PATH=/usr/local/bin:/usr/sbin:/usr/bin HOME=/root
export GOGC=400 # CPU time is scarcer than memory
mount --make-rshared /
mount -t cgroup2 none /sys/fs/cgroup
modprobe -a virtio_net overlay bridge br_netfilter nf_conntrack veth
hostname guest
echo 1 >/proc/sys/net/ipv4/ip_forward
ip link set lo up
ip addr add 10.0.2.15/24 dev eth0
ip link set eth0 up # without a default route
ip route add 10.96.0.0/16 dev eth0 # kube-proxy refuses a call only after it is routed

busybox nc -ll -p 5000 -e /bin/sh /node/registry.sh &
busybox nc -ll -p 2300 -e /bin/sh & # the test's shell
while true; do # a test restarts it
  containerd --config /node/containerd.toml >>/var/log/containerd.log 2>&1 &
  echo $! >/run/containerd.pid
  wait
done &
until ctr -n k8s.io images import /node/images.tar; do sleep 1; done

kubelet --config /node/kubelet.yaml --kubeconfig /node/node.conf --node-ip 10.0.2.15 \
  --housekeeping-interval 1m >/var/log/kubelet.log 2>&1 &
kube-proxy --kubeconfig /node/proxy.conf --cluster-cidr 10.244.0.0/24 >/var/log/kube-proxy.log 2>&1 &
dockerd --bridge none --iptables=false --tls=false -H tcp://10.0.2.15:2375 -H unix:///run/docker.sock >/var/log/dockerd.log 2>&1 &
