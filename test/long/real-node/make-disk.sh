#!/bin/bash
# Usage: make-disk.sh ROOT. Writes certificates, a kubeconfig and the guest's disk to the current folder. ROOT is only read.
set -euo pipefail
mkdir root pki image
cp -a "$1/." root
cp -r "$(dirname "$0")/guest" root/node
cp "$(command -v kubelet)" "$(command -v kube-proxy)" root/usr/local/bin/

certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
    -keyout "pki/$1.key" -out "pki/$1.crt" -subj "${@:2}"
}
leaf() {
  certificate "$@" -CA pki/ca.crt -CAkey pki/ca.key \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1,IP:10.0.2.2
}
certificate ca /CN=test-ca
leaf server /CN=apiserver
leaf admin /O=system:masters/CN=admin
leaf node /O=system:nodes/CN=system:node:guest
leaf proxy /CN=system:kube-proxy
openssl genrsa -out pki/sa.key 2048
cp pki/ca.crt root/node/

kubeconfig() {
  cat <<EOF
apiVersion: v1
kind: Config
current-context: kind-guest
contexts: [{name: kind-guest, context: {cluster: kind-guest, user: $1}}]
clusters: [{name: kind-guest, cluster: {server: "https://$2:6443", certificate-authority-data: $(base64 -w0 pki/ca.crt)}}]
users: [{name: $1, user: {client-certificate-data: $(base64 -w0 "pki/$1.crt"), client-key-data: $(base64 -w0 "pki/$1.key")}}]
EOF
}
kubeconfig admin 127.0.0.1 >admin.conf
kubeconfig node 10.0.2.2 >root/node/node.conf
kubeconfig proxy 10.0.2.2 >root/node/proxy.conf

# All images have one layer with Debian's BusyBox. mariadb has a second, with the files of Debian's server.
(
  cd image
  mkdir -p fs/{bin,etc,tmp}
  chmod 1777 fs/tmp
  cp ../root/usr/bin/busybox fs/bin/
  for name in $(fs/bin/busybox --list | grep -vx busybox); do ln -s busybox "fs/bin/$name"; done
  echo root:x:0:0::/:/bin/sh >fs/etc/passwd
  echo root:x:0: >fs/etc/group
  tar -C fs -cf layer.tar .
  libraries=$(chroot ../root ldd /usr/sbin/mariadbd | grep -o ' /[^ ]*\|^\s/[^ ]*' | sed 's/^\s*/./')
  # shellcheck disable=SC2086 # a word for each library
  tar -C ../root -chf mariadb.tar --transform 's,var/lib/mysql,first-data,' \
    $libraries ./usr/sbin/mariadbd ./usr/share/mariadb ./var/lib/mysql ./node/start-mariadb.sh
  config() {
    local ids
    ids=$(sha256sum "${@:2}" | sed 's/ .*/"/; s/^/"sha256:/' | paste -sd,)
    echo '{"architecture":"amd64","os":"linux","config":{"Env":["PATH=/bin"],"Cmd":'"$1"'},
      "rootfs":{"type":"layers","diff_ids":['"$ids"']}}'
  }
  config '["sh"]' layer.tar >busybox.json
  config '["sleep","2147483647"]' layer.tar >pause.json
  config '["sh","/node/start-mariadb.sh"]' layer.tar mariadb.tar >mariadb.json
  echo '[{"Config":"busybox.json","RepoTags":["busybox:1.37"],"Layers":["layer.tar"]},
    {"Config":"mariadb.json","RepoTags":["mariadb:11.8"],"Layers":["layer.tar","mariadb.tar"]},
    {"Config":"pause.json","RepoTags":["localhost/pause:1"],"Layers":["layer.tar"]}]' >manifest.json
  tar -cf ../root/node/images.tar ./*.json ./*.tar
)

# Every pull goes to the mock. containerd ignores a hosts.toml without a [host] table.
mkdir -p root/node/hosts/_default
printf '%s\n' 'server = "http://127.0.0.1:5000"' '[host."http://127.0.0.1:5000"]' >root/node/hosts/_default/hosts.toml

ln -s /usr/bin/busybox root/node/init
echo '::sysinit:/bin/sh /node/boot.sh' >root/etc/inittab
echo 'nameserver 127.0.0.1' >root/etc/resolv.conf
echo '127.0.0.1 localhost guest' >root/etc/hosts
openssl rand -hex 16 >root/etc/machine-id
mke2fs -q -t ext4 -d root disk.img 6G
rm -r root image
