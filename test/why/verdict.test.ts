// @module-tag cpu-bound
import { parse } from 'yaml';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { isProblem, type Reason } from '../../src/why/index.ts';
import { type Clinic, openClinic, say, tell } from './clinic.ts';
import { awaitCause, expectCauses } from './expect-cause.ts';
import { entrances, exposed, requestThrough } from './mutation/entrances.ts';
import { askWhy, reasonsInNamespace } from './mutation/trial.ts';

let clinic: Clinic;
const serve = "exec nginx -g 'daemon off;'";
const site = (lines: string): string => `echo 'server { ${lines} }' >/etc/nginx/conf.d/default.conf; ${serve}`;
const pod = (name: string, script = serve, more = '', spec = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {${spec} terminationGracePeriodSeconds: 1,
    containers: [{name: main, image: nginx, command: [sh, -c, "${script}"], ${more}}]}}`;
const service = (name: string, targetPort = 80): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 8080, targetPort: ${targetPort}}]}}`;
const fixPort = (name: string): Promise<void> =>
  clinic.patch('Service', name, { spec: { ports: [{ port: 8080, targetPort: 80 }] } });

beforeEach(async () => {
  clinic = await openClinic();
  await clinic.apply(pod('visitor'));
});
afterEach(() => clinic.close());

async function apply(...manifests: readonly string[]): Promise<void> {
  await clinic.apply(manifests.join('\n---\n'));
  await clinic.lab.advance(12_000);
}

async function run(script: string, name = 'visitor'): Promise<void> {
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  await clinic.lab.passUntil(
    Promise.resolve(kubelet?.exec({ namespace: 'default', name }, 'main', ['sh', '-c', script], { tty: false })),
  );
  await clinic.lab.advance(3_000);
}

const lineOf = (reason: Reason): string =>
  `${isProblem(reason) ? 'problem' : reason.cause ? 'effect' : 'note'} ${reason.id} ${reason.object.name}`;

/** What the editor lists after some time. */
async function listed(afterMs = 2_000): Promise<readonly string[]> {
  await clinic.lab.advance(afterMs);
  return clinic.keeper.current.map(lineOf);
}

// The mutation test has the Gateway, whose kinds take long to install.
it.each(entrances.filter((each) => each !== 'Gateway'))(
  'a refusal and a 500 by way of %s stay one problem until they are fixed',
  async (entrance) => {
    const url = 'http://web:8080/';
    const objects = [
      pod('web', site('location / { if (-f /tmp/ok) { return 200; } return 500; }')),
      service('web', 81),
    ].map((text) => parse(text));
    await apply(...exposed({ name: '', urls: [url], objects }, entrance).objects.map((each) => JSON.stringify(each)));
    expect(await listed()).toEqual([]);
    await requestThrough(clinic, url, entrance);
    expect(await listed(130_000)).toEqual(['problem call-refused web']);
    for (const { spec } of (await clinic.client.resource(resourceRefs.FailedCall).list()).items)
      expect(spec.pod?.name).not.toBe('');
    await fixPort('web');
    expect(await listed()).toEqual([]);

    expect(await requestThrough(clinic, url, entrance)).toBe(500);
    expect(await listed(130_000)).toEqual(['problem request-failed web']);
    await run('touch /tmp/ok', 'web');
    expect(await requestThrough(clinic, url, entrance)).toBe(200);
    expect(await listed()).toEqual([]);
  },
);

it('a 500 outlasts its caller and the success of another path, but not its pod, and keeps no query', async () => {
  await apply(pod('web', site('location / { return 200; } location /buy { return 500; }')), service('web'));
  await run('curl web:8080/buy?token=hunter2; curl web:8080');
  await clinic.remove('Pod', 'default', 'visitor');
  await clinic.lab.advance(90_000);
  await awaitCause(clinic, { id: 'request-failed', health: 'warning', object: 'Pod web' });
  expect(JSON.stringify(await clinic.client.resource(resourceRefs.FailedCall).list())).not.toMatch('hunter2');
  await clinic.remove('Pod', 'default', 'web');
  await clinic.lab.advance(5_000);
  await apply(pod('web'));
  expect(await listed()).toEqual([]);
});

it('a server that does not answer in time is a problem', async () => {
  await apply(pod('web', 'sleep 999 | nc -l -p 80; sleep 999').replace('nginx', 'busybox'), service('web'));
  await run('curl -m 2 web:8080');
  expect(await listed()).toEqual(['problem request-failed web']);
});

it('a long poll that its client has left is a note for a minute, also behind a proxy', async () => {
  await apply(pod('web', 'sleep 999 | nc -l -p 80; sleep 999').replace('nginx', 'busybox'), service('web'));
  await apply(pod('front', site('location / { proxy_pass http://web:8080; }')), service('front'));
  await run('curl -m 2 front:8080/poll');
  expect(tell(await clinic.reason('request-left'))).toMatch('A client has stopped waiting for a response of this app.');
  expect(clinic.keeper.current.filter(isProblem)).toEqual([]);
  expect(await listed(70_000)).toEqual([]);
});

it('a 500 ends with a success of the same route for another id', async () => {
  await apply(pod('web', site('location / { return 200; } location /orders/0 { return 500; }')), service('web'));
  await run('curl web:8080/orders/0');
  expect(await listed()).toEqual(['problem request-failed web']);
  await run('curl web:8080/orders/7');
  expect(await listed()).toEqual([]);
});

it('one fault behind two tiers is one problem, and its fix ends it without a new request', async () => {
  const proxy = (name: string, to: string): string => pod(name, site(`location / { proxy_pass http://${to}:8080; }`));
  await apply(
    service('front'),
    service('api'),
    service('store', 81),
    proxy('front', 'api'),
    proxy('api', 'store'),
    pod('store'),
  );
  await run('curl front:8080');
  expect(await listed(90_000)).toEqual(['problem call-refused store']);
  await fixPort('store');
  expect(await listed()).toEqual([]);
});

it('an unknown name is remembered as long as the 502 that it has caused', async () => {
  await apply(
    service('front'),
    pod(
      'front',
      site('resolver 10.96.0.10; set $to api.default.svc.cluster.local; location / { proxy_pass http://$to:8080; }'),
    ),
  );
  await run('curl front:8080');
  expect(await listed(200_000)).toEqual(['problem name-unknown front']);
  await apply(service('api'), pod('api'));
  expect(await listed()).toEqual([]);
});

it('the cause comes before the crash of its client, and before that client’s Service', async () => {
  await apply(pod('web'), service('web', 81));
  await apply(pod('app', 'curl -sS web:8080'), service('app'));
  const expected = ['problem call-refused web', 'effect crash app', 'effect service-not-ready app'];
  expect(await listed(40_000)).toEqual(expected);
  expect((await reasonsInNamespace(clinic)).map(lineOf)).toEqual(expected);
});

it('a request for pods that a quota refuses adds no second problem', async () => {
  await apply(
    '{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "1"}}}',
    service('web'),
  );
  await apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}}}`);
  await requestThrough(clinic, 'http://web:8080', 'node');
  expect(await listed()).toEqual(['problem refused-quota web']);
});

it('a policy does not excuse a wrong targetPort', async () => {
  const policy =
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]}}';
  await apply(pod('web'), service('web', 81), policy);
  await run('curl -m 1 web:8080');
  expect(await listed()).toEqual(['problem policy-drops guard']);
});

it('two pods that fail because of each other are still a problem', async () => {
  await apply(service('a'), service('b'), pod('a', 'curl -sS b:8080'), pod('b', 'curl -sS a:8080'));
  expect((await listed(60_000)).filter((line) => line.startsWith('problem'))).not.toEqual([]);
});

it('a pod that listens late is a problem until then, and one on 127.0.0.1 has two faults', async () => {
  await apply(
    pod('late', `sleep 30; ${serve}`),
    pod('local', site('listen 127.0.0.1:3000;')),
    service('late'),
    service('local'),
  );
  for (const name of ['late', 'local']) await requestThrough(clinic, `http://${name}:8080`, 'node');
  await clinic.reason('port-closed');
  expectCauses(clinic.keeper.current, [
    { id: 'port-closed', health: 'warning', object: 'Pod late', field: 'spec.containers' },
    { id: 'port-closed', health: 'warning', object: 'Pod local', field: 'spec.containers' },
  ]);
  expect(await listed(30_000)).toEqual(['problem port-closed local']);
});

it('a missing home page is a problem if the log says why', async () => {
  await apply(
    service('web'),
    pod(
      'web',
      serve,
      'volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]',
      'volumes: [{name: pages, emptyDir: {}}],',
    ),
  );
  await run('curl web:8080');
  expect((await reasonsInNamespace(clinic)).filter(isProblem).map(({ object }) => object.name)).toEqual(['web']);
});

it('a home page that the image lacks is a problem until it is served, and a 403 on purpose is none', async () => {
  await apply(service('web'), pod('web', site('root /srv;')), pod('shut', site('return 403;')));
  await run('curl localhost', 'shut');
  await run('curl localhost', 'web');
  await run('curl web:8080');
  expect(await listed()).toEqual(['problem home-page web']);
  await awaitCause(clinic, { id: 'home-page', health: 'warning', object: 'Pod web', field: 'spec.containers' });
  await run('echo hi >/srv/index.html; curl localhost', 'web');
  expect(await listed()).toEqual([]);
});

it('a subPath of a claim explains a missing home page, also to a request from the pod itself', async () => {
  await apply(
    '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: pages}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}',
    pod(
      'web',
      serve,
      'volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html, subPath: dist}]',
      'volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}],',
    ),
  );
  await run('curl localhost', 'web');
  expect(await listed(10_000)).toEqual(['problem mount-elsewhere web']);
  expect(tell(await clinic.reason('mount-elsewhere'))).toMatch('With subPath: dist,');
});

it.each([
  ['/theme.css', 'warning'],
  ['/docs/intro', 'warning'],
  ['/dcos', 'none'],
])('one 404 for %s has the health %s in the namespace, and is a warning for its URL', async (path, health) => {
  await apply(
    pod('web'),
    service('web'),
    `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: front}, spec: {rules: [{host: app.localhost,
    http: {paths: [{path: /docs, pathType: Exact, backend: {service: {name: web, port: {number: 8080}}}}]}}]}}`,
  );
  const reasons = await askWhy(clinic, { name: '', objects: [], urls: [`http://app.localhost${path}`] });
  expect(reasons.map((reason) => reason.health)).toEqual([health, 'warning']);
});

it('a Role that lacks one of the verbs for reading is a problem, and one that forbids writing is none', async () => {
  const head = 'apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: look}';
  await apply(
    `{${head}, kind: Role, rules: [{apiGroups: [''], resources: [services], verbs: [get]}]}`,
    `{${head}, kind: RoleBinding, roleRef: {kind: Role, name: look}, subjects: [{kind: ServiceAccount, name: default}]}`,
  );
  const user = {
    name: 'system:serviceaccount:default:default',
    groups: [],
    extra: { 'authentication.kubernetes.io/pod-name': ['visitor'] },
  };
  const services = createClient(clinic.lab.cluster.apiServer.transportFor(user)).resource(resourceRefs.Service);
  await clinic.lab.passUntil(services.delete({ namespace: 'default', name: 'web' }).catch(String));
  expect(await listed()).toEqual(['note request-forbidden visitor']);
  await clinic.lab.passUntil(services.list({ namespace: 'default' }).catch(String));
  expect((await reasonsInNamespace(clinic)).filter(isProblem).map(tell).join()).toMatch('“list services”');
});

it('a program that opens no port gets the error in its log, or its tiny CPU limit', async () => {
  const probe = 'readinessProbe: {tcpSocket: {port: 80}}';
  const stuck = 'echo KeyError: colour; echo reloading; sleep 999';
  await apply(
    pod('plain', stuck),
    service('plain'),
    pod('probed', stuck, probe),
    pod('roomy', 'sleep 999', `${probe}, resources: {limits: {cpu: 200m}}`),
    pod('starved', 'sleep 999', `${probe}, resources: {limits: {cpu: 5m}}`),
  );
  await requestThrough(clinic, 'http://plain:8080', 'node');
  await clinic.lab.advance(30_000);
  const { current } = clinic.keeper;
  expect(current.map(({ next, proof }) => next?.values ?? proof?.parts[0]?.text)).toEqual([
    'KeyError: colour',
    'KeyError: colour',
    'dial tcp 10.244.0.5:80: connect: connection refused',
    ['5m', 'resources.limits.cpu'],
  ]);
  const lines = current.map(({ object, next, proof }) => `${object.name}: ${next ? say(next) : proof?.parts[0]?.text}`);
  expectCauses(
    current,
    [
      { id: 'port-closed', health: 'warning', object: 'Pod plain', field: 'spec.containers' },
      {
        id: 'not-ready',
        health: 'warning',
        object: 'Pod probed',
        field: 'spec.containers.0.readinessProbe.tcpSocket.port',
      },
      {
        id: 'not-ready',
        health: 'warning',
        object: 'Pod roomy',
        field: 'spec.containers.0.readinessProbe.tcpSocket.port',
      },
      {
        id: 'not-ready',
        health: 'warning',
        object: 'Pod starved',
        field: 'spec.containers.0.readinessProbe.tcpSocket.port',
      },
    ],
    lines.join('\n'),
  );
});

it('a shell without -c takes a program for a script', async () => {
  await apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: ask}, spec: {containers: [{name: main, image: busybox, args: [sh, nslookup, web]}]}}',
  );
  await awaitCause(clinic, {
    id: 'shell-file-name',
    health: 'error',
    object: 'Pod ask',
    field: 'spec.containers.0.args',
  });
});

it('typos, icons, logins, probes, a slow start, a finished client and a policy at work are no problems', async () => {
  const problems: string[] = [];
  clinic.keeper.onDidChange(() => problems.push(...clinic.keeper.current.filter(isProblem).map(lineOf)));
  await apply(
    ...['web', 'db', 'vault'].map((name) => service(name)),
    pod(
      'web',
      site('location / { return 404; } location /admin { return 401; } location /health { return 500; }'),
      'livenessProbe: {httpGet: {path: /health, port: 80}, failureThreshold: 99}',
    ),
    pod('db', `sleep 20; ${serve}`),
    pod('vault'),
    pod('app', 'while true; do curl db:8080; curl example.com; curl -m 1 vault:8080; sleep 1; done'),
    pod('once', 'curl wbe; true', '', 'restartPolicy: Never,'),
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: {podSelector: {matchLabels: {app: vault}}}}',
  );
  await run('curl wbe:8080; curl web:8080; curl web:8080/favicon.ico; curl web:8080/admin; curl -m 1 web:81');
  await clinic.lab.advance(40_000);
  expect(problems).toEqual([]);
  await run('curl wbe:8080');
  expect(new Set(problems)).toEqual(new Set(['problem name-unknown visitor']));
});

it('a new pod that calls localhost instead of a Service is a problem at once', async () => {
  await apply(pod('web'), service('web'), pod('app', 'while true; do curl localhost:8080; sleep 2; done'));
  expect(await listed()).toEqual(['problem calls-localhost app']);
});
