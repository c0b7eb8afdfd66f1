#!/bin/bash
# Usage: run.sh ROOT, in the folder of make-disk.sh. Runs the control plane and the guest, and prints "ready".
# They have their own network and PID namespaces, so they reach nothing else, and end when stdin closes.
set -euo pipefail
[ $$ = 1 ] || exec unshare --net --pid --mount-proc --kill-child bash "$0" "$@"
export HOME=$PWD KUBECONFIG=$PWD/admin.conf
trap 'exit 1' TERM INT
{ cat; kill 1; } <&0 &

ip link set lo up
ip tuntap add guest mode tap
ip addr add 10.0.2.2/24 dev guest
ip link set guest up
ip route add 10.244.0.0/24 via 10.0.2.15 # the API server reaches pods, as on a node of kind

start() {
  { "$@" >"$1.log" 2>&1 || true; echo "$1 has ended: $(tail -n 5 "$1.log")" >&2; kill 1; } &
}
await() {
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt 900 ] || { echo "timed out: $*"; tail -n 5 console.log; exit 1; } >&2
    sleep 3
  done
}

# With norandmaps, QEMU can reuse the code that it has translated when a program runs again.
start qemu-system-x86_64 -accel tcg -smp 1 -m 3072 -nodefaults -display none -serial file:console.log \
  -kernel "$1"/boot/vmlinuz-* -initrd "$1"/boot/initrd.img-* \
  -append 'root=/dev/vda rw console=ttyS0 init=/node/init net.ifnames=0 mitigations=off norandmaps init_on_alloc=0 no_timer_check quiet' \
  -drive file=disk.img,format=raw,if=virtio,cache=unsafe -device virtio-rng-pci \
  -nic tap,model=virtio-net-pci,ifname=guest,script=no,downscript=no
start etcd --data-dir etcd
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.0.2.2 \
  --cert-dir pki --tls-cert-file pki/server.crt --tls-private-key-file pki/server.key --client-ca-file pki/ca.crt \
  --kubelet-client-certificate pki/admin.crt --kubelet-client-key pki/admin.key --kubelet-preferred-address-types InternalIP \
  --authorization-mode Node,RBAC --service-cluster-ip-range 10.96.0.0/16 \
  --service-account-issuer https://kubernetes.default.svc \
  --service-account-key-file pki/sa.key --service-account-signing-key-file pki/sa.key
await kubectl get --raw /readyz

common=(--kubeconfig admin.conf --secure-port 0 --leader-elect=false)
start kube-controller-manager "${common[@]}" --root-ca-file pki/ca.crt --service-account-private-key-file pki/sa.key \
  --flex-volume-plugin-dir flex --node-monitor-grace-period 5m
start kube-scheduler "${common[@]}"
cat >Corefile <<EOF
cluster.local {
  bind 10.0.2.2
  kubernetes {
    kubeconfig admin.conf kind-guest
  }
}
EOF
start coredns
await kubectl wait --for condition=Ready node/guest
await kubectl get serviceaccount default
echo ready
wait
