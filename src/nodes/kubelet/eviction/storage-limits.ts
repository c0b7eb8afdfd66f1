import { canonicalQuantity, lastingContainers, type Pod, quantityValue } from '../../../kubernetes/api/index.ts';
import { bytesText, type PodUse, sumOf, totalOf } from './pod-use.ts';

const resource = 'ephemeral-storage';

/** True if the pod says how much it may write. */
export function hasStorageLimit(pod: Pod): boolean {
  return (
    pod.spec.volumes?.some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined) === true ||
    lastingContainers(pod).some(({ resources }) => resources?.limits?.[resource] !== undefined)
  );
}

/** Says which limit of its storage a pod exceeds, if any. Kubernetes: eviction, localStorageEviction. */
export function exceededStorageLimit(use: PodUse): string | undefined {
  const { pod, containers, folders } = use;
  const exceeds = (bytes = 0, limit = '0') => quantityValue(limit) > 0 && bytes > quantityValue(limit);
  const volume = pod.spec.volumes?.find(({ name, emptyDir }) => exceeds(folders.get(name), emptyDir?.sizeLimit));
  if (volume !== undefined)
    return `Usage of EmptyDir volume "${volume.name}" exceeds the limit "${volume.emptyDir?.sizeLimit}". `;
  const specs = lastingContainers(pod);
  const total = sumOf(specs, 'limits', resource);
  const isBinary = specs.some(({ resources }) => resources?.limits?.[resource]?.endsWith('i'));
  if (total > 0 && totalOf(use, 'diskBytes') > total)
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${isBinary ? bytesText(total) : canonicalQuantity(String(total))}. `;
  const spec = specs.find(({ name, resources }) =>
    exceeds(containers.get(name)?.diskBytes, resources?.limits?.[resource]),
  );
  return (
    spec &&
    `Container ${spec.name} exceeded its local ephemeral storage limit "${spec.resources?.limits?.[resource]}". `
  );
}
