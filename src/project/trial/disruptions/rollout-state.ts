import { isPodReady, type KubernetesObject, type Pod } from '../../../kubernetes/api/index.ts';
import { readiness } from '../../../tools/helm/index.ts';
import { wantedPodsOf } from '../../observe/workload-state.ts';

/** True if a pod is ready and not terminating. */
export const isServing = (pod: Pod): boolean => isPodReady(pod) && pod.metadata.deletionTimestamp === undefined;

/** True if a workload has rolled out its template, and has just its ready pods. `pods` includes terminating ones. */
export const isRolledOut = (kind: string, workload: KubernetesObject, pods: readonly Pod[]): boolean =>
  pods.length === wantedPodsOf(workload) &&
  pods.every(isServing) &&
  readiness({ ...workload, kind }, true).status === 'Current';
