import { expect, it } from 'vitest';
import { findAdministration } from '../../src/formats/index.ts';

it.each([
  ['docker exec $(docker ps -q) apk add curl', undefined],
  ['echo $(sudo id)', 'sudo'],
  ['echo $(sudo ls $(pwd))', 'sudo'],
  ['stdbuf -oL kubeadm init', 'stdbuf'],
  ['etcdutl snapshot restore a --data-dir=/var/lib/etcd', 'etcdutl'],
  ['etcdutl snapshot status a', undefined],
  ['chown -R me /etc/kubernetes', 'chown'],
  ['ip a s', undefined],
  ['ip l s eth0 down', 'ip'],
  ['ip addr 2>/dev/null', undefined],
  ['ls >a;reboot', 'reboot'],
  ['command -v sudo', undefined],
  ['timeout 5 sudo ufw disable', 'sudo'],
  ['watch -n 1 swapoff -a', 'swapoff'],
])('finds in “%s” the program %s', (line, program) => expect(findAdministration(line)).toBe(program));
