import type { PersistentVolume } from '../../../kubernetes/api/index.ts';

/** Says whose data a recycler pod deletes: the uid of the claim. */
export const recycledClaim = 'lab.drydock.dev/recycled-claim';

/**
 * The pod that empties a volume. Undefined: only hostPath and NFS volumes can be recycled. Kubernetes:
 * NewPersistentVolumeRecyclerPodTemplate.
 */
export function recyclerPod({ metadata, spec: { hostPath, nfs, claimRef } }: PersistentVolume) {
  const source = hostPath ? { hostPath } : nfs && { nfs };
  if (source === undefined) return undefined;
  const script = 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1';
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      namespace: 'default',
      name: `recycler-for-${metadata.name}`,
      annotations: { [recycledClaim]: claimRef?.uid ?? '' },
    },
    spec: {
      activeDeadlineSeconds: hostPath ? 60 : 300,
      restartPolicy: 'Never',
      volumes: [{ name: 'vol', ...source }],
      containers: [
        {
          name: 'pv-recycler',
          image: 'busybox',
          command: ['/bin/sh', '-c', script],
          volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
        },
      ],
    },
  };
}
