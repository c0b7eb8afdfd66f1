import type { KubernetesObject, Pod, PriorityClass } from '../../../../kubernetes/api/index.ts';
import { newForbidden } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { defaultClassOf } from '../default-class.ts';
import { forbidEarly } from '../forbidden.ts';

const defaultPolicy = 'PreemptLowerPriority';

/** Gives pods the number that belongs to their priority class. Kubernetes: plugin/pkg/admission/priority. */
export function priority(classes: ResourceCache): AdmissionPlugin {
  const defaultClass = defaultClassOf<PriorityClass>(
    classes,
    (each) => each.globalDefault === true,
    (a, b) => a.value - b.value,
  );
  return {
    name: 'Priority',
    handles: [
      'CREATE pods',
      'UPDATE pods',
      'CREATE priorityclasses.scheduling.k8s.io',
      'UPDATE priorityclasses.scheduling.k8s.io',
    ],
    validate(call, object) {
      const { globalDefault, metadata } = object as PriorityClass;
      if (call.definition.kind !== 'PriorityClass' || globalDefault !== true) return;
      const other = defaultClass();
      if (other === undefined || (call.operation === 'UPDATE' && other.metadata.name === metadata.name)) return;
      throw newForbidden(
        call.definition,
        metadata.name,
        `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`,
      );
    },
    admit(call, object, old) {
      if (call.definition.kind !== 'Pod') return object;
      const pod = object as Pod;
      if (call.operation === 'UPDATE') return withKept(pod, old as Pod);
      const { spec } = pod;
      const name = spec.priorityClassName ?? '';
      const found = name === '' ? defaultClass() : (classes.objects.get('', name)?.object as PriorityClass | undefined);
      if (name !== '' && found === undefined) throw forbidEarly(call, `no PriorityClass with name ${name} was found`);
      const value = found?.value ?? 0;
      const policy = found?.preemptionPolicy ?? defaultPolicy;
      if (spec.priority !== undefined && spec.priority !== value) {
        throw forbidEarly(
          call,
          `the integer value of priority (${spec.priority}) must not be provided in pod spec; priority admission controller computed ${value} from the given PriorityClass name`,
        );
      }
      if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy) {
        throw forbidEarly(
          call,
          `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} from the given PriorityClass name`,
        );
      }
      return {
        ...pod,
        spec: {
          ...spec,
          ...(found && { priorityClassName: found.metadata.name }),
          priority: value,
          preemptionPolicy: policy,
        },
      } as KubernetesObject;
    },
  };
}

/** If an update leaves out these fields, they keep their values. */
function withKept(pod: Pod, old: Pod): KubernetesObject {
  const { spec } = pod;
  const { priority: value, preemptionPolicy } = old.spec;
  if (
    (spec.priority !== undefined || value === undefined) &&
    (spec.preemptionPolicy !== undefined || preemptionPolicy === undefined)
  )
    return pod;
  return {
    ...pod,
    spec: {
      ...spec,
      ...(spec.priority === undefined && value !== undefined ? { priority: value } : {}),
      ...(spec.preemptionPolicy === undefined && preemptionPolicy !== undefined ? { preemptionPolicy } : {}),
    },
  } as KubernetesObject;
}
