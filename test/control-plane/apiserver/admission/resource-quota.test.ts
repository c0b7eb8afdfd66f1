import { describe, expect, it } from 'vitest';
import { newStatusError, quotaEvaluatorOf, type ResourceQuota } from '../../../../src/kubernetes/api/index.ts';
import type { ChargeRequest } from '../../../../src/control-plane/apiserver/admission/resource-quota/check-request.ts';
import { Charges } from '../../../../src/control-plane/apiserver/admission/resource-quota/update-quotas.ts';
import type { Clock } from '../../../../src/platform/index.ts';
import { type Client, refusal, simplePod, startServerForPods, lateStore } from '../harness.ts';

/** A quota whose status is as the controller would have it. */
async function createQuota(
  admin: Client,
  name: string,
  spec: object,
  used: Readonly<Record<string, string>>,
): Promise<void> {
  const quota = await admin.create('resourcequotas', { metadata: { name }, spec });
  await admin.update('resourcequotas/status', { ...quota, status: { hard: quota['spec'].hard, used } });
}

describe('ResourceQuota', () => {
  it('never lets a burst of creations through beyond what is allowed', async () => {
    const { admin } = await startServerForPods({ store: lateStore() });
    await createQuota(admin, 'few', { hard: { pods: '10' } }, { pods: '3' });
    const results = await Promise.all(
      Array.from({ length: 100 }, (_, index) => refusal(admin.create('pods', simplePod(`p${index}`)))),
    );
    expect(results.filter((text) => text === 'was not refused')).toHaveLength(7);
    expect(new Set(results.slice(7))).toEqual(
      new Set(
        results
          .slice(7)
          .map(
            (_text, index) =>
              `403 Forbidden: pods "p${index + 7}" is forbidden: exceeded quota: few, requested: pods=1, used: pods=10, limited: pods=10`,
          ),
      ),
    );
    expect((await admin.get('resourcequotas', 'few'))['status']).toEqual({
      hard: { pods: '10' },
      used: { pods: '10' },
    });
  });

  it.each(['3Gi', '9Gi'])('charges a patch once if it has to be tried again (limit %s)', async (limit) => {
    const { admin } = await startServerForPods({ store: lateStore() });
    const resources = (storage: string) => ({ requests: { storage } });
    await admin.create('storageclasses', { metadata: { name: 'big' }, provisioner: 'p', allowVolumeExpansion: true });
    const spec = { accessModes: ['ReadWriteOnce'], storageClassName: 'big', resources: resources('1Gi') };
    const claim = await admin.create('persistentvolumeclaims', { metadata: { name: 'c' }, spec });
    await admin.update('persistentvolumeclaims/status', { ...claim, status: { phase: 'Bound' } });
    await createQuota(admin, 'disk', { hard: { 'requests.storage': limit } }, { 'requests.storage': '1Gi' });
    await Promise.all([
      admin.patch('persistentvolumeclaims', 'c', { spec: { resources: resources('3Gi') } }),
      admin.patch('persistentvolumeclaims', 'c', { metadata: { labels: { comes: 'between' } } }),
    ]);
    expect((await admin.get('resourcequotas', 'disk'))['status'].used).toEqual({ 'requests.storage': '3Gi' });
  });
});

describe('a charge that meets another writer', () => {
  /** Charges one Secret to a quota of 10. Before each of the first writes, somebody else uses one more. */
  async function chargeAmong(used: number, conflicts: number, reason: 'Conflict' | 'Timeout' = 'Conflict') {
    const state = { used, writes: 0 };
    const hard = { secrets: '10' };
    const quota = () => ({
      metadata: { name: 'few' },
      spec: { hard },
      status: { hard, used: { secrets: `${state.used}` } },
    });
    const updateStatus = async ({ status }: ResourceQuota) => {
      const isLate = ++state.writes <= conflicts;
      state.used = isLate ? state.used + 1 : Number(status?.used?.['secrets']);
      if (isLate) throw newStatusError(reason === 'Conflict' ? 409 : 504, reason, 'the quota has changed');
    };
    const quotasOf = () => [quota() as unknown as ResourceQuota];
    const charges = new Charges({ quotasOf, updateStatus }, { nowMs: () => 0 } as Clock, []);
    const definition = { group: '', resource: 'secrets' };
    const call = { definition, operation: 'CREATE', namespace: 'default', objectName: 's', dryRun: false };
    const request = { call, evaluator: quotaEvaluatorOf('', 'secrets'), object: { metadata: { name: 's' } } };
    const answer = await refusal(Promise.resolve(charges.charge(request as unknown as ChargeRequest)));
    return { answer, ...state };
  }

  it('is made again on top of what the other has used', async () => {
    expect(await chargeAmong(0, 3)).toEqual({ answer: 'was not refused', used: 4, writes: 4 });
  });

  it('is refused if the other has used up the quota', async () => {
    expect(await chargeAmong(9, 1)).toEqual({
      answer:
        '403 Forbidden: secrets "s" is forbidden: exceeded quota: few, requested: secrets=1, used: secrets=10, limited: secrets=10',
      used: 10,
      writes: 1,
    });
  });

  it('is not made again after a timeout, because it may have been written', async () => {
    expect(await chargeAmong(0, 1, 'Timeout')).toEqual({
      answer: '504 Timeout: the quota has changed',
      used: 1,
      writes: 1,
    });
  });

  it('fails after four conflicts', async () => {
    expect(await chargeAmong(0, 9)).toEqual({ answer: '409 Conflict: the quota has changed', used: 4, writes: 4 });
  });
});
