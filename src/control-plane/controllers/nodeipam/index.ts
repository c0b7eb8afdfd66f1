import { type Node, nodes } from '../../../kubernetes/api/index.ts';
import { objectReference, reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { whenNeeded } from '../shared/when-needed.ts';
import { strategic } from '../shared/patch-options.ts';

/** Kubernetes: --node-cidr-mask-size. */
const nodeMaskBits = 24;
const byRange = 'podCIDR';

const lacksRange = (node: Node) => (node.spec.podCIDR ?? '') === '';

/**
 * Gives each Node without spec.podCIDR a free range of the cluster's addresses. The lab's machines bring their own, from
 * the low end; this controller begins at the high end. Kubernetes: pkg/controller/nodeipam, the range allocator.
 */
export function nodeIpamController(clusterCidr: string): StartController {
  const start: StartController = (context) => {
    const { client, informers, recorder } = context;
    const loop = new ControlLoop(context);
    const informer = informers.informer(nodes);
    informer.addIndex(byRange, (node) => node.spec.podCIDR);
    /** The ranges that were given out, by the node's name. The watch may not have shown them yet. */
    const given = new Map<string, string>();
    const ranges = rangesOf(clusterCidr);
    loop.on(informer, {
      onAdd: (node) => void (lacksRange(node) && loop.queue.add(node.metadata.name)),
      onDelete: (node) => void given.delete(node.metadata.name),
    });
    return loop.run(reconcile, { concurrency: 1 });

    async function reconcile(name: string): Promise<ReconcileResult> {
      await informer.waitForSync();
      const node = informer.lister.getByKey(name);
      if (node === undefined || !lacksRange(node)) return reconciled;
      const taken = new Set(given.values());
      const range =
        given.get(name) ??
        ranges.findLast((one) => !taken.has(one) && informer.lister.countByIndex(byRange, one) === 0);
      if (range === undefined) {
        const message = `Node ${name} status is now: CIDRNotAvailable`;
        recorder.event(objectReference(nodes, node), 'Normal', 'CIDRNotAvailable', message);
        throw new Error('CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range');
      }
      given.set(name, range);
      const patch = { spec: { podCIDR: range, podCIDRs: [range] } };
      await unlessGone(client.resource(nodes).patch({ name }, patch, strategic));
      return reconciled;
    }
  };
  return whenNeeded(nodes, start, lacksRange);
}

function rangesOf(clusterCidr: string): readonly string[] {
  const [first, second = 0, third = 0, , prefixBits = nodeMaskBits] = clusterCidr.split(/[./]/).map(Number);
  return Array.from({ length: 2 ** (nodeMaskBits - prefixBits) }, (_, index) => {
    const block = second * 256 + third + index;
    return `${first}.${block >> 8}.${block % 256}.0/${nodeMaskBits}`;
  });
}
