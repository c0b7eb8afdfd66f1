import { execFile } from 'node:child_process';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { type LabProcess, spawnLab } from '../support/spawned-lab.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

// Backup and restore as the page "Operating etcd clusters for Kubernetes" and CKA exercises do them, on node-1.
const folder = temporaryFolder();
const lab = path.join(folder, 'lab');
let program: Program;
let cluster: LabProcess;
beforeAll(async () => {
  program = await buildProgram();
  cluster = await spawnLab(program, folder, ['--data-dir', lab, '--nodes', '2']);
}, 300_000);

function drydock(args: readonly string[], kubeconfig = cluster.kubeconfig): Promise<string> {
  const env = { HOME: folder, DRYDOCK_KUBECONFIG: kubeconfig, DRYDOCK_LAB: lab };
  return new Promise((resolve) => {
    execFile(process.execPath, [program.cliPath, ...args], { env }, (_, out, errors) =>
      resolve(out + errors),
    ).stdin?.end();
  });
}
const ssh = (line: string) => drydock(['ssh', 'node-1', line]);

const pki = '/etc/kubernetes/pki';
const manifests = '/etc/kubernetes/manifests';
const etcdctl = `etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${pki}/etcd/ca.crt --cert=${pki}/etcd/server.crt --key=${pki}/etcd/server.key`;

it('saves a snapshot, which both tools can verify', async () => {
  await ssh('kubectl create configmap saved');
  expect(await ssh(`ETCDCTL_API=3 ${etcdctl} snapshot save snapshot.db`)).toBe('Snapshot saved at snapshot.db\n');
  const table = await ssh('etcdutl --write-out=table snapshot status snapshot.db');
  expect(table).toMatch(/HASH +\| REVISION \| TOTAL KEYS \| TOTAL SIZE/);
  expect(await ssh('etcdctl --write-out=table snapshot status snapshot.db')).toBe(table);
  expect(await ssh('kubectl -n kube-system describe pod etcd-node-1')).toContain(`--key-file=${pki}/etcd/server.key`);
});

it("runs etcdctl in etcd's pod, which shares only its mounts with the node", async () => {
  const save = `${etcdctl} snapshot save /var/lib/etcd/a.db && echo >/tmp/a.db`;
  expect(await ssh(`kubectl -n kube-system exec etcd-node-1 -- sh -c '${save}'; find /var/lib /tmp -name a.db`)).toBe(
    'Snapshot saved at /var/lib/etcd/a.db\n/var/lib/etcd/a.db\n',
  );
});

it("prints etcd's version in its pod", async () => {
  expect(await ssh('kubectl -n kube-system exec etcd-node-1 -- etcd --version')).toMatch(/^etcd Version: 3\.6\.5 /);
});

it.each([
  ['--cert= --key=', 'context deadline exceeded'],
  [`--cert=${pki}/apiserver-kubelet-client.crt --key=${pki}/apiserver-kubelet-client.key`, 'context deadline exceeded'],
  [`--cacert=${pki}/ca.crt`, 'context deadline exceeded'],
  [`--key=${pki}/etcd/peer.key`, 'tls: private key does not match public key'],
  ['--cacert=/none', 'open /none: no such file or directory'],
])('fails with %s', async (flags, message) => {
  expect((await ssh(`${etcdctl} --command-timeout=2s ${flags} get a`)).split('\n')[0]).toBe(`Error: ${message}`);
});

const restores = {
  'by a new hostPath': `etcdutl --data-dir /var/lib/one snapshot restore snapshot.db
    sed -i 's#path: /var/lib/etcd#path: /var/lib/one#' ${manifests}/etcd.yaml
    kubectl -n kube-system delete pod etcd-node-1; systemctl restart kubelet.service`,
  'by a new --data-dir': `${etcdctl} --data-dir /var/lib/two snapshot restore snapshot.db --name node-1 \
    --initial-cluster node-1=https://127.0.0.1:2380 --initial-advertise-peer-urls https://127.0.0.1:2380
    sed -i 's#/var/lib/etcd#/var/lib/two#' ${manifests}/etcd.yaml`,
  'in place, with the control plane stopped': `mv ${manifests}/*.yaml /tmp
    while crictl ps | grep etcd; do sleep 1; done; rm -rf /var/lib/etcd
    etcdutl snapshot restore snapshot.db --data-dir=/var/lib/etcd; mv /tmp/*.yaml ${manifests}`,
  'in place, while it runs': 'rm -rf /var/lib/etcd; etcdutl snapshot restore snapshot.db --data-dir=/var/lib/etcd',
};

async function expectRestore(steps: string): Promise<void> {
  const output = await ssh(`kubectl delete configmap saved; { ${steps}; } 2>&1
    for try in $(seq 30); do kubectl get configmap saved -o name 2>&1 && break; sleep 1; done`);
  expect(output).toMatch(/^configmap "saved" deleted.*\nconfigmap\/saved\n$/s);
  await drydock(['repair-nodes']);
  expect(await ssh(`${etcdctl} get /registry/configmaps/default/saved --keys-only`)).toMatch(/^\/registry/);
}

it.each(Object.entries(restores))('restores %s, in one ssh session', (_, steps) => expectRestore(steps));

it('restores three members at once', async () => {
  await drydock('kubectl scale controlplane lab --replicas=3'.split(' '));
  expect(await drydock('kubectl wait controlplane/lab --for=jsonpath={.status.readyReplicas}=3'.split(' '))).toMatch(
    'met',
  );
  await expectRestore(restores['in place, while it runs']);
});
