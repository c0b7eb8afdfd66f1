import { expect, it, vi } from 'vitest';
import { ChangeCheck } from '../../../../../src/editor/extension/cluster/apply/change-check.ts';
import { hasUnappliedChanges } from '../../../../../src/editor/extension/cluster/apply/unapplied-changes.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';

function onRealCluster(kind: 'ConfigMap' | 'Secret') {
  const object = { apiVersion: 'v1', kind, metadata: { name: 'a' } };
  const request = vi.fn(async (_: object) => ({ ...object, data: { key: 'old' } }));
  const check = new ChangeCheck({ sleep: async () => undefined }, () => undefined);
  const session = { other: {}, transport: { request } };
  const type = async (text: string, watched = object) => {
    const readBody = async () => ({ ...object, data: { key: text } });
    await check.update({
      session,
      resource: { ...resourceRefs[kind], kind },
      object: watched,
      text,
      readBody,
    } as never);
    return check.hasChanges;
  };
  return { object, request, type };
}

it('reads an object once, however much is typed', async () => {
  const { request, type } = onRealCluster('ConfigMap');
  expect([await type('old'), await type('new'), await type('old')]).toEqual([false, true, false]);
  expect(request.mock.calls).toEqual([
    [{ verb: 'get', group: '', version: 'v1', resource: 'configmaps', name: 'a', query: {} }],
  ]);
});

it('skips to the latest of many changes', async () => {
  const { object, request, type } = onRealCluster('ConfigMap');
  const [result] = await Promise.all(['old', 'old', 'old', 'new'].map((text) => type(text, { ...object })));
  expect([result, request.mock.calls.length]).toEqual([true, 2]);
});

it('does not read the Secret of a real cluster', async () => {
  const { request, type } = onRealCluster('Secret');
  await type('new');
  expect(request).not.toHaveBeenCalled();
});

it('reads again after a failure', async () => {
  const { request, type } = onRealCluster('ConfigMap');
  request.mockRejectedValueOnce(new Error('timeout'));
  expect([await type('ne'), await type('new')]).toEqual([false, true]);
});

it('counts a default that is newly written, if the object has another value', () => {
  const manifest = (spec: object) => ({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'a' }, spec });
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(manifest({})) };
  const scaled = { ...manifest({ replicas: 5 }), metadata: { name: 'a', annotations } };
  const changes = [{}, { replicas: 5 }, { replicas: 1 }].map((spec) =>
    hasUnappliedChanges(manifest(spec), scaled as never),
  );
  expect(changes).toEqual([false, false, true]);
});
