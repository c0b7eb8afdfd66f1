import { csiNodes, labDriver, type Node, nodes } from '../../api/index.ts';
import type { StartController } from '../shared/context.ts';
import { createUnlessThere } from '../shared/retry.ts';
import { workOn } from './disk-service.ts';

/** How many disks one node can attach. Google's cloud has the same limit. */
const disksPerNodeMax = 127;

/** Says for each node that it has the lab's driver. Upstream, the kubelet does this when a driver's pod registers. */
export const startRegistrar: StartController = (context) => {
  const known = context.informers.informer(csiNodes);
  const isNew = ({ metadata }: Node) => known.lister.getByKey(metadata.name) === undefined;
  const { disposables, look } = workOn(context, context.informers.informer(nodes), isNew, async (node) => {
    await known.waitForSync();
    const { name, uid } = node.metadata;
    if (!isNew(node)) return;
    await createUnlessThere(
      context.client.resource(csiNodes).create({
        apiVersion: 'storage.k8s.io/v1',
        kind: 'CSINode',
        metadata: { name, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] },
        spec: { drivers: [{ name: labDriver, nodeID: name, allocatable: { count: disksPerNodeMax } }] },
      }),
    );
  });
  disposables.add(known.addEventHandler({ onDelete: ({ metadata }) => look(metadata.name) }));
  return disposables;
};
