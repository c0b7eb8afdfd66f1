import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Call } from './command.ts';
import { boolean, type FlagValues, readBy } from '../../shared/index.ts';

/** Stores the command line in the object; `rollout history` shows it. Kubernetes: genericclioptions.RecordFlags. */
export const recordFlag = {
  record: boolean('Keep this command line with the object', { deprecated: '--record will be removed in the future' }),
  ...readBy({ recorded }),
};

/** The object, with the command line in an annotation if --record is given. */
function recorded(
  { record }: FlagValues<typeof recordFlag>,
  { commandLine }: Call<typeof recordFlag>,
  object: KubernetesObject,
): KubernetesObject {
  if (!record) return object;
  const annotations = { ...object.metadata.annotations, 'kubernetes.io/change-cause': commandLine };
  return { ...object, metadata: { ...object.metadata, annotations } };
}
