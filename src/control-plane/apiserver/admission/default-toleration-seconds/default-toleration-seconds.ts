import { deepFreeze } from '../../../../base/index.ts';
import {
  type KubernetesObject,
  type Pod,
  taintNotReady,
  taintUnreachable,
  type Toleration,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** Kubernetes: --default-not-ready-toleration-seconds, --default-unreachable-toleration-seconds. */
const defaultSeconds = 300;

const notReadyTaint: Toleration = deepFreeze({
  key: taintNotReady,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: defaultSeconds,
});
const unreachableTaint: Toleration = deepFreeze({
  key: taintUnreachable,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: defaultSeconds,
});
/** The tolerations for a pod that has none. All such pods share this list. */
const both: readonly Toleration[] = Object.freeze([notReadyTaint, unreachableTaint]);

/** Lets pods tolerate a lost node for five minutes. Kubernetes: plugin/pkg/admission/defaulttolerationseconds. */
export function defaultTolerationSeconds(): AdmissionPlugin {
  return {
    name: 'DefaultTolerationSeconds',
    handles: ['CREATE pods', 'UPDATE pods'],
    admit(_call, object) {
      const pod = object as Pod;
      const given = pod.spec.tolerations;
      if (given === undefined || given.length === 0)
        return { ...pod, spec: { ...pod.spec, tolerations: both } } as KubernetesObject;
      const notReady = given.some((toleration) => tolerates(toleration, taintNotReady));
      const unreachable = given.some((toleration) => tolerates(toleration, taintUnreachable));
      if (notReady && unreachable) return pod;
      const tolerations = [...given, ...(notReady ? [] : [notReadyTaint]), ...(unreachable ? [] : [unreachableTaint])];
      return { ...pod, spec: { ...pod.spec, tolerations } } as KubernetesObject;
    },
  };
}

function tolerates({ key, effect }: Toleration, taint: string): boolean {
  return (
    (key === taint || key === undefined || key === '') &&
    (effect === 'NoExecute' || effect === undefined || effect === '')
  );
}
