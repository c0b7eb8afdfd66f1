import {
  AppsV1Api,
  CertificatesV1Api,
  CoreV1Api,
  CustomObjectsApi,
  Exec,
  KubeConfig,
  type V1Container,
  type V1Status,
  type V1Volume,
} from '@kubernetes/client-node';
import { execFile } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtemp, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Writable } from 'node:stream';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { janeRequest } from '../../control-plane/controllers/certificate-requests.ts';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { homeVariables } from '../../support/portable.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const namespace = 'default';
const text = 'Your own programs run once you trust this folder';

describe('A window whose folder is not trusted', () => {
  let program: Program;
  const home = temporaryFolder();
  let cluster: LabProcess | undefined;
  let admin: KubeConfig;
  let stranger: KubeConfig;

  const start = async () => {
    const data = path.join(home, 'lab');
    cluster = await spawnLab(program, home, ['--data-dir', data, '--nodes', '1']);
    admin = new KubeConfig();
    admin.loadFromFile(cluster.kubeconfig);
    const args = [program.cliPath, 'kubeconfig', '--folder', 'shop', '--data-dir', data];
    const { stdout } = await promisify(execFile)(process.execPath, args, { env: homeVariables(home) });
    stranger = new KubeConfig();
    stranger.loadFromString(stdout);
  };
  beforeAll(async () => {
    program = await buildProgram();
    await start();
  }, 60_000);

  const deploy = (config: KubeConfig, name: string, container: Partial<V1Container>, volumes: V1Volume[] = []) =>
    config.makeApiClient(AppsV1Api).createNamespacedDeployment({
      namespace,
      body: {
        metadata: { name },
        spec: {
          selector: { matchLabels: { app: name } },
          template: {
            metadata: { labels: { app: name } },
            spec: { volumes, containers: [{ name: 'c', ...container }] },
          },
        },
      },
    });
  /** How the one pod of an app fares: its name, its state and how often it was started anew. */
  const stateOf = async (app: string) => {
    const { items } = await admin
      .makeApiClient(CoreV1Api)
      .listNamespacedPod({ namespace, labelSelector: `app=${app}` });
    const [status] = items[0]?.status?.containerStatuses ?? [];
    const { running, waiting } = status?.state ?? {};
    return [
      items[0]?.metadata?.name,
      running === undefined ? `${waiting?.reason}: ${waiting?.message}` : 'running',
      status?.restartCount,
    ];
  };
  const becomes = (app: string, state: string, restarts = 0) =>
    vi.waitFor(async () => expect(await stateOf(app)).toEqual([expect.any(String), state, restarts]), {
      timeout: 40_000,
      interval: 100,
    });
  const exec = (config: KubeConfig, pod: string, command: string[]) =>
    new Promise<{ output: string; status: V1Status }>((resolve, reject) => {
      let output = '';
      const writer = () =>
        new Writable({
          write(chunk: Buffer, _encoding, done) {
            output += chunk.toString();
            done();
          },
        });
      new Exec(config)
        .exec(namespace, pod, 'c', command, writer(), writer(), null, false, (status) => resolve({ output, status }))
        .catch(reject);
    });

  it("runs images' own programs and those of the lab; its own Node.js programs wait, also after the cluster was restarted", async () => {
    await deploy(stranger, 'kubia', { image: 'luksa/kubia' });
    await deploy(stranger, 'shell', {
      image: 'busybox',
      command: ['sh', '-c', 'echo $GREETING; sleep 1000'],
      env: [{ name: 'GREETING', value: 'hi' }],
    });
    await deploy(stranger, 'own', { image: 'node:20', command: ['node', '-e', 'setInterval(() => 0, 1000)'] });
    await deploy(stranger, 'script', {
      image: 'node:20',
      command: ['sh', '-c', 'node -e "setInterval(() => 0, 1000)"'],
    });
    await becomes('kubia', 'running');
    await becomes('shell', 'running');
    await becomes('own', `WaitingForTrust: ${text}: shop`);
    await becomes('script', `WaitingForTrust: ${text}: shop`);
    await cluster?.stop();
    await start();
    await becomes('kubia', 'running', 1);
    await becomes('own', `WaitingForTrust: ${text}: shop`);
  }, 60_000);

  it("starts no Node.js program in anybody's pod", async () => {
    await deploy(admin, 'ours', { image: 'node:20', command: ['node', '-e', 'setInterval(() => 0, 1000)'] });
    await becomes('ours', 'running');
    const [pod] = await stateOf('ours');
    const script = ['sh', '-c', 'echo a; node -e "console.log(1)"'];
    expect((await exec(admin, String(pod), script)).output).toBe('a\n1\n');
    expect((await exec(stranger, String(pod), script)).output).toBe(`a\nnode: ${text}\n`);
    await expect(exec(stranger, String(pod), ['node', '-e', '1'])).rejects.toBeDefined();
  }, 30_000);

  /** Runs a line in the lab's terminal with these credentials. */
  const inTerminal = async (config: KubeConfig, line: string) => {
    const file = path.join(home, 'terminal-kubeconfig');
    await writeFile(file, config.exportConfig());
    const env = { ...homeVariables(home), DRYDOCK_LAB: path.join(home, 'lab'), DRYDOCK_KUBECONFIG: file };
    const cwd = await mkdtemp(path.join(home, 'work-'));
    const args = [program.cliPath, 'shell', '-c', `exec 2>&1 </dev/null; ${line}; echo $?`];
    return (await promisify(execFile)(process.execPath, args, { env, cwd })).stdout;
  };

  it('may look around on a node, but what it writes there waits for trust', async () => {
    const container = {
      image: 'node:20',
      command: ['node', '/app/a.js'],
      volumeMounts: [{ name: 'app', mountPath: '/app' }],
    };
    const volumes = [{ name: 'app', hostPath: { path: '/mnt' } }];
    const write = `echo 'setInterval(() => 0, 1000)' | ssh me@node-1 'cat > /mnt/a.js'`;
    expect(await inTerminal(admin, write)).toBe('0\n');
    expect(await inTerminal(stranger, 'ssh -i key 172.18.0.2 -n "ls /mnt 2>/dev/null; exit 3"')).toBe('a.js\n3\n');
    await deploy(admin, 'before', container, volumes);
    await becomes('before', 'running');
    expect(await inTerminal(stranger, write)).toBe('0\n');
    await deploy(admin, 'after', container, volumes);
    await becomes('after', `WaitingForTrust: ${text}: shop`);
  }, 60_000);

  it('can break a node, which one command repairs', async () => {
    await inTerminal(stranger, 'ssh node-1 rm /etc/default/kubelet');
    expect(await inTerminal(admin, 'drydock repair-nodes && ssh node-1 cat /etc/default/kubelet')).toMatch(
      /^node-1: restored .*\n {2}\/etc\/default\/kubelet\nKUBELET_EXTRA_ARGS=\n0\n$/,
    );
    const edit = "ssh node-1 'echo >> /etc/kubernetes/manifests/kube-apiserver.yaml'";
    expect(await inTerminal(admin, `${edit}; drydock repair-nodes node-9 node-1 2>&1`)).toMatch(
      /^node-9: .* not found\nnode-1: restored .*\n.*\n.*new Secrets are not encrypted.*\n1\n$/,
    );
  }, 60_000);

  it('can stop the kubelet of a node that nobody has opened, which the repair starts', async () => {
    const fault = `{apiVersion: lab.drydock.dev/v1alpha1, kind: Fault, metadata: {name: a},
      spec: {type: ComponentStopped, component: kubelet, node: node-2}}`;
    const machine = '{apiVersion: lab.drydock.dev/v1alpha1, kind: Machine, metadata: {name: node-2}}';
    await inTerminal(admin, `echo '${machine}' | kubectl apply -f -; kubectl wait --for=create node/node-2`);
    await inTerminal(
      stranger,
      `echo '${fault}' | kubectl apply -f -; kubectl wait --for=jsonpath={.status.phase}=Active fault/a`,
    );
    const output = await inTerminal(admin, 'drydock repair-nodes | grep node-2; kubectl get faults -o name');
    await inTerminal(admin, 'kubectl delete machine/node-2; kubectl delete node/node-2 --ignore-not-found');
    expect(output).toBe('node-2: no file was changed. Its kubelet starts again.\n0\n');
  }, 60_000);

  it("gives no shell on a node to a pod's account, even with the role admin", async () => {
    const script = `{ kubectl create sa pod; kubectl create clusterrolebinding pod --clusterrole=admin --serviceaccount=default:pod
      kubectl config set-credentials pod --token=$(kubectl create token pod); kubectl config set-context --current --user=pod; } >/dev/null
      ssh node-1 true; ssh -L 1:a:2 node-1`;
    expect((await inTerminal(admin, script)).split('\n')).toEqual([
      'ssh: machines.lab.drydock.dev "node-1" is forbidden: User "system:serviceaccount:default:pod" cannot get resource "machines/exec" in API group "lab.drydock.dev" at the cluster scope',
      'ssh: -L 1:a:2 is not supported for a simulated node. See: drydock ssh --help',
      '255',
      '',
    ]);
  }, 60_000);

  it('gets certificates that speak for its folder, too', async () => {
    const api = stranger.makeApiClient(CertificatesV1Api);
    const name = 'jane';
    const spec = { request: janeRequest, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
    const request = await api.createCertificateSigningRequest({ body: { metadata: { name }, spec } });
    const conditions = [{ type: 'Approved', status: 'True', reason: 'Test' }];
    await api.replaceCertificateSigningRequestApproval({ name, body: { ...request, status: { conditions } } });
    const pem = await vi.waitFor(async () => {
      const { status } = await api.readCertificateSigningRequest({ name });
      expect(status?.certificate).toBeDefined();
      return Buffer.from(status?.certificate ?? '', 'base64');
    }, 40_000);
    expect(new X509Certificate(pem).subject.split('\n')).toContain('O=lab.drydock.dev:folder:shop');
  });

  it('sees its programs start by themselves once the folder is trusted', async () => {
    const [pod] = await stateOf('own');
    await admin.makeApiClient(CustomObjectsApi).createClusterCustomObject({
      group: 'lab.drydock.dev',
      version: 'v1alpha1',
      plural: 'folders',
      body: {
        apiVersion: 'lab.drydock.dev/v1alpha1',
        kind: 'Folder',
        metadata: { name: 'shop' },
        spec: { trusted: true },
      },
    });
    await becomes('own', 'running');
    await becomes('script', 'running');
    expect((await stateOf('own'))[0]).toBe(pod);
    expect((await exec(stranger, String(pod), ['node', '-e', 'console.log(1)'])).output).toBe('1\n');
  }, 30_000);
});
