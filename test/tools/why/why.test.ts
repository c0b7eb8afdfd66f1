import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, it, vi } from 'vitest';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';
import { runWhy } from '../../../src/tools/why/index.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { runHere } from '../../support/run-here.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { runOnNode } from '../../../src/editor/extension/cluster/connection/run-command.ts';
import { awaitAnswer, expectAnswer } from './expect-answer.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });
const home = temporaryFolder();
const program = await buildProgram();
const lab = await spawnLab(program, home);

const env = { HOME: home, KUBECONFIG: lab.kubeconfig, LANG: 'C' };
const kubectl = async (...args: string[]) => (await runHere(['kubectl', ...args], { cwd: home, env })).output;
/** Method and path of each request. */
const requests: string[] = [];
const real = createNodeMachine();

async function why(line: string, environment: Machine['environment'] = env, run = runWhy): Promise<string> {
  let text = '';
  const output = { ...real.output, write: async (data: string | Uint8Array) => void (text += data) };
  const connect: Machine['connect'] = (server) => {
    const client = real.connect(server);
    const send: typeof client.send = (request) => {
      requests.push(`${request.method} ${request.path}`);
      return client.send(request);
    };
    return { send, openSocket: () => Promise.reject(new Error('no socket')), dispose: () => client.dispose() };
  };
  const machine = { ...real, environment, homeFolder: home, output, errors: output, connect };
  const exitCode = await run(machine, line.split(' ').filter(Boolean));
  return `${text}[exit ${exitCode}]`.replaceAll(home, '~').replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}\b/g, '-…');
}

const asking = (line: string) => (run: typeof runWhy) => why(line, env, run);

/** Checks that each answer has the exit code 2, and then their wording. */
async function expectRefusals(...answers: readonly Promise<string>[]): Promise<void> {
  const texts = await Promise.all(answers);
  for (const text of texts) expect(text).toMatch(/\[exit 2\]$/);
  expect(texts.join('\n')).toMatchSnapshot();
}

/** The lab under another name, as a ServiceAccount that may read some kinds of its namespace. */
const other = path.join(home, 'other');
beforeAll(async () => {
  const script = String.raw`printf 'Error: \033]0;title\007 \302\2332J boom\n'; exit 1`;
  await kubectl('create', 'deployment', 'web', '--image=ngnix', '--replicas=2');
  await kubectl('run', 'loud', '--image=busybox', '--restart=Never', '--', 'sh', '-c', script);
  await kubectl('create', 'role', 'r', '--verb=get,list', '--resource=pods,deployments,replicasets,services');
  await kubectl('create', 'rolebinding', 'r', '--role=r', '--serviceaccount=default:default');
  const token = (await kubectl('create', 'token', 'default')).trim();
  const cluster = { server: lab.server, 'insecure-skip-tls-verify': true };
  writeFileSync(
    other,
    JSON.stringify({
      clusters: [{ name: 'work', cluster }],
      users: [{ name: 'me', user: { token } }],
      contexts: [{ name: 'work', context: { cluster: 'work', user: 'me' } }],
    }),
  );
  await kubectl('wait', 'pod/loud', '--for=jsonpath={.status.phase}=Failed');
  await vi.waitFor(async () => expect(await why('deploy/web')).toMatch('+1'), { timeout: 30_000, interval: 500 });
});

it('prints the reasons of a namespace, without the control characters of a log', async () => {
  await expectAnswer(asking(''), {
    exitCode: 1,
    causes: [
      { id: 'crash', health: 'error', object: 'Pod loud', field: 'spec.containers.0.args' },
      {
        id: 'image-name',
        health: 'error',
        object: 'Pod web-…',
        field: 'Deployment web: spec.template.spec.containers.0.image',
        fixes: [{ change: 'Deployment web', set: { 'spec.template.spec.containers.0.image': 'nginx' } }],
      },
    ],
  });
  await expectAnswer(asking('-n kube-public'), { exitCode: 0, causes: [] });
});

it('tells advice about an object, which is no problem', async () => {
  await kubectl('create', 'deployment', 'idle', '--image=nginx', '--replicas=0', '-n', 'kube-node-lease');
  await kubectl('expose', 'deployment', 'idle', '--port=80', '-n', 'kube-node-lease');
  await awaitAnswer(asking('deploy/idle -n kube-node-lease'), {
    exitCode: 0,
    causes: [
      {
        id: 'service-scaled-down',
        health: 'none',
        object: 'Service idle',
        field: 'Deployment idle: spec.replicas',
        fixes: [{ change: 'Deployment idle', set: { 'spec.replicas': 1 } }],
      },
    ],
  });
});

it('notes what a real cluster may do otherwise, for manifests and for pods', async () => {
  await kubectl('create', 'namespace', 'cloud');
  await kubectl('run', 'web', '-n', 'cloud', '--image=nginx', '--overrides={"spec":{"hostPID":true}}');
  await kubectl('create', 'ingress', 'web', '-n', 'cloud', '--rule=cloud.localhost/*=web:80');
  await kubectl('wait', 'pod/web', '-n', 'cloud', '--for=condition=Ready');
  await expect.poll(() => why('-n cloud'), { timeout: 30_000 }).toMatch(/Note: pod\/web\n.*hostPID/);
  expect(await why('ingress/web -n cloud')).toMatch(/Note: ingress\/web\n.*ingressClassName/);
  await kubectl('patch', 'ingress', 'web', '-n', 'cloud', '-p', '{"spec":{"ingressClassName":"nginx"}}');
  expect(await why('ingress/web -n cloud')).not.toMatch(/ingressClassName|hostPID/);
  await kubectl('delete', 'ingress/web', 'pod/web', '-n', 'cloud', '--now');
});

it('is started by the launcher, and speaks Korean', async () => {
  const variables = { HOME: home, DRYDOCK_LAB: home, DRYDOCK_KUBECONFIG: lab.kubeconfig, LANG: 'ko_KR.UTF-8' };
  const { stdout } = await promisify(execFile)(process.execPath, [program.cliPath, 'why', '-n', 'kube-public'], {
    env: variables,
  });
  expect(stdout).toMatch(/[가-힣]/);
  expect(stdout).toMatchSnapshot();
});

it('only reads another cluster, and says what it may not list', async () => {
  requests.length = 0;
  await expectAnswer(asking(`deployment web --kubeconfig ${other} --context work`), {
    exitCode: 1,
    causes: [
      {
        id: 'image-name',
        health: 'error',
        object: 'Pod web-…',
        field: 'Deployment web: spec.template.spec.containers.0.image',
      },
    ],
  });
  expect(requests.filter((request) => !request.startsWith('GET ') || request.includes('watch'))).toEqual([]);
  expect(requests.length).toBeGreaterThan(10);
});

it('does not call a namespace healthy whose pods it may not list', async () => {
  expect(await why(`-n kube-public --kubeconfig ${other} --context work`)).toMatch(/You may not list.*\[exit 2\]$/s);
});

it('says what is wrong with its arguments, and dials nothing without a server', async () => {
  const lines = ['web', 'deploy/nope', 'secret/x', 'pod/loud -A', '-n nope', '--language fr', '--what'];
  await expectRefusals(...lines.map((line) => why(line)));
  requests.length = 0;
  const nowhere = [
    why('', { KUBECONFIG: path.join(home, 'none') }),
    why(`--kubeconfig ${other}`),
    why('--kubeconfig none'),
  ];
  await expectRefusals(...nowhere);
  expect(requests).toEqual([]);
});

it('tries a URL only in the lab, and says what another cluster hides', async () => {
  const elsewhere = `--kubeconfig ${other} --context work`;
  const lines = ['localhost:1', 'web --from pod/loud', '--from deploy/web', 'ftp://web', `localhost ${elsewhere}`];
  await expectRefusals(...lines.map((line) => why(line)));
  await expectAnswer(async (run) => (await why(`svc/kubernetes ${elsewhere}`, env, run)).split('\n\n')[0], {
    exitCode: 0,
    causes: [],
  });
});

it('fails instead of finding nothing if its credentials are refused', async () => {
  const refused = path.join(home, 'refused');
  writeFileSync(refused, readFileSync(other, 'utf8').replace(/"token":"[^"]*"/, '"token":"old"'));
  expect(await why(`--kubeconfig ${refused} --context work`)).toMatchInlineSnapshot(`
    "error: You must be logged in to the server (Unauthorized)
    [exit 2]"
  `);
});

it('explains a refused request with its nearest rule, and counts no problem', async () => {
  const inPublic = (line: string) => kubectl(...line.split(' '), '-n', 'kube-public');
  const rules = '{"rules":[{"apiGroups":[""],"resources":["pods","deployments"],"verbs":["list"]}]}';
  await inPublic('create serviceaccount audit');
  await inPublic('create clusterrole audit --verb=list --resource=pods');
  await inPublic(`patch clusterrole audit -p ${rules}`);
  await inPublic('create rolebinding audit --clusterrole=audit --serviceaccount=kube-public:audit');
  await inPublic('get deployments --as=system:serviceaccount:kube-public:audit');
  await expectAnswer(asking('sa/audit -n kube-public'), {
    exitCode: 0,
    causes: [
      {
        id: 'request-forbidden',
        health: 'none',
        object: 'ServiceAccount audit',
        field: 'ClusterRole audit: rules.[]',
        fixes: [
          {
            change: 'ClusterRole audit',
            set: { 'rules.[]': { apiGroups: ['apps'], resources: ['deployments'], verbs: ['list'] } },
          },
        ],
      },
      {
        id: 'role-group',
        health: 'none',
        object: 'ClusterRole audit',
        field: 'rules.0.resources.1',
        fixes: [{ change: 'ClusterRole audit', set: { 'rules.0.apiGroups.[]': 'apps' } }],
      },
    ],
  });
  for (const subject of ['', 'clusterrole/audit', 'rolebinding/audit'])
    expect(await why(`${subject} -n kube-public`)).toMatch(/request “list deployments”.*: 0\n\[exit 0\]$/s);
  expect(await why('-n nope')).toMatch('there is no namespace');

  // The learner's own user may read nothing, and its questions are not recorded as its requests.
  const own = path.join(home, 'own');
  writeFileSync(own, readFileSync(lab.kubeconfig));
  await kubectl(
    'config',
    'set-credentials',
    'audit',
    `--token=${(await inPublic('create token audit')).trim()}`,
    '--kubeconfig',
    own,
  );
  await kubectl('config', 'set-context', '--current', '--user=audit', '--kubeconfig', own);
  await inPublic(`delete secret x --kubeconfig ${own}`);
  await expectAnswer(asking(`-n kube-public --kubeconfig ${own}`), {
    exitCode: 0,
    causes: [
      {
        id: 'request-forbidden',
        health: 'none',
        object: 'ServiceAccount audit',
        field: 'ClusterRole audit: rules.[]',
        fixes: [
          {
            change: 'ClusterRole audit',
            set: { 'rules.[]': { apiGroups: ['apps'], resources: ['deployments'], verbs: ['list'] } },
          },
        ],
      },
      { id: 'request-forbidden', health: 'none', object: 'ServiceAccount audit', field: 'ClusterRole audit: rules.0' },
    ],
  });

  await inPublic('delete clusterrole audit');
  await inPublic('create rolebinding all --clusterrole=admin --serviceaccount=kube-public:audit');
  await expectAnswer(asking('sa/audit -n kube-public'), {
    exitCode: 0,
    causes: [{ id: 'binding-role', health: 'none', object: 'RoleBinding audit', field: 'roleRef.name' }],
  });
});

it('says how to run an image on a real cluster', async () => {
  await kubectl('run', 'java', '--image=tomcat:10');
  await awaitAnswer(asking('pod/java'), {
    exitCode: 1,
    causes: [
      {
        id: 'image-language',
        health: 'error',
        object: 'Pod java',
        field: 'spec.containers.0.image',
        fixes: [
          { kind: 'realCluster', object: 'Pod java', image: 'tomcat:10' },
          { change: 'Pod java', set: { 'spec.containers.0.image': 'lab.drydock.dev/placeholder/tomcat:10' } },
        ],
      },
    ],
  });
});

it('follows a dependency in another cluster as far as it may look', async () => {
  const ask = () => why(`svc/outer --kubeconfig ${other} --context work`);
  const image = '--image=quay.io/metallb/controller:v0.15.3';
  await kubectl('create', 'deployment', 'balancer', image, '-n', 'kube-public', '--', '/none');
  await kubectl('create', 'service', 'loadbalancer', 'outer', '--tcp=18087');
  await vi.waitFor(async () => expect(await why('svc/outer')).toMatch('This follows'), {
    timeout: 30_000,
    interval: 2_000,
  });
  expect(await ask()).toMatch(/^(?!.*kube-public).*Problems found/s);

  await kubectl('create', 'clusterrole', 'pods', '--verb=list', '--resource=pods');
  await kubectl('create', 'clusterrolebinding', 'pods', '--clusterrole=pods', '--serviceaccount=default:default');
  expect(await ask()).toMatch(/^Error: pod\/balancer-… -n kube-public\n.*MetalLB/s);
  await kubectl(
    'create',
    'rolebinding',
    'v',
    '--clusterrole=view',
    '--serviceaccount=default:default',
    '-n',
    'kube-public',
  );
  expect(await ask()).toMatch('(deployment/balancer -n kube-public)');
});

it('names no cause in a namespace where the learner has to find it', async () => {
  const notice = 'drydock why names no cause while your task is to find it yourself. A hint turns it on.';
  const hiding = (namespaces: string) => ({ ...env, DRYDOCK_HIDDEN_NAMESPACES: namespaces });
  await kubectl('run', 'typo', '--image=ngnix', '-n', 'kube-node-lease');
  await vi.waitFor(async () => expect(await why('-A')).toMatch(/Error: pod\/typo/), { timeout: 30_000, interval: 500 });

  for (const line of ['', 'pod/typo', '-A'])
    expect(await why(`${line} -n kube-node-lease`, hiding('*'))).toBe(`error: ${notice}\n[exit 2]`);
  expect(await why('-n kube-node-lease', hiding('kube-node-lease'))).toBe(`error: ${notice}\n[exit 2]`);

  const ofAll = await why('-A', hiding('kube-node-lease'));
  expect(ofAll).not.toMatch('typo');
  expect(ofAll).toMatch('pod/loud');
  expect(ofAll).toMatch(`kube-node-lease: ${notice}`);
  expect(await why('', hiding('kube-node-lease'))).toBe(await why(''));
  expect(await why(`--kubeconfig ${other} --context work`, hiding('*'))).toMatch('pod/loud');
  await kubectl('delete', 'pod', 'typo', '-n', 'kube-node-lease');
});

it('follows no URL while the terminal says that a puzzle hides causes', async () => {
  await expectRefusals(why('shop.localhost --language ko', { ...env, DRYDOCK_HIDDEN_NAMESPACES: '*' }));
});

it('says why the API server is down, whatever it is asked', async () => {
  const session = await connectSession(lab.kubeconfig, 60_000, () => undefined);
  await runOnNode(session, 'node-1', 'mv /etc/kubernetes/manifests/etcd.yaml /root').finally(session.dispose);
  await awaitAnswer(asking('deploy/web'), {
    exitCode: 1,
    causes: [{ id: 'manifest-missing', health: 'error', object: 'Node node-1', fixes: [{ kind: 'restoreNodes' }] }],
  });
  for (const line of ['', 'shop.localhost']) expect(await why(line)).toBe(await why('deploy/web'));
});
