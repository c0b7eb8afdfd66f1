// @module-tag cpu-bound
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Pod, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { manifestContainers } from '../../src/why/container/of-manifest.ts';
import type { ContainerView } from '../../src/why/container/container-view.ts';
import { skippedInitScripts } from '../../src/why/access/unused-mounts.ts';
import { misnamedVariable } from '../../src/why/access/variables.ts';
import { type Reason, withChanges } from '../../src/why/index.ts';
import { AccessLog } from '../../src/nodes/kubelet/pod/access-log.ts';
import { parse } from 'yaml';
import { type Clinic, openClinic, say, tell } from './clinic.ts';
import { factsOf } from './expect-cause.ts';

const run = (script: string, more = '', name = 'app'): string =>
  `{name: ${name}, image: busybox, command: [sh, -c, '${script}; ${name === 'init' ? ':' : 'sleep 999'}'], ${more}}`;
const at = (path: string, volume = 'v'): string => `volumeMounts: [{name: ${volume}, mountPath: ${path}}]`;
const env = (name: string): string => `env: [{name: ${name}, value: hunter2}]`;
const server = (image: string, more: string): string => `{name: app, image: ${image}, ${more}}`;
const nginx = (path: string): string =>
  server('nginx', `${at(path)}, startupProbe: {httpGet: {port: 80}, periodSeconds: 2, failureThreshold: 99}`);
const files = (name: string, more = ''): string => `volumes: [{name: v, configMap: {name: ${name}, ${more}}}]`;
const scratch = 'volumes: [{name: v, emptyDir: {}}, {name: w, emptyDir: {}}]';
const claim = 'volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]';
const prepared = (path: string): string =>
  `${scratch}, initContainers: [${run(`echo hi >${path}`, at('/work'), 'init')}]`;
const needs = (name: string): string => `[ "$${name}" ] || echo ${name} is missing`;
const manyFiles = 'for n in $(seq 50); do : >/tmp/$n; done';
const html = '/usr/share/nginx/html';

/** By name: a pod's containers, and the rest of its spec. */
type Pods = Readonly<Record<string, readonly [containers: string, rest?: string]>>;

const broken: Pods = {
  'other-folder': [run('cat /config/app.yaml', at('/settings')), files('app')],
  'silent-default': [run('test -f /config/app.yaml', at('/settings')), files('app')],
  'silent-other-key': [run('test -f /config/settings.ini', at('/config')), files('app')],
  'silent-variable': [`${run('echo $MODE')}, ${run(':', env('MODE'), 'side')}`],
  'other-name': [run('cat /config/app.yml', at('/config')), files('app')],
  'other-key': [run('cat /config/token', at('/config')), files('app')],
  'other-folder-and-name': [run('cat /config/token', at('/settings')), files('app')],
  'optional-volume': [run('cat /config/token', at('/config')), files('gone', 'optional: true')],
  'mount-on-sidecar': [`${run('cat /config/app.yaml')}, ${run(':', at('/config'), 'side')}`, files('app')],
  'default-page': [nginx('/var/www'), files('page')],
  'default-site': [server('nginx', at('/opt/conf.d')), files('site')],
  'default-redis': [server('redis', at('/etc/redis')), files('redis')],
  'empty-host-path': [nginx(html), 'volumes: [{name: v, hostPath: {path: /mnt/site}}]'],
  'hidden-program': [server('redis', at('/usr/local/bin')), files('app')],
  'init-beside-volume': [nginx(html), prepared('/tmp/index.html')],
  'reader-beside-volume': [nginx('/var/www'), prepared('/work/index.html')],
  'two-volumes': [
    `${run('cat /logs/a.log', at('/logs'))}, ${run('date >/logs/a.log', at('/logs', 'w'), 'side')}`,
    scratch,
  ],
  'other-file-written': [run('cat /in/b', at('/in')), prepared('/work/a')],
  'writer-in-other-pod': [run('cat /data/count', at('/data')), scratch],
  'variable-on-other-pod': [run(needs('BACKEND_ADDRESS'))],
  'no-writer': [run('cat /in/b', at('/in')), scratch],
  'read-only': [run('touch /config/new', at('/config')), files('app')],
  unreadable: [
    run('cat /config/app.yaml', `${at('/config')}, securityContext: {runAsUser: 7}`),
    files('app', 'defaultMode: 256'),
  ],
  'beside-claim': [run('mkdir /uploads; date >/uploads/a', at('/upload')), claim],
  'redis-beside-claim': [server('redis', at('/var/lib/redis')), claim],
  'unmounted-claim': [run(':'), claim],
  'unmounted-files': [run(':'), files('app')],
  'lower-case': [run('echo $LOG_LEVEL', env('log-level'))],
  abbreviated: [run(needs('DATABASE_HOST'), env('DB_HOST'))],
  'same-role': [run('wget http://127.0.0.1:9$API_URL', env('BACKEND_ADDRESS'))],
  'variable-on-sidecar': [`${run(needs('TOKEN'))}, ${run(':', env('TOKEN'), 'side')}`],
  'not-imported': [run(needs('COLOR'))],
  'env-file': [run(needs('SIZE'), 'envFrom: [{secretRef: {name: vars}}]')],
  'optional-key': [
    run(needs('SIZE'), 'env: [{name: SIZE, valueFrom: {configMapKeyRef: {name: app, key: size, optional: true}}}]'),
  ],
  'redis-password': [server('redis', env('REDIS_PASSWORD'))],
};

const working: Pods = {
  'search-path': [run('test -f /etc/app.yaml || cat /config/app.yaml', at('/config')), files('app')],
  'optional-override': [run('test -f /config/local.ini; sleep 99; cat /config/app.yaml', at('/config')), files('app')],
  'read-later': [run(':', `${at('/config')}, ${env('DB_HOST')}`), files('app')],
  page: [nginx(html), files('page')],
  'page-in-a-folder': [nginx(`${html}/docs`), files('page')],
  site: [nginx('/etc/nginx/conf.d'), files('site')],
  'files-for-a-look': [nginx('/etc/config'), files('app')],
  redis: [server('redis', `${at('/etc/redis')}, args: [/etc/redis/redis.conf]`), files('redis')],
  'redis-on-claim': [
    server('redis', `${at('/data')}, ${env('REDIS_PASSWORD')}, args: [--requirepass, $(REDIS_PASSWORD)]`),
    claim,
  ],
  'prepared-page': [nginx(html), prepared('/work/index.html')],
  'late-writer': [`${run('cat /in/a', at('/in'))}, ${run('sleep 2; date >/out/a', at('/out'), 'side')}`, scratch],
  'first-run': [run('cat /data/count; echo 1 >/data/count', at('/data')), scratch],
  'scratch-file': [run('date >/tmp/a', at('/data')), claim],
  'no-uploads-yet': [run('mkdir -p /app; date >/app/started.txt', at('/app/uploads')), claim],
  'private-namesake': [run('test -f /etc/app/config.json'), prepared('/tmp/config.json')],
  'namesake-in-own-volume': [`${run('test -f /srv/state')}, ${run('date >/own/state', at('/own'), 'side')}`, scratch],
  'busy-first-run': [run(`${manyFiles}; cat /data/sum; echo 1 >/data/sum`, at('/data')), scratch],
  'busy-late-writer': [
    `${run('cat /in/z', at('/in'))}, ${run(`sleep 2; ${manyFiles}; date >/out/z`, at('/out'), 'side')}`,
    scratch,
  ],
  'both-names': [run('echo $DATABASE_HOST $DB_HOST', env('DB_HOST'))],
  'other-setting': [run('echo $DB_PORT $CACHE_HOST $DB_HOST_FILE', env('DB_HOST'))],
  'optional-variable': [run(needs('BANNER'))],
  'unrelated-error': [run('echo $COLOR error: disk is full')],
};

const podOf = (name: string, [containers, rest = '']: Pods[string]): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [${containers}], ${rest}}}`;

let clinic: Clinic;
const reasonsOf = (name: string): readonly Reason[] =>
  clinic.keeper.current.filter(({ object }) => object.name === name);

beforeAll(async () => {
  clinic = await openClinic();
  const data = {
    app: 'app.yaml: a',
    page: 'index.html: hi',
    site: 'site.conf: "server { listen 80; return 200; }"',
    redis: 'redis.conf: maxmemory 8mb',
  };
  for (const [name, keys] of Object.entries(data))
    await clinic.apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {${keys}}}`);
  await clinic.apply(
    '{apiVersion: v1, kind: Secret, metadata: {name: vars}, stringData: {COLOR: hunter2, app.env: SIZE=hunter2}}',
  );
  await clinic.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}`);
  for (const [name, pod] of Object.entries({ ...broken, ...working })) await clinic.apply(podOf(name, pod));
  await clinic.lab.advance(30_000);
});
afterAll(() => clinic.close());

it('pairs what a container has wanted with what it was given', async () => {
  expect(Object.keys(broken).flatMap(reasonsOf).map(factsOf)).toStrictEqual([
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod other-folder',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
      fixes: [
        {
          change: 'Pod other-folder',
          set: {
            'spec.containers.0.volumeMounts.[]': { name: 'v', mountPath: '/config/app.yaml', subPath: 'app.yaml' },
          },
        },
      ],
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod silent-default',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod silent-other-key',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    { id: 'variable-missed', health: 'none', object: 'Pod silent-variable', field: 'spec.containers.1.env.0.name' },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod other-name',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod other-key',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod other-folder-and-name',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod optional-volume',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod mount-on-sidecar',
      field: 'spec.containers.0.volumeMounts.[]',
      fixes: [
        {
          change: 'Pod mount-on-sidecar',
          set: {
            'spec.containers.0.volumeMounts.[]': { name: 'v', mountPath: '/config/app.yaml', subPath: 'app.yaml' },
          },
        },
      ],
    },
    {
      id: 'mount-unread',
      health: 'none',
      object: 'Pod default-page',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-unread',
      health: 'none',
      object: 'Pod default-site',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-unread',
      health: 'none',
      object: 'Pod default-redis',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod empty-host-path',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-hides',
      health: 'error',
      object: 'Pod hidden-program',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
      fixes: [
        {
          change: 'Pod hidden-program',
          set: {
            'spec.containers.0.volumeMounts.0.mountPath': '/usr/local/bin/app.yaml',
            'spec.containers.0.volumeMounts.0.subPath': 'app.yaml',
          },
        },
      ],
    },
    {
      id: 'file-not-shared',
      health: 'none',
      object: 'Pod init-beside-volume',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'file-not-shared',
      health: 'none',
      object: 'Pod reader-beside-volume',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'file-not-shared',
      health: 'none',
      object: 'Pod two-volumes',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod other-file-written',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'file-not-shared',
      health: 'none',
      object: 'Pod writer-in-other-pod',
      field: 'spec.containers.0.volumeMounts.0',
    },
    { id: 'variable-missed', health: 'none', object: 'Pod variable-on-other-pod', field: 'spec.containers' },
    {
      id: 'mount-elsewhere',
      health: 'none',
      object: 'Pod no-writer',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'write-read-only',
      health: 'none',
      object: 'Pod read-only',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'write-denied',
      health: 'none',
      object: 'Pod unreadable',
      field: 'spec.containers.0.securityContext.runAsUser',
      fixes: [{ change: 'Pod unreadable', set: { 'spec.securityContext.fsGroup': 7 } }],
    },
    {
      id: 'data-beside-volume',
      health: 'none',
      object: 'Pod beside-claim',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    {
      id: 'data-beside-volume',
      health: 'none',
      object: 'Pod redis-beside-claim',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
    },
    { id: 'volume-unmounted', health: 'none', object: 'Pod unmounted-claim', field: 'spec.volumes.0.name' },
    { id: 'volume-unmounted', health: 'none', object: 'Pod unmounted-files', field: 'spec.volumes.0.name' },
    { id: 'variable-missed', health: 'none', object: 'Pod lower-case', field: 'spec.containers.0.env.0.name' },
    {
      id: 'variable-missed',
      health: 'none',
      object: 'Pod abbreviated',
      field: 'spec.containers.0.env.0.name',
      fixes: [{ change: 'Pod abbreviated', set: { 'spec.containers.0.env.0.name': 'DATABASE_HOST' } }],
    },
    { id: 'variable-missed', health: 'none', object: 'Pod same-role', field: 'spec.containers.0.env.0.name' },
    { id: 'variable-missed', health: 'none', object: 'Pod variable-on-sidecar', field: 'spec.containers.1.env.0.name' },
    { id: 'variable-missed', health: 'none', object: 'Pod not-imported', field: 'spec.containers' },
    { id: 'variable-missed', health: 'none', object: 'Pod env-file', field: 'spec.containers.0.envFrom' },
    { id: 'variable-missed', health: 'none', object: 'Pod optional-key', field: 'spec.containers.0.env.0.name' },
    { id: 'variable-unread', health: 'none', object: 'Pod redis-password', field: 'spec.containers.0.env.0.name' },
  ]);
  const told = Object.keys(broken).map(
    (name) =>
      reasonsOf(name)
        .map((reason) => `'${reason.id}' ${tell(reason)}`)
        .join('\n') || `${name}: nothing`,
  );
  await expect(`${told.join('\n\n')}\n`).toMatchFileSnapshot('access.snapshot.txt');
});

it('says nothing of pods that work', () => expect(Object.keys(working).flatMap(reasonsOf).map(tell)).toEqual([]));

it('offers only fixes after which nothing is left to say', async () => {
  const fixed: string[] = [];
  for (const [name, pod] of Object.entries(broken)) {
    const fix = reasonsOf(name)[0]?.fixes[0];
    if (fix?.kind !== 'change') continue;
    fixed.push(`${name}-fixed`);
    await clinic.apply(JSON.stringify(withChanges(parse(podOf(`${name}-fixed`, pod)) as Pod, fix.changes)));
  }
  await clinic.lab.advance(20_000);
  expect([fixed.length, ...fixed.flatMap(reasonsOf).map(tell)]).toEqual([5]);
});

it('reports no value', async () => {
  const reports = JSON.stringify(await clinic.lab.passUntil(clinic.client.resource(resourceRefs.AccessReport).list()));
  expect([reports.includes('DB_HOST'), reports.includes('hunter2')]).toEqual([true, false]);
});

it.each([
  [
    'ERROR:  relation "notes" does not exist',
    [
      'init-scripts-skipped',
      'The database has skipped the scripts in /docker-entrypoint-initdb.d, because its volume already had data.',
    ],
  ],
  ['LOG:  database system is ready', undefined],
])('after skipped init scripts, the log says %s', (line, expected) => {
  const pod: Pod = parse(podOf('db', [server('postgres', at('/docker-entrypoint-initdb.d')), files('app')]));
  const [subject] = manifestContainers(pod, ['spec']);
  const log = () => ({ tail: `Skipping initialization\n${line}` });
  const found = skippedInitScripts({ ...subject, log, access: {}, errors: () => [line] } as unknown as ContainerView);
  expect(found && [found.id, say(found.sentence)]).toEqual(expected);
});

it.each([
  [[], undefined],
  [['Error: MONGO_URI is not set'], 'variable-missed'],
])('Node.js may have read the similar variable too, so its errors decide: %j', (lines, id) => {
  const pod: Pod = parse(podOf('app', [server('shop', env('MONGO_URL'))]));
  const [subject] = manifestContainers(pod, ['spec']);
  const access = { unsetVariables: ['MONGO_URI'], unreadVariables: ['MONGO_URL'], hasUnseenReads: true };
  expect(misnamedVariable({ ...subject, access, errors: () => lines } as unknown as ContainerView)?.id).toBe(id);
});

it('keeps a bounded log', () => {
  const log = new AccessLog({ name: 'app' });
  for (let count = 0; count < 500; count++) log.onFile('missing', `/srv/${count}`);
  expect([log.size, log.report().truncated]).toEqual([48, ['missing']]);
});

it('keeps the ports of an ended run until the next one listens, and the built namesake of a missing file', () => {
  const log = new AccessLog({ name: 'app' });
  log.onPort(9229, 'loopback');
  log.onPort(3000, 'open');
  for (const port of [9229, 3000]) log.onPort(port, 'closed');
  expect(log.report().ports).toEqual([3000, 9229]);
  log.onPort(80, 'open');
  log.builtFiles = Array.from({ length: 500 }, (_, count) => `/srv/api/${count}.js`);
  log.onFile('missing', '/srv/400.js');
  const { ports, built = [], truncated } = log.report();
  expect([ports, built[0], built.length, truncated]).toEqual([[80], '/srv/api/400.js', 48, ['built']]);
});
