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

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });
const home = temporaryFolder();
const program = await buildProgram();
const lab = await spawnLab(program, home);

const env = { HOME: home, KUBECONFIG: lab.kubeconfig, LANG: 'C' };
const kubectl = async (...args: string[]) => (await runHere(['kubectl', ...args], { cwd: home, env })).output;
/** Method and path of each request. */
const requests: string[] = [];
const real = createNodeMachine();

async function why(line: string, environment: Machine['environment'] = env): Promise<string> {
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
  const exitCode = await runWhy(machine, line.split(' ').filter(Boolean));
  return `${text}[exit ${exitCode}]`.replaceAll(home, '~').replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}\b/g, '-…');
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
  expect(await why('')).toMatchInlineSnapshot(`
    "Error: pod/loud
      The program exits as soon as it starts.
      Its exit code was 1.
      Last line of the log: Error:  ]0;title   2J boom
      The editor offers: Open log

    Error: pod/web-… +1 (deployment/web)
      There is no image called “ngnix”.
      Did you mean nginx?
      It is set to: image: ngnix
      The editor offers: Change to nginx | Open manifest

    Problems found in the namespace default: 2
    [exit 1]"
  `);
  expect(await why('-n kube-public')).toMatchInlineSnapshot(`
    "Checked the status and settings of: Node (3)
    Also checked the failed lookups, connections and requests that the lab has recorded.
    If something still does not work, try a request: drydock why URL

    If a command has failed, no cause was found for it.
    To ask somebody for help, print a report: drydock why --report -n kube-public
    Other namespaces have problems: default. To see them: drydock why -n default
    Problems found in the namespace kube-public: 0
    [exit 0]"
  `);
});

it('tells advice about an object, which is no problem', async () => {
  await kubectl('create', 'deployment', 'idle', '--image=nginx', '--replicas=0', '-n', 'kube-node-lease');
  await kubectl('expose', 'deployment', 'idle', '--port=80', '-n', 'kube-node-lease');
  const ask = () => why('deploy/idle -n kube-node-lease');
  await vi.waitFor(async () => expect(await ask()).toMatch('Note'), { timeout: 30_000, interval: 2_000 });
  expect(await ask()).toBe(`Note: service/idle
  No pod answers here, because the Deployment idle is scaled to 0.
  If you want this, nothing is wrong.
  It is set to: replicas: 0
  The editor offers: Change to 1 | Open manifest

Problems found for deployment/idle: 0
[exit 0]`);
});

it('is started by the launcher, and speaks Korean', async () => {
  const variables = { HOME: home, DRYDOCK_LAB: home, DRYDOCK_KUBECONFIG: lab.kubeconfig, LANG: 'ko_KR.UTF-8' };
  const { stdout } = await promisify(execFile)(process.execPath, [program.cliPath, 'why', '-n', 'kube-public'], {
    env: variables,
  });
  expect(stdout).toMatchInlineSnapshot(`
    "상태와 설정을 확인한 대상: Node (3)
    실패로 기록된 DNS 조회, 연결, 요청도 확인했습니다.
    그래도 동작하지 않으면 요청을 보내 보세요: drydock why URL

    실패한 명령이 있다면 그 원인은 찾지 못했습니다.
    다른 사람에게 도움을 요청하려면 보고서를 출력하세요: drydock why --report -n kube-public
    다른 네임스페이스에 문제가 있습니다: default. 확인하려면: drydock why -n default
    네임스페이스 kube-public에서 찾은 문제: 0개
    "
  `);
});

it('only reads another cluster, and says what it may not list', async () => {
  requests.length = 0;
  expect(await why(`deployment web --kubeconfig ${other} --context work`)).toMatchInlineSnapshot(`
    "Error: pod/web-… +1 (deployment/web)
      There is no image called “ngnix”.
      The node says: failed to pull and unpack image "docker.io/library/ngnix:latest": failed to resolve reference "docker.io/library/ngnix:latest": docker.io/library/ngnix:latest: not found; did you mean nginx? This lab's registry has among others: alpine, busybox, curlimages/curl, httpd, luksa/kubia, nginx, node, postgres, python, redis, ubuntu
      The editor offers: Open manifest

    You may not list these, so reasons may be missing: clusterroles.rbac.authorization.k8s.io, configmaps, cronjobs.batch, daemonsets.apps, endpointslices.discovery.k8s.io, events, horizontalpodautoscalers.autoscaling, ingresses.networking.k8s.io, jobs.batch, namespaces, networkpolicies.networking.k8s.io, nodes, persistentvolumeclaims, persistentvolumes, poddisruptionbudgets.policy, replicationcontrollers, roles.rbac.authorization.k8s.io, statefulsets.apps
    Problems found for deployment/web: 1
    [exit 1]"
  `);
  expect(requests.filter((request) => !request.startsWith('GET ') || request.includes('watch'))).toEqual([]);
  expect(requests.length).toBeGreaterThan(10);
});

it('does not call a namespace healthy whose pods it may not list', async () => {
  expect(await why(`-n kube-public --kubeconfig ${other} --context work`)).toMatch(/You may not list.*\[exit 2\]$/s);
});

it('says what is wrong with its arguments, and dials nothing without a server', async () => {
  const lines = ['web', 'deploy/nope', 'secret/x', 'pod/loud -A', '-n nope', '--language fr', '--what'];
  expect((await Promise.all(lines.map((line) => why(line)))).join('\n')).toMatchInlineSnapshot(`
    "error: name one object as KIND/NAME, such as deploy/web, not "web"
    [exit 2]
    Error from server (NotFound): deployments.apps "nope" not found
    [exit 2]
    error: no reasons are known for the kind Secret, only for: ClusterRole, ClusterRoleBinding, ConfigMap, CronJob, DaemonSet, Deployment, DockerContainer, HorizontalPodAutoscaler, Ingress, Job, Namespace, NetworkPolicy, Node, PersistentVolume, PersistentVolumeClaim, Pod, PodDisruptionBudget, ReplicaSet, ReplicationController, Role, RoleBinding, Service, ServiceAccount, StatefulSet, Application, Gateway, HTTPRoute, PodMonitor, PrometheusRule, ServiceMonitor
    [exit 2]
    error: an object is in one namespace: use -n, not -A
    [exit 2]
    error: there is no namespace "nope"
    [exit 2]
    error: --language takes en or ko, not "fr"
    [exit 2]
    error: unknown flag: --what
    [exit 2]"
  `);
  requests.length = 0;
  const nowhere = [
    why('', { KUBECONFIG: path.join(home, 'none') }),
    why(`--kubeconfig ${other}`),
    why('--kubeconfig none'),
  ];
  expect((await Promise.all(nowhere)).join('\n')).toMatchInlineSnapshot(`
    "error: No lab was found: ~/none does not exist.
    Start it with "Drydock: Start Cluster" in the editor. Without the editor, run: drydock up
    If it runs in another folder, set DRYDOCK_LAB and DRYDOCK_KUBECONFIG as "drydock up" has printed them.
    [exit 2]
    error: ~/other names no server for this context. Choose another with --context
    [exit 2]
    error: stat none: no such file or directory
    [exit 2]"
  `);
  expect(requests).toEqual([]);
});

it('tries a URL only in the lab, and says what another cluster hides', async () => {
  const elsewhere = `--kubeconfig ${other} --context work`;
  const lines = ['localhost:1', 'web --from pod/loud', '--from deploy/web', 'ftp://web', `localhost ${elsewhere}`];
  expect((await Promise.all(lines.map((line) => why(line)))).join('\n')).toMatchInlineSnapshot(`
    "  your computer
    ✗ port  1
      The lab knows no load balancer, node port, container or port-forward at this port.

    The request was not sent, because other programs on your computer are not tried.
    [exit 2]
    error: pod/loud has no running pod to send from. --from takes a pod or a workload
    [exit 2]
    error: give one URL, such as: drydock why http://api --from deploy/web
    [exit 2]
    error: give a URL such as http://web:8080/path or tcp://db:5432, without a user or a password. tcp needs a port from 1 to 65535, and IPv6 is not supported
    [exit 2]
    error: a URL can be tried only in the lab, not in another cluster
    [exit 2]"
  `);
  expect((await why(`svc/kubernetes ${elsewhere}`)).split('\n\n')[0]).toMatchInlineSnapshot(`
    "Checked the status and settings of: service/kubernetes
    Only the lab records failed lookups, connections and requests. In this cluster they could not be seen."
  `);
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
  expect(await why('sa/audit -n kube-public')).toMatchInlineSnapshot(`
    "Note: serviceaccount/audit
      The API server has refused the request “list deployments” of the ServiceAccount audit.
      The ClusterRole audit has “” in apiGroups, but the request needs “apps”.
      Run: kubectl auth can-i list deployments.apps -n kube-public --as system:serviceaccount:kube-public:audit
      The editor offers: Add a rule for “list deployments” | Open manifest

    Note: clusterrole/audit
      This rule grants nothing for deployments, which are in the API group apps.
      Its apiGroups has only "".
      The editor offers: Add the API group apps | Open manifest

    Problems found for serviceaccount/audit: 0
    [exit 0]"
  `);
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
  expect((await why(`-n kube-public --kubeconfig ${own}`)).match(/request “.*”|No rule .*/g)).toMatchInlineSnapshot(`
    [
      "request “list deployments”",
      "request “delete secrets”",
      "No rule allows it. The nearest one is in the ClusterRole audit: apiGroups: [""], resources: [pods, deployments], verbs: [list]",
    ]
  `);

  await inPublic('delete clusterrole audit');
  await inPublic('create rolebinding all --clusterrole=admin --serviceaccount=kube-public:audit');
  expect(await why('sa/audit -n kube-public')).toMatchInlineSnapshot(`
    "Note: rolebinding/audit
      This binding grants nothing.
      The roleRef of the RoleBinding audit names the ClusterRole audit, which does not exist.
      The editor offers: Open manifest

    Problems found for serviceaccount/audit: 0
    [exit 0]"
  `);
});

it('says how to run an image on a real cluster', async () => {
  await kubectl('run', 'java', '--image=tomcat:10');
  await vi.waitFor(async () => expect(await why('pod/java')).toMatch('Error'), { timeout: 30_000, interval: 500 });
  expect(await why('pod/java')).toMatchInlineSnapshot(`
    "Error: pod/java
      This lab cannot run Java programs.
      Choose a real cluster for them, or go on here with a placeholder.
      It is set to: image: tomcat:10
      The editor offers: Run a placeholder | Open manifest

    To run such an image, start a real cluster on this computer: Docker Desktop, kind, minikube, k3d, Rancher Desktop.
    Then click “Run on a real cluster” in VS Code on the desktop, or use your own kubectl in an ordinary terminal:
      kubectl config get-contexts
      kubectl --context NAME apply -f FILE

    Problems found for pod/java: 1
    [exit 1]"
  `);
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
  expect(await why('shop.localhost --language ko', { ...env, DRYDOCK_HIDDEN_NAMESPACES: '*' })).toMatchInlineSnapshot(`
    "error: 원인을 직접 찾아야 하는 동안에는 경로를 보여 주지 않습니다.
    [exit 2]"
  `);
});

it('says why the API server is down, whatever it is asked', async () => {
  const session = await connectSession(lab.kubeconfig, 60_000, () => undefined);
  await runOnNode(session, 'node-1', 'mv /etc/kubernetes/manifests/etcd.yaml /root').finally(session.dispose);
  await vi.waitFor(async () => expect(await why('')).toMatch('nothing else'), { timeout: 30_000, interval: 500 });
  expect(await why('shop.localhost')).toBe(await why('deploy/web'));
  expect(await why('deploy/web')).toMatchInlineSnapshot(`
    "Error: node/node-1
      etcd does not run, because its manifest is missing.
      The kubelet starts it as soon as /etc/kubernetes/manifests/etcd.yaml is back.
      Type “ssh node-1”, and then: find /etc /root /tmp -name '*etcd*'
      The editor offers: Shell on node-1 | Restore the Nodes’ Configuration

    The API server is down, so nothing else was checked. To restore the nodes’ configuration: drydock repair-nodes
    [exit 1]"
  `);
});
