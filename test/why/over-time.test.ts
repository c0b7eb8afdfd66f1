// @module-tag cpu-bound
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { changeFields, stringifyObject } from '../../src/editor/language/index.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { isProblem, type Reason, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';
import { press } from './press-fix.ts';

async function open(nodes: number, ...documents: readonly string[]): Promise<Clinic> {
  const clinic = await openClinic(nodes);
  onTestFinished(() => clinic.close());
  await clinic.apply(documents.join('\n---\n'));
  await clinic.lab.advance(8_000);
  return clinic;
}

const deployment = (name: string, container: string, spec = '', replicas = 1): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: ${replicas}, selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, ${container}}], ${spec}}}}}`;
const shell = (line: string): string => `image: busybox, command: [sh, -c, '${line}']`;
const idle = shell('sleep 9999');
const nameOf = ({ object, writtenAs = object }: Reason): string => writtenAs.name;
const named = (name: string) => ({ namespace: 'default', name });

async function fixAll(clinic: Clinic, waitMs: number): Promise<readonly string[]> {
  for (const { fixes } of clinic.keeper.current) await press(clinic, fixes[0]);
  await clinic.lab.advance(waitMs);
  return clinic.keeper.current.map(nameOf);
}

it('a pod is older than a key only if it still has the old value', async () => {
  const site = (text: string) => `server { listen 80; return 200 ${text}; }`;
  const volumes = 'volumes: [{name: v, configMap: {name: settings}}, {name: out, emptyDir: {}}]';
  const at = (path: string, more = '') => `volumeMounts: [{name: v, mountPath: ${path}, ${more}}]`;
  const from = (key: string) => `env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: ${key}}}}]`;
  const secret = 'envFrom: [{secretRef: {name: login}}]';
  const clinic = await open(
    1,
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {same: a, index.html: old, a.conf: "${site('old')}", redis: "port 1"}}`,
    '{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {TOKEN: first}}',
    deployment('env', `${idle}, ${from('index.html')}`, '', 2),
    deployment('secret', `${idle}, ${secret}`),
    deployment('sub-path', `${idle}, ${at('/a.html', 'subPath: index.html')}`, volumes),
    deployment('nginx', `image: nginx, ${at('/etc/nginx/conf.d/')}`, volumes),
    deployment('redis', `image: redis, args: [redis-server, /c/redis], ${at('/c')}`, volumes),
    deployment(
      'init',
      idle,
      `volumes: [{name: out, emptyDir: {}}], initContainers: [{name: i, ${shell('echo $A >/o/a')}, ${from('index.html')}, volumeMounts: [{name: out, mountPath: /o}]}]`,
    ),
    deployment('other-key', `${idle}, ${from('same')}, ${at('/a', 'subPath: same')}`, volumes),
    deployment('overridden', `${idle}, ${secret}, env: [{name: TOKEN, value: own}]`),
    deployment('pages', `image: nginx, ${at('/usr/share/nginx/html')}, startupProbe: {httpGet: {port: 80}}`, volumes),
    deployment('loop', `${shell('while cat /c/index.html; do sleep 99; done')}, ${at('/c')}`, volumes),
    deployment(
      'reloads',
      `image: nginx, command: [sh, -c, 'nginx; sleep 10; nginx -s reload; sleep 999'], ${at('/etc/nginx/conf.d')}`,
      volumes,
    ),
  );
  await clinic.patch('ConfigMap', 'settings', {
    data: { 'index.html': 'new', 'a.conf': site('new'), redis: 'port 2' },
  });
  await clinic.patch('Secret', 'login', { stringData: { TOKEN: 'second' } });
  await clinic.lab.advance(8_000);
  await awaitCause(
    clinic,
    {
      id: 'stale-config',
      health: 'none',
      object: 'Pod env-…',
      field: 'Deployment env: spec.template.spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
      fixes: [{ change: 'Deployment env', set: {}, restart: 'Deployment env' }],
    },
    500,
  );
  expect(clinic.keeper.current.map((reason) => `${nameOf(reason)}: ${reason.proof?.parts[0]?.text}`)).toEqual([
    'env: index.html → A',
    'init: index.html → A',
    'nginx: a.conf → /etc/nginx/conf.d/a.conf',
    'redis: redis → /c/redis',
    'secret: TOKEN',
    'sub-path: index.html → /a.html',
  ]);
  expect(await fixAll(clinic, 8_000)).toEqual([]);
});

it('a probe that keeps killing is a problem between restarts, but one cured hang is not', async () => {
  const clinic = await open(
    1,
    deployment('path', 'image: nginx, livenessProbe: {httpGet: {port: 80, path: /no}, initialDelaySeconds: 5}'),
    deployment(
      'once',
      `${shell('test -e /o/ran && touch /ok; touch /o/ran; sleep 999')}, livenessProbe: {exec: {command: [cat, /ok]}, initialDelaySeconds: 5}, volumeMounts: [{name: o, mountPath: /o}]`,
      'volumes: [{name: o, emptyDir: {}}]',
    ),
  );
  await clinic.lab.advance(45_000);
  for (let look = 0; look < 20; look++) {
    await clinic.lab.advance(5_000);
    expect(clinic.keeper.current.filter(isProblem).map((reason) => `${nameOf(reason)} ${reason.id}`)).toEqual([
      'path probe-restart',
    ]);
  }
});

it('a probe that kills late in each run is still named when its events no longer get through', async () => {
  const probe = 'livenessProbe: {exec: {command: [cat, /ok]}, periodSeconds: 1}';
  const hangs = shell('touch /ok; sleep 9; rm /ok; sleep 999');
  const clinic = await open(1, deployment('late', `${hangs}, ${probe}`, 'terminationGracePeriodSeconds: 1'));
  await clinic.lab.advance(200_000);
  expect(clinic.keeper.current.filter(isProblem).map(({ id }) => id)).toEqual(['probe-restart']);
});

it.each([{ taints: [{ key: 'gpu', effect: 'NoSchedule' }] }, { unschedulable: true }])(
  'a node with %j is not blamed if the pod does not select it',
  async (spec) => {
    const clinic = await open(2, deployment('other', idle));
    await clinic.patch('Node', 'node-2', { spec });
    await clinic.apply(deployment('picky', idle, 'nodeSelector: {disk: ssd}'));
    await clinic.lab.advance(15_000);
    expect(clinic.keeper.current.filter(isProblem).map(({ id }) => id)).toEqual(['pending-selector']);
  },
);

it('a rollout whose old pods are in the way gets a fix that ends it', async () => {
  const apart = (name: string) =>
    `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: ${name}}}, topologyKey: kubernetes.io/hostname}]}}`;
  const clinic = await open(
    2,
    deployment('apart', idle, apart('apart'), 2),
    deployment('port', `${idle}, ports: [{containerPort: 81, hostPort: 8181}]`, '', 2),
    deployment('too-big', idle),
    deployment('too-many', idle, apart('too-many'), 3),
  );
  for (const name of ['apart', 'port'])
    await clinic.patch('Deployment', name, { spec: { template: { metadata: { labels: { v: '2' } } } } });
  const containers = [{ name: 'main', image: 'nginx', resources: { requests: { cpu: '999' } } }];
  await clinic.patch('Deployment', 'too-big', { spec: { template: { spec: { containers } } } });
  await clinic.lab.advance(3_000);
  await awaitCause(
    clinic,
    {
      id: 'rollout-no-room',
      health: 'warning',
      object: 'Pod apart-…',
      field: 'Deployment apart: spec.strategy.rollingUpdate.maxUnavailable',
      fixes: [{ change: 'Deployment apart', set: { 'spec.strategy.rollingUpdate.maxUnavailable': 1 } }],
    },
    500,
  );
  expect(clinic.keeper.current.map(({ id }) => id)).toEqual([
    'rollout-no-room',
    'rollout-no-room',
    'pending-cpu',
    'pending-anti-affinity',
  ]);
  expect(await fixAll(clinic, 40_000)).toEqual([]);
});

it('a Job that waits for a server has a problem, and one with a slower worker has none', async () => {
  const job = (name: string, second: string) =>
    `{apiVersion: batch/v1, kind: Job, metadata: {name: ${name}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: work, ${shell('true')}}, {name: second, ${second}}]}}}}`;
  const clinic = await open(1, job('server', 'image: redis'), job('worker', shell('sleep 15')));
  const { fixes } = await awaitCause(
    clinic,
    {
      id: 'job-sidecar',
      health: 'none',
      object: 'Pod server-2btg6',
      field: 'Job server: spec.template.spec.containers',
      fixes: [
        {
          change: 'Job server',
          set: {
            'spec.template.spec.containers': [
              { name: 'work', image: 'busybox', command: ['sh', '-c', 'true'], imagePullPolicy: 'Always' },
            ],
            'spec.template.spec.initContainers.[]': {
              name: 'second',
              image: 'redis',
              imagePullPolicy: 'Always',
              restartPolicy: 'Always',
            },
          },
        },
      ],
    },
    500,
  );
  expect(clinic.keeper.current.map(({ health, fixes }) => `${health} ${fixes[0]?.kind}`)).toEqual([
    'none change',
    'none open',
  ]);
  await clinic.lab.advance(30_000);
  expect(clinic.keeper.current.map(({ health }) => health)).toEqual(['warning']);
  const changes = fixes[0]?.kind === 'change' ? fixes[0].changes : [];
  const written = parse(job('server', 'image: redis'));
  expect(parse(changeFields(stringifyObject(written), changes))).toEqual(withChanges(written, changes));
  expect(await fixAll(clinic, 15_000)).toEqual([]);
  const { status } = await clinic.lab.passUntil(clinic.client.resource(resourceRefs.Job).get(named('server')));
  expect(status?.succeeded).toBe(1);
});
