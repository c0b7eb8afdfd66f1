import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { once } from 'node:events';
import path from 'node:path';
import { type Disposable, DisposableStore } from '../../../src/base/index.ts';
import { kubeconfigText, loadOrCreateCertificates } from '../../../src/control-plane/apiserver/http/index.ts';
import { createHttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { freePorts } from '../../../test/long/etcd-members.ts';
import { type Contender, endAll, untilAccepted } from './contender.ts';
import { startFakeKubelets } from './fake-kubelet.ts';

const programs = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** The programs of the real control plane that are not on the PATH. */
export function missingPrograms(): readonly string[] {
  return programs.filter((name) => spawnSync(name, ['--version']).error !== undefined);
}

/** Kubernetes' own control plane on loopback, with fake kubelets. Its keys are made here, before any time is taken. */
export async function createRealControlPlane(folder: string): Promise<Contender> {
  const { flags, credentials, etcdPort } = await configure(folder);
  const processes: ChildProcess[] = [];
  const run = (program: keyof typeof flags) => processes.push(spawn(program, flags[program], { stdio: 'ignore' }));
  let kubelets: Disposable | undefined;
  return {
    processes,
    async start() {
      const disposables = new DisposableStore();
      kubelets = disposables;
      run('etcd');
      // If the API server finds no etcd, it waits a second before it tries again.
      await untilAccepted(() => accepts(etcdPort));
      run('kube-apiserver');
      const transport = disposables.add(createHttpsTransport(credentials));
      await untilAccepted(() => transport.get('/version'));
      const startOthers = async () => {
        // The controller manager waits a second too, if the API server is not healthy yet.
        await untilAccepted(() => transport.get('/healthz'));
        run('kube-controller-manager');
        run('kube-scheduler');
        disposables.add(await startFakeKubelets(createClient(transport)));
      };
      return { credentials, started: startOthers() };
    },
    stop() {
      kubelets?.dispose();
      return endAll(processes, 'SIGKILL'); // a normal end of kube-apiserver can take a minute
    },
  };
}

async function accepts(port: number): Promise<void> {
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  socket.destroy();
}

/** Writes the keys and a kubeconfig. The flags remove the waits and rate limits that a test cluster can do without. */
async function configure(folder: string) {
  mkdirSync(folder, { recursive: true });
  const file = (name: string) => path.join(folder, name);
  const world = createRealWorld(folder);
  const { authority, admin } = await loadOrCreateCertificates(world.disk, 'pki', world);
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(file('tokens.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  const [etcdPort = 0, peerPort, port] = await freePorts(3);
  const [etcd, peer] = [`http://127.0.0.1:${etcdPort}`, `http://127.0.0.1:${peerPort}`];
  const server = `https://127.0.0.1:${port}`;
  const kubeconfig = kubeconfigText({ server, authorityPem: authority.certificatePem, client: admin });
  writeFileSync(file('kubeconfig'), kubeconfig);
  const asClient = [
    `--kubeconfig=${file('kubeconfig')}`,
    '--leader-elect=false',
    '--secure-port=0',
    '--kube-api-qps=5000',
    '--kube-api-burst=10000',
  ];
  const flags = {
    etcd: [
      `--data-dir=${file('etcd')}`,
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=${peer}`,
      '--heartbeat-interval=10',
      '--election-timeout=100',
    ],
    'kube-apiserver': [
      `--etcd-servers=${etcd}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      '--endpoint-reconciler-type=none',
      `--secure-port=${port}`,
      `--tls-cert-file=${file('pki/apiserver.crt')}`,
      `--tls-private-key-file=${file('pki/apiserver.key')}`,
      `--client-ca-file=${file('pki/ca.crt')}`,
      '--authorization-mode=Node,RBAC',
      '--service-cluster-ip-range=10.96.0.0/16',
      '--service-account-issuer=https://kubernetes.default.svc',
      `--service-account-key-file=${file('tokens.key')}`,
      `--service-account-signing-key-file=${file('tokens.key')}`,
    ],
    'kube-controller-manager': [
      ...asClient,
      `--root-ca-file=${file('pki/ca.crt')}`,
      `--cluster-signing-cert-file=${file('pki/ca.crt')}`,
      `--cluster-signing-key-file=${file('pki/ca.key')}`,
      `--flex-volume-plugin-dir=${file('volume-plugins')}`,
      '--node-monitor-grace-period=1h', // the fake kubelets renew no Leases
    ],
    'kube-scheduler': asClient,
  };
  return { flags, credentials: parseCredentials(kubeconfig), etcdPort };
}
