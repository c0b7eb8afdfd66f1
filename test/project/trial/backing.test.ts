// @module-tag cpu-bound
import { describe, expect, it, onTestFinished } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { type KubernetesObject, resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { type ApiRequest, createClient } from '../../../src/kubernetes/client/index.ts';
import { startCountingCalls } from '../../../src/project/trial/backing/backing-services.ts';
import { describePodSecurity } from '../../../src/project/trial/backing/pod-security.ts';
import { passUntil } from '../../support/pass-until.ts';
import { admin, startSimulatedLab } from '../../support/simulated-lab.ts';
import { after, app, budget, object, service, tryObjects, workload } from './scenario-fixture.ts';

const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const claim = object('v1', 'PersistentVolumeClaim', 'data', { spec: claimSpec });
const onClaim = { persistentVolumeClaim: { claimName: 'data' } };

interface Store {
  readonly kind?: string;
  readonly spec?: object;
  readonly volume?: object;
  readonly mount?: object;
  readonly container?: object;
}

/** One Redis with persistence, and its Service. */
function store({ kind = 'Deployment', spec, volume, mount, container }: Store = {}): object[] {
  const main = {
    image: 'redis:7',
    args: ['--appendonly', 'yes'],
    readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 },
    lifecycle: undefined,
    volumeMounts: (volume ?? mount) ? [{ name: 'data', mountPath: '/data', ...mount }] : [],
    ...container,
  };
  const pod = { volumes: volume ? [{ name: 'data', ...volume }] : [] };
  const size = kind === 'DaemonSet' ? {} : { replicas: 1 };
  return [
    ...(volume === onClaim ? [claim] : []),
    workload('db', { kind, spec: { ...size, ...spec }, pod, container: main }),
    service('db', { ports: [{ port: 6379 }] }),
  ];
}

/** One pod that runs a script with redis-cli. */
function caller(script: string, container: object = {}, name = 'api'): object {
  const command = ['sh', '-c', `trap exit TERM; until redis-cli -h db ping; do sleep 1; done; ${script}`];
  const main = { image: 'redis:7', command, readinessProbe: undefined, lifecycle: undefined, ...container };
  return workload(name, { spec: { replicas: 1 }, container: main });
}

const ping = ['redis-cli', '-h', 'db', 'ping'];
const patient = 'while true; do redis-cli -h db ping; sleep 1; done';
const crashing = 'while redis-cli -h db ping; do sleep 1; done; exit 1';
const givingUp = 'touch /tmp/ok; while redis-cli -h db ping; do sleep 1; done; rm /tmp/ok; sleep 9999';
const readsFile = { readinessProbe: { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 1 } };
const hasKey = { exec: { command: ['sh', '-c', 'redis-cli -h db get schema | grep 1'] }, periodSeconds: 1 };
const creating = caller(`redis-cli -h db set schema 1; ${patient}`, { readinessProbe: hasKey });
const keptStore = store({ volume: onClaim });
const noOutage = expect.stringContaining('has no scenario outage/db');

const tryAll = (objects: readonly object[], scenario?: 'data' | 'outage', kind = 'Deployment') =>
  tryObjects(objects, {
    request: scenario ? { scenario: { kind: scenario, workload: { kind, namespace: 'default', name: 'db' } } } : {},
    prepare: (lab) => lab.passUntil(startCountingCalls(lab.client)),
    arrange: (lab) => lab.advance(15_000),
  });

describe('the data of a database', () => {
  const lost = 'failed data-lost of db';
  const readOnly = { args: ['--dir', '/tmp'], securityContext: { readOnlyRootFilesystem: true } };
  it.each<[string, Store, string]>([
    ['a claim', { volume: onClaim }, 'passed'],
    ['a subPath of a claim', { volume: onClaim, mount: { subPath: 'redis' } }, 'passed'],
    ['no volume', {}, lost],
    ['an emptyDir in each of two replicas', { volume: { emptyDir: {} }, spec: { replicas: 2 } }, lost],
    ['a claim at another path', { volume: onClaim, mount: { mountPath: '/var/lib/redis' } }, lost],
    [
      'a folder beside the claim',
      { volume: onClaim, container: { args: ['--save', '1', '1', '--dir', '/tmp'] } },
      lost,
    ],
    ['a hostPath', { volume: { hostPath: { path: '/mnt/db', type: 'DirectoryOrCreate' } } }, lost],
    ['no persistence', { container: { args: undefined } }, 'passed'],
    ['a read-only folder', { container: readOnly }, 'not-tried'],
  ])('with %s', async (_, changes, verdict) => {
    expect((await tryAll(store(changes), 'data')).verdicts).toEqual([`Data of db: ${verdict}`]);
  });

  it.each([
    [['--save', ''], ['db saves nothing into its volume, because its persistence is off. It counts as a cache.']],
    [['--save', '', '--appendonly', 'yes'], []],
    [undefined, []],
  ])('on a claim, of a Redis with the arguments %j', async (args, expected) => {
    const { verdicts, notes } = await tryAll(store({ volume: onClaim, container: { args } }), 'data');
    expect([verdicts, notes.filter((note) => note.includes('cache'))]).toEqual([['Data of db: passed'], expected]);
  });
});

describe('an outage', () => {
  const liveness = (probe: object) => ({ livenessProbe: { exec: { command: ping }, ...probe } });
  it.each([
    ['tries again', caller(patient, { readinessProbe: { exec: { command: ping } } }), 'passed'],
    [
      'recovers after a long pause',
      caller(
        'while true; do touch /tmp/ok; redis-cli -h db ping || { rm /tmp/ok; sleep 70; }; sleep 1; done',
        readsFile,
      ),
      'passed',
    ],
    ['gives up', caller(givingUp, readsFile), 'failed no-recovery of api'],
    [
      'has a late liveness probe with defaults',
      caller(patient, liveness({ initialDelaySeconds: 50 })),
      'failed probe-restart of api',
    ],
    ['has a patient liveness probe', caller(patient, liveness({ failureThreshold: 6 })), 'passed'],
    ['never calls', workload('api'), 'not-tried'],
  ])('with a program that %s', async (_, api, verdict) => {
    expect((await tryAll([...keptStore, api], 'outage')).verdicts).toEqual([`Outage of db: ${verdict}`]);
  });

  /** Its pages fail while the file /tmp/down exists. */
  const pages = (script: string): object[] => {
    const conf = 'server { listen 80; if (-f /tmp/down) { return 503; } return 200; }';
    const start = `echo '${conf}' > /etc/nginx/conf.d/default.conf; until ${reaches}; do sleep 1; done; (${script}) & true`;
    return [...keptStore, ...app('web', { container: { image: 'nginx:alpine', ...after(start) } })];
  };
  const reaches = 'nc -z -w 1 db 6379';

  it('says so if no request has needed the service', async () => {
    const { verdicts, notes } = await tryAll(pages(`while true; do ${reaches}; sleep 1; done`), 'outage');
    expect([...verdicts, notes.at(-1)]).toEqual([
      'Outage of db: passed',
      'No request was lost while db was away. If the requested paths do not use it, name one that does with --url.',
    ]);
  });

  it('expects only the losses until the service is back', async () => {
    const { result, verdicts } = await tryAll(pages(`while ${reaches}; do sleep 1; done; touch /tmp/down`), 'outage');
    expect(verdicts).toEqual(['Outage of db: failed no-recovery of web']);
    const { notes = [], record } = result.scenarios[0] ?? {};
    const [gap = '', rest = ''] = notes.map((note) => say(note, inEnglish));
    const expected = Number(/and (\d+) of \d+ requests were lost. That is expected.$/.exec(gap)?.[1]);
    const lost = record?.requests.filter(({ isLost }) => isLost).length ?? 0;
    expect(expected).toBeLessThan(lost / 2);
    expect(rest).toBe(`Requests that were lost after db was back: ${lost - expected}.`);
  });

  it('waits for the other callers when a patient probe has restarted one', async () => {
    const livenessProbe = { ...readsFile.readinessProbe, failureThreshold: 30 };
    const restarted = caller(givingUp, { ...readsFile, livenessProbe }, 'worker');
    const { verdicts, notes } = await tryAll([...keptStore, restarted, caller(givingUp, readsFile)], 'outage');
    expect(verdicts).toEqual(['Outage of db: failed no-recovery of api']);
    expect(notes).toContain('A probe restarted worker, but only after more than N s.');
  });

  it('lasts in spite of an autoscaler and a budget, and leaves the workload and its claim as they were', async () => {
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
    const spec = {
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
      persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete', whenDeleted: 'Retain' },
    };
    const { lab, result, verdicts } = await tryAll(
      [
        ...store({ kind: 'StatefulSet', spec, mount: {} }),
        object('autoscaling/v2', 'HorizontalPodAutoscaler', 'db', { spec: { scaleTargetRef, maxReplicas: 2 } }),
        budget('db', { minAvailable: 1 }),
        caller(patient),
      ],
      'outage',
      'StatefulSet',
    );
    expect(verdicts).toEqual(['Outage of db: passed']);
    const [old, next] = result.scenarios[0]?.record.pods.filter(({ name }) => name === 'db-0') ?? [];
    const goneMs = old?.events.find(({ type }) => type === 'gone')?.atMs ?? Infinity;
    expect((next?.events[0]?.atMs ?? 0) - goneMs).toBeGreaterThanOrEqual(20_000);

    const name = { namespace: 'default', name: 'db' };
    const live = await lab.passUntil(lab.client.resource(resourceRefs.StatefulSet).get(name));
    expect(live.spec).toMatchObject({ replicas: 1, ...spec });
    const claims = await lab.passUntil(lab.client.resource(resourceRefs.PersistentVolumeClaim).list());
    expect(claims.items.map(({ metadata }) => metadata.creationTimestamp)).toEqual([live.metadata.creationTimestamp]);
  });

  it('takes a DaemonSet away', async () => {
    const { verdicts } = await tryAll([...store({ kind: 'DaemonSet' }), caller(crashing)], 'outage', 'DaemonSet');
    expect(verdicts).toEqual(['Outage of db: failed crashed of api']);
  });

  it('takes a workload with a claim away only if others call it', async () => {
    const files = workload('db', {
      spec: { replicas: 1 },
      pod: { volumes: [{ name: 'data', ...onClaim }] },
      container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    });
    const command = ['sh', '-c', 'sleep 10; while wget -qO- db; do sleep 1; done; exit 1'];
    const api = caller('', { image: 'busybox', command });
    expect((await tryAll([claim, files, service('db'), api], 'outage')).verdicts).toEqual([
      'Outage of db: failed crashed of api',
    ]);
    expect((await tryAll([claim, files, service('db')], 'outage')).verdicts).toEqual([noOutage]);
  });
});

it('takes no app for a backing service because of a cache beside it', async () => {
  const containers = [
    { name: 'main', image: 'nginx' },
    { name: 'cache', image: 'redis:7' },
  ];
  expect((await tryAll([workload('db', { pod: { containers } })], 'outage')).verdicts).toEqual([noOutage]);
});

it('reports a caller that crashes once', async () => {
  expect((await tryAll([...keptStore, caller(crashing)])).verdicts).toMatchInlineSnapshot(`
    [
      "Rollout of api: passed",
      "Data of db: passed",
      "Outage of db: failed crashed of api",
      "Rollout of db: not-tried",
      "Drain of the nodes: passed",
    ]
  `);
});

it('does not blame an app whose data are gone', async () => {
  const migrate = { name: 'main', image: 'redis:7', command: ['sh', '-c', 'sleep 5; redis-cli -h db set schema 1'] };
  const template = { spec: { restartPolicy: 'OnFailure', containers: [migrate] } };
  const job = object('batch/v1', 'Job', 'migrate', { spec: { template } });
  expect(
    (await tryAll([...store(), job, caller(patient, { readinessProbe: hasKey })])).verdicts,
  ).toMatchInlineSnapshot(`
    [
      "Rollout of api: passed",
      "Data of db: failed data-lost of db",
      "The app no longer works, since db has lost its data. Fix that first: the remaining scenarios were not tried.",
    ]
  `);
  expect((await tryAll([...store(), creating])).verdicts).toMatchInlineSnapshot(`
    [
      "Rollout of api: passed",
      "Data of db: failed data-lost of db",
      "Outage of db: not-tried",
      "Rollout of db: not-tried",
      "Drain of the nodes: passed",
    ]
  `);
});

describe('a scenario alone', () => {
  it('does not blame an app for the data that an outage has lost', async () => {
    expect((await tryAll([...store(), creating], 'outage')).verdicts).toEqual(['Outage of db: not-tried']);
  });

  it('does not pass an app that crashes once its data are gone', async () => {
    const read = 'value=$(redis-cli -h db get schema) && [ "$value" != 1 ] && exit 1';
    const api = caller(`redis-cli -h db set schema 1; while true; do ${read}; sleep 1; done`);
    expect((await tryAll([...store(), api], 'outage')).verdicts).toEqual(['Outage of db: not-tried']);
  });

  it.each([
    ['it would lose its data again', [...store(), creating]],
    ['its callers would fail as in its outage', [...keptStore, caller(crashing)]],
  ])('spares a database as the whole trial does, because %s', async (reason, objects) => {
    const told = new Set<string>();
    const { verdicts, notes } = await tryObjects(objects, {
      request: { scenario: { kind: 'drain' } },
      arrange: (lab) => lab.advance(15_000),
      onEvent(event) {
        if (event.type === 'progress') told.add(event.record.key.kind);
        if (event.type === 'scenario') told.add(event.result.record.key.kind);
      },
    });
    expect([verdicts, ...told]).toEqual([['Drain of the nodes: passed'], 'drain']);
    expect(notes).toContain(`db was not moved, because ${reason}.`);
  });
});

it('tries neither the data nor the outage of a placeholder', async () => {
  const container = {
    image: 'mysql:8',
    args: undefined,
    readinessProbe: undefined,
    env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'x' }],
  };
  const { verdicts } = await tryAll([...store({ container }), workload('api')]);
  expect(verdicts.filter((line) => /^(Data|Outage)/.test(line))).toEqual([
    'Data of db: not-tried',
    'Outage of db: not-tried',
  ]);
});

it("names the pods' level of Pod Security, and what keeps them from the next", async () => {
  const lab = await startSimulatedLab();
  onTestFinished(() => lab.stop());
  const request = async (sent: ApiRequest) => {
    const { object, warnings } = await lab.apiServer.request(admin, sent);
    for (const warning of warnings) sent.onWarning?.(warning);
    return object;
  };
  const client = createClient({ ...lab.cluster.adminTransport, request });
  const judge = async (...objects: object[]) =>
    say(await passUntil(lab.world.clock, describePodSecurity(client, objects as KubernetesObject[])), inEnglish);

  const securityContext = {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const spec = { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }] };
  const strict = store({ kind: 'StatefulSet', spec, mount: {}, container: { securityContext } });
  const template = { spec: { hostPID: true, containers: [{ name: 'main', image: 'busybox' }] } };
  const cronJob = object('batch/v1', 'CronJob', 'backup', { spec: { jobTemplate: { spec: { template } } } });
  const custom = object('example.com/v1', 'Runner', 'ci', { spec: { template: { spec: { containers: [{}] } } } });
  expect(await judge(...strict, custom)).toBe(await judge(...strict));
  expect(await judge(workload('web', { container: { name: '' } }))).toMatch(/^Pod Security: the level is unknown/);
  expect([
    await judge(...strict),
    await judge(...strict, workload('web')),
    await judge(workload('web'), cronJob),
  ]).toMatchInlineSnapshot(`
    [
      "Pod Security: the pods would pass the highest level, restricted.",
      "Pod Security: the pods would pass the level baseline. For restricted, these checks fail in web: allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile.",
      "Pod Security: the pods would pass the level privileged. For baseline, these checks fail in backup: host namespaces.",
    ]
  `);
});
