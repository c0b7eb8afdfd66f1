// @module-tag cpu-bound
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { viewedResources } from '../../src/why/index.ts';
import { daemonSet, pod, workload } from '../conformance/objects.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic(2);
});
afterEach(() => clinic.close());

const create = (object: object) => clinic.apply(JSON.stringify(object));

const withImage = (image: string) => ({ spec: { template: { spec: { containers: [{ name: 'c', image }] } } } });
const expectNoReason = async () => {
  await clinic.lab.advance(15_000);
  expect(clinic.keeper.current.map(tell)).toEqual([]);
};
const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'small' }, spec: { hard: { pods: '1' } } };

describe('a StatefulSet', () => {
  it('without its Service, until the fix creates it', async () => {
    await create(workload('StatefulSet', 'web', 2, { serviceName: 'peers' }));
    const reason = await awaitCause(clinic, {
      id: 'set-no-service',
      health: 'warning',
      object: 'StatefulSet web',
      field: 'spec.serviceName',
      fixes: [
        {
          create: {
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name: 'peers', namespace: 'default' },
            spec: { clusterIP: 'None', selector: { app: 'web' } },
          },
        },
      ],
    });
    await create(reason.fixes[0]?.kind === 'create' ? reason.fixes[0].manifest : {});
    await expectNoReason();
  });
  it('that is one controller, and needs no Service', async () => {
    await create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'operator' } });
    await clinic.apply(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: operator}, spec: {serviceName: operator,
      selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}},
      spec: {serviceAccountName: operator, containers: [{name: c, image: nginx}]}}}}`);
    await expectNoReason();
  });
  it('whose first pod is broken, and is not replaced when the template is mended', async () => {
    await create(workload('StatefulSet', 'web', 3, {}, { container: { image: 'ngnix' } }));
    await awaitCause(clinic, {
      id: 'set-waits',
      health: 'warning',
      object: 'StatefulSet web',
      field: 'spec.template.spec.containers',
    });
    await clinic.patch('StatefulSet', 'web', withImage('nginx'));
    await awaitCause(clinic, {
      id: 'set-old-pod',
      health: 'warning',
      object: 'StatefulSet web',
      field: 'spec.template.spec.containers',
    });
    await clinic.remove('Pod', 'default', 'web-0');
    await expectNoReason();
    await clinic.patch('StatefulSet', 'web', withImage('ngnix'));
    expect((await clinic.reason('set-waits')).cause?.name).toBe('web-2');
  });
  it('whose name another pod has', async () => {
    await create(pod('web-1'));
    await create(workload('StatefulSet', 'web', 2));
    await awaitCause(clinic, {
      id: 'set-name-taken',
      health: 'warning',
      object: 'StatefulSet web',
      field: 'metadata.name',
    });
    await clinic.remove('Pod', 'default', 'web-1');
    await expectNoReason();
    expect((await clinic.client.resource(viewedResources.Pod).list({ labelSelector: 'app=web' })).items).toHaveLength(
      2,
    );
  });
  it('whose second pod a quota refuses', async () => {
    await create(quota);
    await create(workload('StatefulSet', 'web', 3));
    await awaitCause(clinic, {
      id: 'refused-quota',
      health: 'warning',
      object: 'StatefulSet web',
      field: 'spec.replicas',
      fixes: [
        { change: 'StatefulSet web', set: { 'spec.replicas': 1 } },
        { change: 'ResourceQuota small', set: { 'spec.hard.pods': '3' } },
      ],
    });
  });
});

describe('a DaemonSet', () => {
  it('that asks for a label which no node has', async () => {
    await create(daemonSet('agent', {}, { spec: { nodeSelector: { disk: 'ssd' } } }));
    await awaitCause(clinic, {
      id: 'daemon-no-node',
      health: 'warning',
      object: 'DaemonSet agent',
      field: 'spec.template.spec.nodeSelector',
    });
    await clinic.patch('Node', 'node-2', { metadata: { labels: { disk: 'ssd' } } });
    await expectNoReason();
  });
  it('that taints keep away from all nodes', async () => {
    const tainted = { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } };
    await clinic.patch('Node', 'node-1', tainted);
    await create(daemonSet('agent'));
    await expectNoReason();
    await clinic.patch('Node', 'node-2', tainted);
    await awaitCause(clinic, {
      id: 'daemon-taint',
      health: 'warning',
      object: 'DaemonSet agent',
      field: 'spec.template.spec.tolerations',
      fixes: [
        {
          change: 'DaemonSet agent',
          set: { 'spec.template.spec.tolerations': [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }] },
        },
      ],
    });
  });
  it('whose update is stuck', async () => {
    await create(daemonSet('agent'));
    await expectNoReason();
    await clinic.patch('DaemonSet', 'agent', withImage('ngnix'));
    await awaitCause(clinic, {
      id: 'rollout-stuck',
      health: 'error',
      object: 'DaemonSet agent',
      field: 'spec.template.spec.containers',
    });
  });
  it('whose second pod a quota refuses', async () => {
    await create(quota);
    await create(daemonSet('agent'));
    await awaitCause(clinic, {
      id: 'refused-quota',
      health: 'warning',
      object: 'DaemonSet agent',
      field: 'ResourceQuota small: spec.hard.pods',
      fixes: [{ change: 'ResourceQuota small', set: { 'spec.hard.pods': '2' } }],
    });
  });
});
