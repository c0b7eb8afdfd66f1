import { expect, it, onTestFinished } from 'vitest';
import { inEnglish, say, toDisposable } from '../../../src/base/index.ts';
import type { LogEntry } from '../../../src/formats/messages/index.ts';
import { newStatusError, type Pod, type StatusError } from '../../../src/kubernetes/api/index.ts';
import { followLogs, type LogTarget, type LogTransport } from '../../../src/project/logs/index.ts';
import { admin, type SimulatedLab, startSimulatedLab } from '../../support/simulated-lab.ts';

const namespace = 'default';
const idle = 'trap "echo bye; exit 0" TERM; while true; do sleep 1; done';
const shell = (name: string, script: string) => ({ name, image: 'busybox', command: ['sh', '-c', script] });
const template = (app: string, script: string, more = {}) => ({
  metadata: { labels: { app } },
  spec: { containers: [shell('main', script)], ...more },
});
const workload = (name: string, script: string, more = {}, app = name) => ({
  metadata: { name },
  spec: { selector: { matchLabels: { app } }, template: template(app, script), ...more },
});
const pod = (name: string, script: string, more = {}) => ({
  metadata: { name },
  spec: template(name, script, more).spec,
});

/** The lab's transport. It cuts each log into texts of a few characters, and can break all connections. */
function transportOf(lab: SimulatedLab) {
  const api = lab.apiServer.transportFor(admin);
  const open = new Set<(error: StatusError) => void>();
  const refused = newStatusError(503, 'ServiceUnavailable', 'connection refused');
  const track = (onClose: (error: StatusError) => void, stop: () => void) => {
    const cut = (error: StatusError) => {
      end.dispose();
      onClose(error);
    };
    const end = toDisposable(() => {
      open.delete(cut);
      stop();
    });
    open.add(cut);
    if (state.isDown) queueMicrotask(() => cut(refused));
    return end;
  };
  const read = async (path: string, onText: (text: string) => unknown, signal: AbortSignal) => {
    if (state.delayMs > 0) await lab.world.clock.sleep(state.delayMs);
    const { pathname, searchParams: query } = new URL(path, 'https://lab');
    const { metadata, spec } = (await lab.resource('v1', 'pods', namespace).get(pathname.split('/')[6] ?? '')) as Pod;
    const kubelet = lab.cluster.kubelets.connect(spec.nodeName ?? '');
    if (kubelet === undefined) throw refused;
    const reader = await kubelet.readLog({ ...metadata, namespace }, query.get('container') ?? '', {
      follow: query.has('follow'),
      previous: query.has('previous'),
      timestamps: query.has('timestamps'),
      ...(query.has('tailLines') && { tailLines: Number(query.get('tailLines')) }),
      ...(query.has('sinceTime') && { sinceTime: query.get('sinceTime') ?? '' }),
    });
    signal.addEventListener('abort', () => reader.cancel());
    const decoder = new TextDecoder();
    for (let bytes = await reader.read(); bytes !== undefined; bytes = await reader.read())
      for (let at = 0; at < bytes.length && !signal.aborted; at += state.chunkBytes) {
        state.readBytes += state.chunkBytes;
        await onText(decoder.decode(bytes.subarray(at, at + state.chunkBytes), { stream: true }));
      }
  };
  const transport: LogTransport = {
    request: (request) => (state.isDown ? Promise.reject(refused) : api.request(request)),
    watch(request, sink) {
      const watch = api.watch(request, sink);
      return track(sink.onClose, () => watch.dispose());
    },
    stream(path, sink) {
      const stop = new AbortController();
      state.streams++;
      const close = (error?: StatusError) => stop.signal.aborted || sink.onClose(error);
      read(path, sink.onText, stop.signal).then(() => close(), close);
      return track(sink.onClose, () => {
        state.streams--;
        stop.abort();
      });
    },
  };
  const state = {
    transport,
    isDown: false,
    chunkBytes: 7,
    /** How long a request for a log takes to arrive. */
    delayMs: 0,
    readBytes: 0,
    streams: 0,
    goDown() {
      state.isDown = true;
      for (const cut of [...open]) cut(refused);
    },
  };
  return state;
}

async function setUp() {
  const lab = await startSimulatedLab();
  onTestFinished(() => lab.stop());
  const link = transportOf(lab);
  const entries: LogEntry[] = [];
  const names: string[] = [];
  /** Pods are numbered in the order in which they appear. */
  const rowOf = ({ type, source, text }: LogEntry): string => {
    if (source !== undefined && !names.includes(source.pod)) names.push(source.pod);
    const label = source && [names.indexOf(source.pod) + 1, ...(source.container ? [source.container] : [])].join('/');
    return `${label ?? '*'} ${type === 'line' ? text : `[${type}] ${say(text, inEnglish)}`}`;
  };
  let taken = 0;
  return {
    lab,
    link,
    entries,
    pods: lab.resource('v1', 'pods', namespace),
    deployments: lab.resource('apps/v1', 'deployments', namespace),
    follow(...targets: readonly Omit<LogTarget, 'namespace'>[]) {
      const onEntries = (more: readonly LogEntry[]) => void entries.push(...more);
      const all = targets.map((target) => ({ ...target, namespace }));
      const follower = followLogs(link.transport, all, { clock: lab.world.clock, onEntries });
      onTestFinished(() => follower.dispose());
      return follower;
    },
    /** Lets time pass, and returns the rows that are new. */
    async rowsAfter(ms: number): Promise<readonly string[]> {
      await lab.advance(ms);
      const rows = entries.slice(taken).map(rowOf);
      taken = entries.length;
      return rows;
    },
  };
}

it('follows a Deployment through a rollout, its deletion and its return with other labels', async () => {
  const { deployments, pods, entries, follow, rowsAfter } = await setUp();
  await pods.create({
    ...pod('stranger', `echo no; ${idle}`),
    metadata: { name: 'stranger', labels: { app: 'other' } },
  });
  follow({ kind: 'Deployment', name: 'web' });
  expect(await rowsAfter(100)).toEqual(['* [note] There are no pods yet.']);

  await deployments.create(workload('web', `echo 하나; ${idle}`));
  expect(await rowsAfter(10_000)).toEqual(['1 [added] The pod is new.', '1 하나']);

  await deployments.patch('web', { spec: { template: template('web', `echo two; ${idle}`) } });
  const end = (label: number) => [
    `${label} bye`,
    `${label} [ended] The container has ended with exit code 0 (Completed).`,
    `${label} [removed] The pod is gone.`,
  ];
  expect(await rowsAfter(10_000)).toEqual(['2 [added] The pod is new.', '2 two', ...end(1)]);

  await deployments.delete('web');
  expect(await rowsAfter(10_000)).toEqual(end(2));
  await deployments.create(workload('web', `echo three; ${idle}`, {}, 'renamed'));
  expect(await rowsAfter(10_000)).toEqual(['3 [added] The pod is new.', '3 three']);
  expect(entries.filter(({ type }) => type === 'added').map(({ source }) => source?.colour)).toEqual([0, 1, 2]);
});

it('repeats an error at the exit if its stack trace is long, and tells the end of a generated name', async () => {
  const { deployments, entries, follow, rowsAfter } = await setUp();
  follow({ kind: 'Deployment', name: 'web' });
  const trace = 'for i in 1 2 3 4 5 6; do echo "    at step (/app/a.js:$i:1)"; done';
  await deployments.create(workload('web', `echo "ReferenceError: no"; ${trace}; exit 1`));
  expect(await rowsAfter(10_000)).toContain(
    '1 [failed] The container has ended with exit code 1 (Error). ReferenceError: no',
  );
  const { pod: name, suffix } = entries.at(-1)?.source ?? {};
  expect(name?.split('-')[2]).toBe(suffix);
});

it('shows a first line in the moment in which the status tells of its container', async () => {
  const { lab, pods, follow, rowsAfter } = await setUp();
  follow({ kind: 'Pod', name: 'solo' });
  await pods.create(pod('solo', `echo first; ${idle}`));
  const rows: string[] = [];
  while (((await pods.get('solo')) as Pod).status?.phase !== 'Running') rows.push(...(await rowsAfter(5)));
  await lab.advance(0);
  expect([...rows, ...(await rowsAfter(5))]).toContain('1 first');
});

it.each([
  ['StatefulSet', 'apps/v1', 'statefulsets', workload('it', `echo hi; ${idle}`, { replicas: 2 })],
  ['DaemonSet', 'apps/v1', 'daemonsets', workload('it', `echo hi; ${idle}`)],
  ['Job', 'batch/v1', 'jobs', { metadata: { name: 'it' }, spec: { completions: 2, template: once() } }],
  [
    'CronJob',
    'batch/v1',
    'cronjobs',
    { metadata: { name: 'it' }, spec: { schedule: '* * * * *', jobTemplate: { spec: { template: once() } } } },
  ],
])('merges the pods of a %s', async (kind, groupVersion, plural, object) => {
  const { lab, follow, rowsAfter } = await setUp();
  follow({ kind, name: 'it' });
  await lab.resource(groupVersion, plural, namespace).create(object);
  expect((await rowsAfter(125_000)).filter((row) => row.endsWith(' hi')).sort()).toEqual(['1 hi', '2 hi']);
});

function once() {
  return template('it', 'echo hi', { restartPolicy: 'Never' });
}

it('sorts the old lines of init containers and containers by their time', async () => {
  const { lab, pods, follow, rowsAfter } = await setUp();
  const containers = [
    shell('a', `sleep 1; echo 1; sleep 4; echo 3; ${idle}`),
    shell('b', `sleep 2; echo 2; sleep 20; echo 4; ${idle}`),
  ];
  await pods.create(pod('solo', '', { containers, initContainers: [shell('init', 'echo 0')] }));
  await lab.advance(15_000);
  follow({ kind: 'Pod', name: 'solo' });
  expect(await rowsAfter(20_000)).toEqual([
    '1 [added] The pod exists.',
    '1/init 0',
    '1/init [ended] The container has ended with exit code 0 (Completed).',
    '1/a 1',
    '1/b 2',
    '1/a 3',
    '1/b 4',
  ]);
});

const withVolume = (script: string) =>
  pod('solo', '', {
    containers: [{ ...shell('main', script), volumeMounts: [{ name: 'runs', mountPath: '/runs' }] }],
    volumes: [{ name: 'runs', emptyDir: {} }],
  });
const crash = 'echo x >> /runs/all; echo run $(wc -l < /runs/all); printf "last words"; exit 3';
const crashed = (run: number) => [
  `1 run ${run}`,
  '1 last words',
  '1 [failed] The container has ended with exit code 3 (Error).',
];

it('shows each run of a crashing container once, with its exit', async () => {
  const { pods, follow, rowsAfter } = await setUp();
  follow({ kind: 'Pod', name: 'solo' });
  await rowsAfter(100);
  await pods.create(withVolume(crash));
  expect(await rowsAfter(50_000)).toEqual(['1 [added] The pod is new.', ...[1, 2, 3, 4].flatMap(crashed)]);
});

it('loses and repeats nothing if a request arrives after the restart', async () => {
  const { link, pods, follow, rowsAfter } = await setUp();
  link.delayMs = 500;
  follow({ kind: 'Pod', name: 'solo' });
  const script = `if [ -e /runs/one ]; then echo second; ${idle}; fi; touch /runs/one; echo first; sleep 0.2; exit 3`;
  await pods.create(withVolume(script));
  expect((await rowsAfter(20_000)).slice(-3)).toEqual([
    '1 first',
    '1 [failed] The container has ended with exit code 3 (Error).',
    '1 second',
  ]);
});

it('begins with the end of a container that has crashed before', async () => {
  const { lab, pods, follow, rowsAfter } = await setUp();
  await pods.create(withVolume(crash));
  await lab.advance(25_000);
  follow({ kind: 'Pod', name: 'solo' });
  expect((await rowsAfter(25_000)).slice(-6)).toEqual([3, 4].flatMap(crashed));
});

it('says once why a container does not start', async () => {
  const { pods, follow, rowsAfter } = await setUp();
  const containers = [{ ...shell('main', idle), envFrom: [{ secretRef: { name: 'db' } }] }];
  await pods.create(pod('solo', '', { containers }));
  follow({ kind: 'Pod', name: 'solo' });
  expect(await rowsAfter(60_000)).toEqual([
    '1 [added] The pod exists.',
    '1 [note] Waiting to start: CreateContainerConfigError: secret "db" not found',
  ]);
});

it.each(['an outage', 'a new connection'])('neither loses nor repeats a line across %s', async (way) => {
  const { lab, link, pods, follow, rowsAfter } = await setUp();
  await pods.create(pod('solo', `for i in $(seq 1 60); do echo $i; echo same; echo same; sleep 1; done; ${idle}`));
  const follower = follow({ kind: 'Pod', name: 'solo' });
  await lab.advance(10_500);
  if (way === 'an outage') link.goDown();
  else follower.connect(undefined);
  await lab.advance(40_000);
  link.isDown = false;
  follower.connect(link.transport);

  const soon = await rowsAfter(1100);
  expect(soon.filter((row) => row.includes('['))).toEqual([
    '1 [added] The pod exists.',
    '* [note] The cluster does not answer. The logs go on when it is back.',
    '* [note] The cluster answers again.',
  ]);
  expect(soon).toContain('1 45');
  expect([...soon, ...(await rowsAfter(30_000))].filter((row) => !row.includes('['))).toEqual(
    Array.from({ length: 60 }, (_, index) => [`1 ${index + 1}`, '1 same', '1 same']).flat(),
  );
});

it('cuts a long line, and passes no control sequence but colours', async () => {
  const { pods, follow, rowsAfter } = await setUp();
  const script = String.raw`printf '\033[31mred\033[0m\033[2J\033]0;title\007\tb\r\n'; yes 😀 | head -n 20000 | tr -d '\n'; echo; echo next`;
  await pods.create(pod('solo', `${script}; ${idle}`));
  follow({ kind: 'Pod', name: 'solo' });
  expect((await rowsAfter(10_000)).slice(1)).toEqual([
    '1 \x1b[31mred\x1b[0m␛]0;title␇\tb',
    `1 ${'😀'.repeat(8176)}…`,
    '1 next',
  ]);
});

it('counts the lines that it skips of a burst, and shows its end', async () => {
  const { link, pods, follow, rowsAfter } = await setUp();
  link.chunkBytes = 4096;
  await pods.create(pod('solo', `sleep 1; seq 1 9000; ${idle}`));
  follow({ kind: 'Pod', name: 'solo' });
  const rows = await rowsAfter(10_000);
  expect(rows.slice(5000, 5003)).toEqual(['1 5000', '1 [skipped] 3900 lines skipped: the log is too fast.', '1 8901']);
  expect(rows.slice(5003)).toHaveLength(99);
});

it('does not read all of a flood, and shows its end', async () => {
  const { link, pods, follow, rowsAfter } = await setUp();
  link.chunkBytes = 4096;
  await pods.create(pod('solo', 'sleep 1; yes | head -n 1000000; echo last', { restartPolicy: 'Never' }));
  follow({ kind: 'Pod', name: 'solo' });
  const rows = await rowsAfter(20_000);
  expect(rows).toContainEqual(expect.stringMatching(/More than \d+ lines skipped/));
  expect(rows.slice(-2)).toEqual(['1 last', '1 [ended] The container has ended with exit code 0 (Completed).']);
  expect(link.readBytes).toBeLessThan(3_000_000); // of 33 MB
});

it('opens at most 50 streams and one for the preferred pod, and none after its end', async () => {
  const { lab, link, entries, follow, rowsAfter } = await setUp();
  const follower = follow({ kind: 'StatefulSet', name: 'it' });
  const many = workload('it', 'echo hi; sleep 1000', { replicas: 53, podManagementPolicy: 'Parallel' });
  await lab.resource('apps/v1', 'statefulsets', namespace).create(many);
  expect(await rowsAfter(20_000)).toContain('* [note] At most 50 containers are followed at a time.');
  expect(link.streams).toBe(50);

  const podsWith = (type: string) => entries.filter((entry) => entry.type === type).map(({ source }) => source?.pod);
  const left = podsWith('added').find((name) => !podsWith('line').includes(name));
  follower.prefer(left);
  await lab.advance(100);
  expect([link.streams, podsWith('line').at(-1)]).toEqual([51, left]);
  follower.dispose();
  await lab.advance(100);
  expect(link.streams).toBe(0);
});
