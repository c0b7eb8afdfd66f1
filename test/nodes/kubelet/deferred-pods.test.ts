import { expect, it } from 'vitest';
import { createDeferred } from '../../../src/base/index.ts';
import type { Pod } from '../../../src/kubernetes/api/index.ts';
import { deferPods } from '../../../src/nodes/kubelet/pod/deferred-pods.ts';

const pod = (uid: string, generation = 1) => ({ metadata: { uid, generation } }) as Pod;

it('adds deferred pods later in their latest state, and others at once', async () => {
  const seen: string[] = [];
  const note = (verb: string, { metadata }: Pod) => seen.push(`${verb} ${metadata.uid} ${metadata.generation}`);
  const { promise: until, resolve } = createDeferred<void>();
  const handler = deferPods({ matches: ({ metadata }) => metadata.uid !== 'app', until }, () => false, {
    onAdd: (added) => note('add', added),
    onUpdate: (_, updated) => note('update', updated),
    onDelete: (deleted) => note('delete', deleted),
  });
  for (const uid of ['dns', 'gone', 'app']) handler.onAdd(pod(uid));
  handler.onUpdate(pod('dns'), pod('dns', 2));
  handler.onDelete(pod('gone'));
  expect(seen).toEqual(['add app 1']);
  resolve();
  await until;
  handler.onDelete(pod('dns', 2));
  handler.onAdd(pod('late'));
  expect(seen).toEqual(['add app 1', 'add dns 2', 'delete dns 2', 'add late 1']);
});
