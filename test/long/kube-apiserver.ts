import { type ChildProcess, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createCertificates } from '../../src/control-plane/apiserver/http/crypto/certificates.ts';
import { createHttpsTransport } from '../../src/editor/extension/cluster/connection/https-transport.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import type { Client } from '../../src/kubernetes/client/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { base64, type Entry, kubeconfigOf } from '../editor/extension/cluster/other-cluster/home.ts';
import { needsPrograms } from '../support/needs.ts';
import { freePorts, startRealEtcd } from './etcd-members.ts';

const programs = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
export const needsKubernetes = needsPrograms(...programs, 'etcd', 'etcdctl');
/** False unless etcd and Kubernetes' own control plane are on the PATH. */
export const hasKubernetes = !needsKubernetes.skip;

/** Starts Kubernetes' own control plane on loopback. It has no nodes, so its pods stay Pending. */
export async function startKubernetes(moreControllers: readonly string[] = []) {
  const etcd = await startRealEtcd(1);
  const write = (name: string, text: string) => {
    writeFileSync(path.join(etcd.folder, name), text);
    return path.join(etcd.folder, name);
  };
  const { authority, server, admin } = await createCertificates(createRealWorld(etcd.folder));
  const [port] = await freePorts(1);
  const url = `https://127.0.0.1:${port}`;
  const entry: Entry = {
    cluster: { server: url, 'certificate-authority-data': base64(authority.certificatePem) },
    user: { 'client-certificate-data': base64(admin.certificatePem), 'client-key-data': base64(admin.keyPem) },
  };
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const tokenKey = write('tokens.pem', String(privateKey.export({ type: 'pkcs1', format: 'pem' })));
  const children: ChildProcess[] = [];
  const run = (program: string, args: readonly string[]) => {
    children.push(spawn(program, args, { stdio: 'ignore', env: { PATH: process.env['PATH'], HOME: etcd.folder } }));
    return children.at(-1);
  };
  const end = async (child?: ChildProcess) => void (child?.kill('SIGKILL') && (await once(child, 'exit')));
  const stop = async () => {
    await Promise.all(children.map(end));
    await etcd.stop();
  };
  let apiServer: ChildProcess | undefined;
  const startApiServer = async () => {
    apiServer = run('kube-apiserver', [
      ...etcd.flags,
      '--bind-address=127.0.0.1',
      '--advertise-address=192.0.2.1',
      '--endpoint-reconciler-type=none',
      `--secure-port=${port}`,
      `--tls-cert-file=${write('api.pem', server.certificatePem)}`,
      `--tls-private-key-file=${write('api-key.pem', server.keyPem)}`,
      `--client-ca-file=${write('clients.pem', authority.certificatePem)}`,
      '--authorization-mode=RBAC',
      '--service-cluster-ip-range=10.96.0.0/16',
      '--service-account-issuer=https://kubernetes.default.svc',
      `--service-account-key-file=${tokenKey}`,
      `--service-account-signing-key-file=${tokenKey}`,
    ]);
    const transport = createHttpsTransport({
      server: url,
      context: '',
      namespace: '',
      certificateAuthority: authority.certificatePem,
      clientCertificate: admin.certificatePem,
      clientKey: admin.keyPem,
    });
    while ((await transport.get('/readyz').catch(() => '')) !== 'ok') {
      if (apiServer?.exitCode !== null) throw await stop().then(() => new Error('kube-apiserver did not start'));
      await sleep(200);
    }
    transport.dispose();
  };
  await startApiServer();
  const kubeconfig = JSON.stringify({ ...JSON.parse(kubeconfigOf({ admin: entry })), 'current-context': 'admin' });
  const flags = [`--kubeconfig=${write('kubeconfig', kubeconfig)}`, '--leader-elect=false', '--secure-port=0'];
  const controllers = ['deployment', 'replicaset', 'serviceaccount', 'endpointslice', ...moreControllers];
  run('kube-controller-manager', [...flags, `--controllers=${controllers.join()}`]);
  run('kube-scheduler', flags);
  return { admin: entry, startApiServer, stopApiServer: () => end(apiServer), stop };
}

/** Registers a ready node for the scheduler. It has neither a kubelet nor an address. */
export async function addNode(client: Client, name: string): Promise<void> {
  const nodes = client.resource(resourceRefs.Node);
  const capacity = { cpu: '4', memory: '8Gi', pods: '110' };
  const node = await nodes.create({
    metadata: { name, labels: { 'kubernetes.io/hostname': name } },
    spec: {},
    status: { capacity, allocatable: capacity, conditions: [{ type: 'Ready', status: 'True' }] },
  });
  await nodes.update({ ...node, spec: {} }); // admission has added the taint not-ready
}
