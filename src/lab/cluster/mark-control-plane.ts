import type { Disposable } from '../../base/index.ts';
import { type RetriedWrites, type Transport, unlessGone } from '../../kubernetes/client/index.ts';

/** On kubeadm's nodes it is also the key of a taint. */
export const controlPlaneLabel = 'node-role.kubernetes.io/control-plane';

/**
 * Labels the node that runs the control plane. A kubelet may not set this label itself. Kubernetes: kubeadm's phase
 * mark-control-plane.
 */
export function markControlPlane(transport: Transport, name: string, writes: RetriedWrites): Disposable {
  const nodes = { group: '', version: 'v1', resource: 'nodes' } as const;
  const watch: Disposable = transport.watch(
    { ...nodes, query: { fieldSelector: `metadata.name=${name}`, resourceVersion: '0' } },
    {
      onEvents(events) {
        const node = events.find(({ type }) => type === 'ADDED')?.object;
        if (node === undefined) return;
        queueMicrotask(() => watch.dispose());
        if (node.metadata.labels?.[controlPlaneLabel] === '') return;
        const body = { metadata: { labels: { [controlPlaneLabel]: '' } } };
        const patch = () =>
          unlessGone(
            transport.request({ ...nodes, verb: 'patch', name, patchType: 'application/merge-patch+json', body }),
          );
        writes.run(`The role label of ${name}`, patch).catch(() => undefined); // the store reports its own failure
      },
      onClose: () => undefined,
    },
  );
  return watch;
}
