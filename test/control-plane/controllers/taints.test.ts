import { expect, it } from 'vitest';
import { newStatusError, type Node, type Taint } from '../../../src/kubernetes/api/index.ts';
import type { ResourceClient } from '../../../src/kubernetes/client/index.ts';
import { swapTaints } from '../../../src/control-plane/controllers/shared/taints.ts';

const taint = (key: string): Taint => ({ key, effect: 'NoSchedule' });
const nodeAt = (resourceVersion: string, ...keys: string[]) =>
  ({ metadata: { name: 'node-1', resourceVersion }, spec: { taints: keys.map(taint) } }) as unknown as Node;

it('a taint is swapped on the node as it is, where another writer was first', async () => {
  let there = nodeAt('7', 'old', 'of-another');
  const nodes = {
    get: async () => there,
    patch: async (_: unknown, { metadata, spec }: Node) => {
      if (metadata.resourceVersion !== there.metadata.resourceVersion)
        throw newStatusError(409, 'Conflict', 'the object has been modified');
      return (there = { ...there, spec } as Node);
    },
  } as unknown as ResourceClient<Node>;
  const swapped = await swapTaints(nodes, nodeAt('6', 'old'), [taint('new')], [taint('old')], 0);
  expect(swapped.spec.taints?.map(({ key }) => key)).toEqual(['of-another', 'new']);
});
