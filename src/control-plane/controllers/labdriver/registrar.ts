import { csiNodes, labDriver, type Node, nodes } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { driverWorkers } from './disk-service.ts';

/** How many disks one node can attach. Google's cloud has the same limit. */
const disksPerNodeMax = 127;

/** Says for each node that it has the lab's driver. Upstream, the kubelet does this when a driver's pod registers. */
export const startRegistrar: StartController = (context) => {
  const known = context.informers.informer(csiNodes);
  const isNew = ({ metadata }: Node) => known.lister.getByKey(metadata.name) === undefined;
  const loop = new ControlLoop(context);
  loop.on(known, { onDelete: loop.enqueue });
  return loop.workOn(context.informers.informer(nodes), isNew, register, driverWorkers);

  async function register(node: Node): Promise<void> {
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
  }
};
