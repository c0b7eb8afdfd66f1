import {
  type Amounts,
  amountsOf,
  type KubernetesObject,
  type Pod,
  type PodSpec,
  type RuntimeClass,
  sameAmounts,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid, forbidEarly } from '../forbidden.ts';
import { mergeTolerations } from './merge-tolerations.ts';

const mismatch = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

/** Gives a pod the overhead and the scheduling rules of its runtime class. Kubernetes: admission/runtimeclass. */
export function runtimeClass(classes: ResourceCache): AdmissionPlugin {
  const classOf = (call: AdmissionCall, { spec }: Pod): RuntimeClass | undefined => {
    if (spec.runtimeClassName === undefined) return undefined;
    const found = classes.objects.get('', spec.runtimeClassName)?.object as RuntimeClass | undefined;
    if (found === undefined)
      throw forbidEarly(call, `pod rejected: RuntimeClass ${JSON.stringify(spec.runtimeClassName)} not found`);
    return found;
  };
  return {
    name: 'RuntimeClass',
    handles: ['CREATE pods'],
    admit(call, object) {
      const pod = object as Pod;
      const found = classOf(call, pod);
      if (found === undefined) return pod;
      const spec = withScheduling(call, withOverhead(call, pod.spec, found), found);
      return spec === pod.spec ? pod : ({ ...pod, spec } as KubernetesObject);
    },
    validate(call, object) {
      const pod = object as Pod;
      const overhead = classOf(call, pod)?.overhead;
      if (overhead === undefined && pod.spec.overhead === undefined) return;
      if (overhead === undefined)
        throw forbid(call, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead');
      if (!sameAmounts(amountsOf(overhead.podFixed), amountsOf(pod.spec.overhead))) throw forbid(call, mismatch);
    },
  };
}

function withOverhead(call: AdmissionCall, spec: PodSpec, { overhead }: RuntimeClass): PodSpec {
  if (overhead === undefined) return spec;
  const given: Amounts = amountsOf(spec.overhead);
  if (given.size > 0 && !sameAmounts(given, amountsOf(overhead.podFixed))) throw forbidEarly(call, mismatch);
  return overhead.podFixed === undefined ? spec : { ...spec, overhead: overhead.podFixed };
}

function withScheduling(call: AdmissionCall, spec: PodSpec, { scheduling }: RuntimeClass): PodSpec {
  if (scheduling === undefined) return spec;
  const given = spec.nodeSelector ?? {};
  for (const [key, value] of Object.entries(scheduling.nodeSelector ?? {})) {
    if (!Object.hasOwn(given, key) || given[key] === value) continue;
    throw forbidEarly(
      call,
      `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${given[key] ?? ''}`,
    );
  }
  const nodeSelector = { ...given, ...scheduling.nodeSelector };
  const tolerations = mergeTolerations(spec.tolerations ?? [], scheduling.tolerations ?? []);
  return {
    ...spec,
    ...(Object.keys(nodeSelector).length === 0 ? {} : { nodeSelector }),
    ...(tolerations.length === 0 ? {} : { tolerations }),
  };
}
