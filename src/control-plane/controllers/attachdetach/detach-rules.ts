import {
  attachedName,
  isNodeReady,
  type Node,
  type PersistentVolume,
  type Pod,
  taintOutOfService,
} from '../../../kubernetes/api/index.ts';

/** How long a node that is not healthy may keep a volume. Kubernetes: ReconcilerMaxWaitForUnmountDuration. */
export const unmountWaitMsMax = 6 * 60_000;

/** True if a volume that no pod of the node needs any more can be taken from it. Kubernetes: attachdetach/reconciler. */
export function mayDetach(volume: PersistentVolume | undefined, node: Node | undefined, waitedMs: number): boolean {
  const name = volume && attachedName(volume);
  if (name === undefined || node?.status?.volumesInUse?.includes(name) !== true) return true;
  if (node.spec.taints?.some(({ key }) => key === taintOutOfService)) return true;
  return !isNodeReady(node) && waitedMs >= unmountWaitMsMax;
}

/** True if several nodes may have the volume at the same time. Kubernetes: IsMultiAttachAllowed. */
export function isShareable({ spec }: PersistentVolume): boolean {
  return spec.accessModes?.some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany') === true;
}

/** Tells a pod why it can't have its volume. `users` are the pods on the node that has it. Kubernetes: reportMultiAttachError. */
export function multiAttachText(volumeName: string, users: readonly Pod[]): string {
  const why =
    users.length === 0
      ? "Volume is already exclusively attached to one node and can't be attached to another"
      : `Volume is already used by pod(s) ${users.map(({ metadata }) => metadata.name).join(', ')}`;
  return `Multi-Attach error for volume "${volumeName}" ${why}`;
}
