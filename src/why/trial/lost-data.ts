import { message } from '../../base/index.ts';
import type { Volume } from '../../kubernetes/api/index.ts';
import { otherPurpose } from '../mistakes/databases.ts';
import { isWithin } from '../mistakes/mounted-files.ts';
import { remedy } from './remedies.ts';
import type { TrialCause } from './trial-cause.ts';
import { containerIn, type Workload } from './workload.ts';

/** A database's folder that has not outlived its pod. */
export function explainLostData(workload: Workload, name: string, folder: string): TrialCause | undefined {
  const { ref, pod, podPath, spec } = workload;
  const { volumes = [] } = pod;
  const container = containerIn(workload, name);
  const claims = [
    ...(spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata.name),
    ...volumes.flatMap((volume) => (volume.persistentVolumeClaim ? volume.name : [])),
  ];
  const mounts = (container.spec.volumeMounts ?? [])
    .map((mount, index) => ({
      ...mount,
      target: mount.mountPath.replace(/\/$/, ''),
      path: [...container.path, 'volumeMounts', index],
    }))
    .toSorted((a, b) => b.target.length - a.target.length);
  const around = mounts.find(({ target }) => isWithin(folder, target));
  // Pods of a Deployment would all get the same claim.
  const mayGetClaim = ref.kind === 'StatefulSet' || (ref.kind === 'Deployment' && spec.replicas === 1);

  const index = volumes.findIndex((volume) => volume.name === around?.name && !claims.includes(volume.name));
  const volume = volumes[index];
  if (volume !== undefined)
    return {
      id: 'data-ephemeral',
      sentence: message('The database writes to {0}, which does not outlive its pod.', folder),
      more: describeVolume(volume),
      blamed: { object: ref, field: [...podPath, 'volumes', index] },
      remedy: mayGetClaim ? remedy('add-claim', workload, container, around?.target ?? folder, index) : undefined,
    };
  if (around?.target === folder) return undefined;

  // A mount above the folder is no use if the image declares a volume of its own there.
  const beside = mounts.filter(
    (mount) => claims.includes(mount.name) && !mount.readOnly && !otherPurpose.test(mount.target),
  );
  const misplaced = around ?? beside[0];
  if (misplaced !== undefined)
    return {
      id: 'data-beside-volume',
      sentence: message('The database writes to {0}, but its volume is mounted at {1}.', folder, misplaced.target),
      more: around
        ? message(
            'The image has a {0} below that {1}. It hides that part of {2}, and ends with the pod.',
            'VOLUME',
            'mountPath',
            around.name,
          )
        : message('The {0} of {1} is not its data folder.', 'mountPath', misplaced.name),
      blamed: { object: ref, field: [...misplaced.path, 'mountPath'] },
      remedy: around || beside.length === 1 ? remedy('move-mount', workload, misplaced.path, folder) : undefined,
    };

  const sentence = message('The database writes to {0}, which does not outlive its pod.', folder);
  const blamed = { object: ref, field: [...container.path, 'volumeMounts', mounts.length] };
  const used = [...pod.containers, ...(pod.initContainers ?? [])].flatMap(({ volumeMounts = [] }) => volumeMounts);
  const unused = claims.find((claim) => !used.some((mount) => mount.name === claim));
  if (unused !== undefined)
    return {
      id: 'volume-unmounted',
      sentence,
      more: message('The container {0} does not have the claim {1} in its volumeMounts.', name, unused),
      blamed,
      remedy: remedy('mount-claim', workload, container, unused, folder),
    };
  return {
    id: 'data-ephemeral',
    sentence,
    more: message('The container {0} has no volume for that folder in its volumeMounts.', name),
    blamed,
    remedy: mayGetClaim ? remedy('add-claim', workload, container, folder) : undefined,
  };
}

function describeVolume({ name, hostPath, ephemeral }: Volume): TrialCause['more'] {
  return hostPath
    ? message('The volume {0} is a hostPath, which stays behind when the pod moves to another node.', name)
    : message(
        'The volume {0} is of the type {1}, so each pod gets a new one.',
        name,
        ephemeral ? 'ephemeral' : 'emptyDir',
      );
}
