import { expect, it } from 'vitest';
import type { Node, Pod, ReplicaSet } from '../../src/kubernetes/api/index.ts';
import { notStartedText, trustHoldText } from '../../src/base/index.ts';
import { labIsFullText } from '../../src/images/nodejs/node-program.ts';
import { labIsFullText as labIsFullOfPython } from '../../src/images/python/python-program.ts';
import { type HealthView, logFacts, reasonOf } from '../../src/why/index.ts';
import { expectCause } from './expect-cause.ts';

/* What a cluster in virtual time does not do by itself: lose its network, or wait for the user's trust. */

const view: HealthView = {
  isPast: () => true,
  list: () => [],
  get: () => undefined,
  podGroups: () => [],
  slicesOf: () => [],
  warningsOf: () => [],
  differencesOf: () => [],
  syncsOf: () => [],
  killsOf: () => [],
  pullsOf: () => [],
  ingressesOf: () => [],
  podsOf: () => [],
  replicaSetsOf: () => [],
  placeholderPods: () => [],
  podsOn: () => [],
  secretsLabeled: () => [],
  releaseIn: () => undefined,
  podsLabeled: () => [],
  podsUsing: () => [],
  servicesBy: () => [],
  logOf: () => undefined,
};
const waiting = (reason: string, message: string) =>
  ({
    metadata: { name: 'web', namespace: 'default', uid: '1' },
    spec: { nodeName: 'node-1', containers: [{ name: 'main', image: 'nginx' }] },
    status: {
      phase: 'Pending',
      containerStatuses: [{ name: 'main', ready: false, restartCount: 0, state: { waiting: { reason, message } } }],
    },
  }) as unknown as Pod;

it('an image that cannot be fetched', () => {
  expectCause(
    reasonOf(waiting('ImagePullBackOff', 'Back-off pulling image "nginx": ErrImagePull: i/o timeout'), 'Pod', view),
    { id: 'image-unreachable', health: 'error', object: 'Pod web', field: 'Pod web' },
  );
});

it('a program that waits for the lab to be trusted', () => {
  expectCause(reasonOf(waiting('WaitingForTrust', trustHoldText), 'Pod', view), {
    id: 'trust',
    health: 'warning',
    object: 'Pod web',
    fixes: [{ kind: 'trust' }],
  });
});

it('a reason that no rule knows', () => {
  expectCause(reasonOf(waiting('CreateContainerError', 'context deadline exceeded'), 'Pod', view), {
    id: 'other',
    health: 'error',
    object: 'Pod web',
  });
});

it('a try of a Job that has succeeded in the end is no problem', () => {
  const pod = {
    metadata: { name: 'backup-1', ownerReferences: [{ kind: 'Job', name: 'backup', controller: true }] },
    spec: { containers: [{ name: 'main' }] },
    status: {
      phase: 'Failed',
      containerStatuses: [{ name: 'main', ready: false, restartCount: 0, state: { terminated: { exitCode: 1 } } }],
    },
  } as unknown as Pod;
  const withJob = (type: string): HealthView => ({
    ...view,
    get: (kind) =>
      kind !== 'Job'
        ? undefined
        : ({ metadata: { name: 'backup' }, status: { conditions: [{ type, status: 'True' }] } } as never),
  });
  expect(reasonOf(pod, 'Pod', withJob('Failed'))?.id).toBe('crash');
  expect(reasonOf(pod, 'Pod', withJob('Complete'))).toBeUndefined();
});

it('a node that is not ready', () => {
  const node = {
    metadata: { name: 'node-1', creationTimestamp: '2026-01-01T00:00:00Z' },
    status: { conditions: [{ type: 'Ready', status: 'False', message: 'container runtime is down' }] },
  } as unknown as Node;
  const reason = reasonOf(node, 'Node', view);
  expectCause(reason, { id: 'node-not-ready', health: 'error', object: 'Node node-1' });
});

it('the end of a log: the line that says most, and the port', () => {
  const crash = `Kubia server starting...
/app.js:7
  throw new Error('cannot find the database');
  ^

Error: cannot find the database
    at Object.<anonymous> (/app.js:7:9)
    at Module._compile (node:internal/modules/cjs/loader:1554:14) {
  code: 'ENOENT'
}

Node.js v24.1.0
`;
  expect(logFacts(crash).line).toBe('Error: cannot find the database');
  expect(logFacts('')).toEqual({ tail: '' });
  expect(logFacts('all is well\nbye\n')).toEqual({ line: 'bye', lastWords: 'bye', tail: 'all is well\nbye' });
  const port = (line: string) => logFacts(line).port;
  expect(port('Server started at 12:30:45')).toBeUndefined();
  expect(port('Server listening on port 3000')).toBe(3000);
  expect(port('Listening at http://0.0.0.0:8080/')).toBe(8080);
  expect(port('Server running on 5000')).toBe(5000);
  expect(port('started in 1234 ms')).toBeUndefined();
  expect(port('connected to db:5432')).toBeUndefined();
});

it.each([
  ['a Node.js program more than the lab runs', labIsFullText, 126, 'crash-lab-full'],
  ['a Python program more than the lab runs', labIsFullOfPython, 126, 'crash-lab-full'],
  ['the same under a script with its own exit code', labIsFullText, 1, 'crash-lab-full'],
  ['a program that only has the words of a full lab', 'this lab runs at most 3 classes', 126, 'crash-not-executable'],
  ['a failed start with a long error', notStartedText('EMFILE '.repeat(80)), 126, 'lab-no-start'],
])('%s', (_, log, exitCode, id) => {
  const pod = waiting('CrashLoopBackOff', '');
  Object.assign(pod.status?.containerStatuses?.[0] ?? {}, { lastState: { terminated: { exitCode } } });
  expect(reasonOf(pod, 'Pod', { ...view, logOf: () => logFacts(log) })?.id).toBe(id);
});

it.each([
  ['crash-lab-full', labIsFullText],
  ['lab-no-start', notStartedText('EMFILE')],
] as const)('the words for %s', (id, log) => {
  const pod = waiting('CrashLoopBackOff', '');
  Object.assign(pod.status?.containerStatuses?.[0] ?? {}, { lastState: { terminated: { exitCode: 126 } } });
  expectCause(reasonOf(pod, 'Pod', { ...view, logOf: () => logFacts(log) }), {
    id,
    health: 'error',
    object: 'Pod web',
    field: 'Pod web',
  });
});

it('a ReplicaSet whose pods the full store refuses, like its events', () => {
  const conditions = [{ type: 'ReplicaFailure', message: 'etcdserver: mvcc: database space exceeded' }];
  const set = { metadata: { name: 'web', uid: '1' }, spec: { replicas: 3 }, status: { replicas: 1, conditions } };
  const reason = reasonOf(set as unknown as ReplicaSet, 'ReplicaSet', view);
  expectCause(reason, { id: 'store-full', health: 'error', object: 'ReplicaSet web', field: 'ReplicaSet web' });
});

it.each(['Pending', 'Bound'])('a %s claim does not read all pods to learn that none uses it', (phase) => {
  const metadata = { name: 'data', uid: '2', resourceVersion: '1', creationTimestamp: new Date(0).toISOString() };
  const claim = { metadata, spec: {}, status: { phase } };
  const allPods = {
    [Symbol.iterator]() {
      throw new Error('all pods were read');
    },
  };
  const list = (kind: string) => (kind === 'Pod' ? allPods : []);
  // Old enough to be told of, and too young to be a problem.
  const isPast = (ms: number) => ms <= 5000;
  const reason = reasonOf(claim, 'PersistentVolumeClaim', { ...view, list, isPast, podGroups: () => allPods });
  expect(reason?.health).toBe('none');
});
