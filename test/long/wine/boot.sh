#!/bin/bash
# Usage: boot.sh ROOT CODE_SERVER HOME, in an empty folder. Starts Wine, and prints "ready". HOME becomes the user's
# home, and ./d the drive D:. Wine has its own PID and mount namespaces, and ends when stdin closes.
set -euo pipefail
[ $$ = 1 ] || exec unshare --pid --mount-proc --kill-child bash "$0" "$@"
home=$3

# All writes to ROOT and CODE_SERVER go to memory, so each run starts anew.
mkdir changes root d
mount -t tmpfs tmpfs changes
overlay() {
  local layer
  layer=$(mktemp -d -p changes)
  mkdir -p "$layer/upper" "$layer/work" "$2"
  mount -t overlay overlay -o "lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" "$2"
}
overlay "$1" root
packages=root/prefix/drive_c/tools/code/node_modules
overlay "$(dirname "$2")" "$packages"
cp "$(dirname "$0")/code-server-entry.cjs" "$packages/code-server"
vscode=$packages/code-server/lib/vscode
# This module would need a compiler for Windows.
echo 'exports.GetStringRegKey = exports.GetDWORDRegKey = () => undefined;' >"$vscode/node_modules/@vscode/windows-registry/dist/index.js"
# These only slow the start.
rm -r "$vscode"/extensions/{copilot,git,git-base,github,*-language-features,*-authentication,*-editing,emmet,npm,merge-conflict,debug-*,ms-vscode.*,terminal-suggest}

users=root/prefix/drive_c/users
cp -a "$users/$USER" "$home"
mount --bind "$home" "$users/$USER"
mkdir root/d
mount --bind d root/d
mount --rbind /dev root/dev
mount -t proc proc root/proc
echo "127.0.0.1 localhost $HOSTNAME" >root/etc/hosts
echo 'hosts: files' >root/etc/nsswitch.conf # no other name resolves

chroot root wineserver --persistent </dev/null >wine.log 2>&1
chroot root wine cmd /c exit </dev/null >>wine.log 2>&1 # starts Wine's services
echo ready
cat >/dev/null
