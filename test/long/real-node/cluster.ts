import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';

/** A running cluster with one real node. */
export interface RealNode {
  /** Points kubectl, docker and Drydock's tools at this cluster. */
  readonly environment: Readonly<Record<string, string>>;
  /** A command that runs its input in the guest's shell, up to an `exit`. */
  readonly shellCommand: readonly string[];
  stop(): Promise<void>;
}

const guestRoot = path.resolve(process.env['REAL_NODE_ROOT'] ?? '.vscode-test/real-node');
const programs = [
  ...['qemu-system-x86_64', 'mke2fs', 'openssl', 'ip', 'nsenter', 'go', 'docker', 'etcd', 'coredns', 'kubectl'],
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kube-proxy'],
];
const ports = { apiServer: 6443, docker: 2375, shell: 2300 };
const guestAddress = '10.0.2.15';
const execute = promisify(execFile);

/** Lists what this computer lacks for `startRealNode`. */
export function missingNeeds(): readonly string[] {
  if (process.platform !== 'linux' || process.arch !== 'x64') return ['Linux on x86-64'];
  const absent = programs.filter((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);
  const canIsolate = spawnSync('unshare', ['--net', '--pid', '--mount-proc', '--fork', 'true']).status === 0;
  return [
    ...(canIsolate ? [] : ['root, with the right to create namespaces']),
    ...(existsSync(path.join(guestRoot, 'usr/sbin/mariadbd')) ? [] : [`the guest's Debian in ${guestRoot}`]),
    ...(absent.length === 0 ? [] : [`${absent.join(', ')} on the PATH`]),
  ];
}

/** Boots a new cluster in a new folder. As with kind, only its API server and Docker can be reached from outside. */
export async function startRealNode(folder: string): Promise<RealNode> {
  mkdirSync(folder, { mode: 0o700 });
  const options = { cwd: folder, env: { PATH: process.env['PATH'] } };
  await execute('bash', [path.join(import.meta.dirname, 'make-disk.sh'), guestRoot], options);
  const cluster = spawn('bash', [path.join(import.meta.dirname, 'run.sh'), guestRoot], options);
  const ended = text(cluster.stderr);
  await Promise.race([once(cluster.stdout, 'data'), ended.then((errors) => Promise.reject(new Error(errors)))]);

  const busybox = path.join(guestRoot, 'usr/bin/busybox');
  const dial = (port: number, address = guestAddress): string[] => [
    'nsenter',
    '-n',
    '-t',
    `${cluster.pid}`,
    busybox,
    'nc',
    address,
    `${port}`,
  ];
  const dockerSocket = path.join(folder, 'docker.sock');
  const docker = createRelay(dial(ports.docker)).listen(dockerSocket);
  const apiServer = createRelay(dial(ports.apiServer, '127.0.0.1')).listen(0, '127.0.0.1');
  await once(apiServer, 'listening');
  const kubeconfig = path.join(folder, 'kubeconfig');
  const inside = readFileSync(path.join(folder, 'admin.conf'), 'utf8');
  writeFileSync(kubeconfig, inside.replace(`:${ports.apiServer}`, `:${(apiServer.address() as AddressInfo).port}`));

  return {
    environment: {
      HOME: folder,
      KUBECONFIG: kubeconfig,
      DOCKER_HOST: `unix://${dockerSocket}`,
      DRYDOCK_KUBECONFIG: path.join(folder, 'no-lab', 'kubeconfig'),
      DRYDOCK_LAB: path.join(folder, 'no-lab'),
    },
    shellCommand: dial(ports.shell),
    async stop() {
      docker.close();
      apiServer.close();
      cluster.stdin.end();
      await ended;
    },
  };
}

/** Runs a client of the cluster, and returns its output. Rejects if it fails. */
export async function runClient(
  node: RealNode,
  [program = '', ...args]: readonly string[],
  input = '',
): Promise<string> {
  const running = execute(program, args, { env: { PATH: process.env['PATH'], ...node.environment }, timeout: 600_000 });
  running.child.stdin?.on('error', () => undefined).end(input);
  return (await running).stdout;
}

/** Connects each client to the input and output of a new process. */
function createRelay([program = '', ...args]: readonly string[]): Server {
  return createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'ignore'] });
    socket.pipe(child.stdin).on('error', () => undefined);
    pipeline(child.stdout, socket, () => socket.destroy());
    socket.once('close', () => child.kill());
  });
}
