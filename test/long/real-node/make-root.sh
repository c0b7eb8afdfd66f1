#!/bin/bash
# Usage: make-root.sh FOLDER. Unpacks the guest's Debian from the mirror that apt uses. It starts no daemon.
set -euo pipefail
root=${1:?usage: make-root.sh FOLDER}
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
debootstrap --variant=minbase \
  --include=linux-image-cloud-amd64,kmod,iproute2,iptables,busybox-static,containerd,runc,containernetworking-plugins,docker.io,docker-cli,mariadb-server \
  trixie "$root" "${mirror:?apt knows no mirror of Debian; run apt-get update}"
rm -f "$root"/var/cache/apt/archives/*.deb
