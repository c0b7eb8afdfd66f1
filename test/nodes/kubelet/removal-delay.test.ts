import { expect, it } from 'vitest';
import { decodePod, toStaticPod } from '../../../src/nodes/kubelet/static/decode-manifest.ts';
import { Harness } from './harness.ts';

const ownedBy = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'web', uid: 'owner', controller: true }],
});

it('leaves kubectl time to start its watch before it removes a pod of a StatefulSet', async () => {
  const harness = await new Harness().start();
  await harness.bind('web-0', {}, ownedBy('StatefulSet'));
  await harness.bind('web-abcde', {}, ownedBy('ReplicaSet'));
  await harness.delete('web-0');
  await harness.delete('web-abcde');
  await harness.advance(200);
  expect(harness.find('web-abcde')).toBeUndefined();
  expect(harness.states('web-0')['c']).toMatch(/^terminated/);
  await harness.advance(100);
  expect(harness.find('web-0')).toBeUndefined();
});

it('does the same before it replaces a deleted mirror pod', async () => {
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  const pod = toStaticPod(
    decodePod({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec }),
    'node-1',
    'file',
    '/web',
  );
  const harness = await new Harness().start({ filePods: [{ file: '/web', pod }] });
  const uidNow = () => harness.pod('web-node-1').metadata.uid;
  const uid = uidNow();
  await harness.delete('web-node-1');
  await harness.advance(200);
  expect(uidNow()).toBe(uid);
  await harness.advance(100);
  expect(uidNow()).not.toBe(uid);
});
