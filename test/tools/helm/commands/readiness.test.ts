import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { readiness } from '../../../../src/tools/helm/release/readiness.ts';

const three = { replicas: 3, readyReplicas: 3, observedGeneration: 2 };
const daemons = { observedGeneration: 2, desiredNumberScheduled: 2, currentNumberScheduled: 2 };
const crashing = [{ name: 'web', state: { waiting: { reason: 'CrashLoopBackOff' } } }];
const stuck = [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }];

it.each([
  [
    'Deployment',
    {},
    { observedGeneration: 1 },
    'InProgress: Deployment generation is 2, but latest observed generation is 1',
  ],
  ['Deployment', {}, { conditions: stuck }, 'Failed: Progress deadline exceeded'],
  ['Deployment', { paused: true }, {}, 'Current'],
  ['StatefulSet', { replicas: 3 }, { ...three, updatedReplicas: 1 }, 'InProgress: updated: 1/3'],
  [
    'StatefulSet',
    { replicas: 3, updateStrategy: { rollingUpdate: { partition: 2 } } },
    { ...three, updatedReplicas: 1 },
    'Current',
  ],
  ['DaemonSet', {}, { ...daemons, updatedNumberScheduled: 1 }, 'InProgress: Updated: 1/2'],
  ['DaemonSet', {}, { desiredNumberScheduled: 0 }, 'InProgress: DaemonSet status.observedGeneration not found'],
  ['Pod', {}, { phase: 'Running', containerStatuses: crashing }, 'Failed: Containers in CrashLoop state: web'],
  ['Job', {}, { startTime: 'now', active: 1 }, 'Current'],
  ['PersistentVolumeClaim', {}, { phase: 'Pending' }, 'InProgress: PVC is not Bound. phase: Pending'],
  ['Widget', {}, { conditions: [{ type: 'Ready', status: 'False', message: 'cold' }] }, 'InProgress: cold'],
])('--wait judges a %s with %j and %j: %s', (kind, spec, status, expected) => {
  const verdict = readiness({ kind, metadata: { generation: 2 }, spec, status } as unknown as KubernetesObject);
  expect(verdict.status === 'Current' ? 'Current' : `${verdict.status}: ${verdict.message}`).toBe(expected);
});
