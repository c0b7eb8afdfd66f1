import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { viewedResources } from '../../src/health/index.ts';
import { daemonSet, pod, workload } from '../conformance/objects.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic(2);
});
afterEach(() => clinic.close());

const create = (object: object) => clinic.apply(JSON.stringify(object));
const told = async (id: string) => tell(await clinic.reason(id));
const withImage = (image: string) => ({ spec: { template: { spec: { containers: [{ name: 'c', image }] } } } });
const expectNoReason = async () => {
  await clinic.lab.advance(15_000);
  expect(clinic.keeper.current.map(tell)).toEqual([]);
};
const quota = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'small' }, spec: { hard: { pods: '1' } } };

describe('a StatefulSet', () => {
  it('without its Service, until the fix creates it', async () => {
    await create(workload('StatefulSet', 'web', 2, { serviceName: 'peers' }));
    const reason = await clinic.reason('set-no-service');
    expect(tell(reason)).toMatchInlineSnapshot();
    await create(reason.fixes[0]?.kind === 'create' ? reason.fixes[0].manifest : {});
    await expectNoReason();
  });
  it('whose first pod is broken, and is not replaced when the template is mended', async () => {
    await create(workload('StatefulSet', 'web', 3, {}, { container: { image: 'ngnix' } }));
    expect(await told('set-waits')).toMatchInlineSnapshot();
    await clinic.patch('StatefulSet', 'web', withImage('nginx'));
    expect(await told('set-old-pod')).toMatchInlineSnapshot();
    await clinic.remove('Pod', 'default', 'web-0');
    await expectNoReason();
    await clinic.patch('StatefulSet', 'web', withImage('ngnix'));
    expect((await clinic.reason('set-waits')).cause?.name).toBe('web-2');
  });
  it('whose name another pod has', async () => {
    await create(pod('web-1'));
    await create(workload('StatefulSet', 'web', 2));
    expect(await told('set-name-taken')).toMatchInlineSnapshot();
    await clinic.remove('Pod', 'default', 'web-1');
    await expectNoReason();
    expect((await clinic.client.resource(viewedResources.Pod).list({ labelSelector: 'app=web' })).items).toHaveLength(
      2,
    );
  });
  it('whose second pod a quota refuses', async () => {
    await create(quota);
    await create(workload('StatefulSet', 'web', 3));
    expect(await told('refused-quota')).toMatchInlineSnapshot();
  });
});

describe('a DaemonSet', () => {
  it('that asks for a label which no node has', async () => {
    await create(daemonSet('agent', {}, { spec: { nodeSelector: { disk: 'ssd' } } }));
    expect(await told('daemon-no-node')).toMatchInlineSnapshot();
    await clinic.patch('Node', 'node-2', { metadata: { labels: { disk: 'ssd' } } });
    await expectNoReason();
  });
  it('that taints keep away from all nodes', async () => {
    const tainted = { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } };
    await clinic.patch('Node', 'node-1', tainted);
    await create(daemonSet('agent'));
    await expectNoReason();
    await clinic.patch('Node', 'node-2', tainted);
    expect(await told('daemon-taint')).toMatchInlineSnapshot();
  });
  it('whose update is stuck', async () => {
    await create(daemonSet('agent'));
    await expectNoReason();
    await clinic.patch('DaemonSet', 'agent', withImage('ngnix'));
    expect(await told('rollout-stuck')).toMatchInlineSnapshot();
  });
  it('whose second pod a quota refuses', async () => {
    await create(quota);
    await create(daemonSet('agent'));
    expect(await told('refused-quota')).toMatchInlineSnapshot();
  });
});
