import { aggregateText } from '../../../../base/index.ts';
import {
  amountsOf,
  type Container,
  type KubernetesObject,
  type LimitRange,
  type PersistentVolumeClaim,
  type Pod,
  type PodSpec,
  specAmounts,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { ByNamespace } from '../by-namespace.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';
import { claimViolationsOf, violationsOf } from './constraints.ts';

const annotation = 'kubernetes.io/limit-ranger';

type ResourceList = Readonly<Record<string, string>>;

interface Defaults {
  readonly requests: ResourceList;
  readonly limits: ResourceList;
}

/** Gives containers the defaults of their namespace, and checks its limits. Kubernetes: admission/limitranger. */
export function limitRanger(ranges: ResourceCache): AdmissionPlugin {
  const byNamespace = new ByNamespace<LimitRange>(ranges);
  /** The LimitRanges for a request. There are none if the object is being deleted. */
  const rangesFor = (call: AdmissionCall, old: KubernetesObject | undefined): readonly LimitRange[] =>
    old?.metadata.deletionTimestamp === undefined ? byNamespace.get(call.namespace) : [];
  return {
    name: 'LimitRanger',
    handles: ['CREATE pods', 'UPDATE pods/resize', 'CREATE persistentvolumeclaims', 'UPDATE persistentvolumeclaims'],
    admit(call, object, old) {
      if (call.definition.resource !== 'pods') return object;
      let pod = object as Pod;
      for (const range of rangesFor(call, old)) pod = withDefaults(pod, defaultsOf(range));
      return pod;
    },
    validate(call, object, old) {
      for (const range of rangesFor(call, old)) {
        const texts =
          call.definition.resource === 'pods'
            ? podViolations(range, object as Pod)
            : claimViolations(range, object as PersistentVolumeClaim);
        if (texts.length > 0) throw forbid(call, aggregateText(texts));
      }
    },
  };
}

/** Kubernetes: defaultContainerResourceRequirements. */
function defaultsOf({ spec }: LimitRange): Defaults {
  const items = spec.limits.filter(({ type }) => type === 'Container');
  return {
    requests: Object.assign({}, ...items.map((item) => item.defaultRequest)) as ResourceList,
    limits: Object.assign({}, ...items.map((item) => item.default)) as ResourceList,
  };
}

/** Kubernetes: mergePodResourceRequirements. */
function withDefaults(pod: Pod, defaults: Defaults): Pod {
  const notes: string[] = [];
  const merged = (containers: readonly Container[], what: string) =>
    containers.map((container) => withContainerDefaults(container, defaults, what, notes));
  const containers = merged(pod.spec.containers, 'container');
  const initContainers =
    pod.spec.initContainers === undefined ? undefined : merged(pod.spec.initContainers, 'init container');
  if (notes.length === 0) return pod;
  const annotations = { ...pod.metadata.annotations, [annotation]: `LimitRanger plugin set: ${notes.join('; ')}` };
  const spec: PodSpec = { ...pod.spec, containers, ...(initContainers === undefined ? {} : { initContainers }) };
  return { ...pod, metadata: { ...pod.metadata, annotations }, spec };
}

function withContainerDefaults(container: Container, defaults: Defaults, what: string, notes: string[]): Container {
  const { requests, limits } = container.resources ?? {};
  const missing = (given: ResourceList | undefined, wanted: ResourceList) =>
    Object.keys(wanted)
      .filter((name) => given === undefined || !Object.hasOwn(given, name))
      .sort();
  const newRequests = missing(requests, defaults.requests);
  const newLimits = missing(limits, defaults.limits);
  if (newRequests.length === 0 && newLimits.length === 0) return container;
  if (newRequests.length > 0) notes.push(`${newRequests.join(', ')} request for ${what} ${container.name}`);
  if (newLimits.length > 0) notes.push(`${newLimits.join(', ')} limit for ${what} ${container.name}`);
  return {
    ...container,
    resources: {
      ...container.resources,
      ...(newLimits.length === 0 ? {} : { limits: { ...defaults.limits, ...limits } }),
      ...(newRequests.length === 0 ? {} : { requests: { ...defaults.requests, ...requests } }),
    },
  };
}

/** Kubernetes: PodValidateLimitFunc. */
function podViolations({ spec: { limits } }: LimitRange, { spec }: Pod): readonly string[] {
  return limits.flatMap((item) => {
    if (item.type === 'Pod') return violationsOf(item, specAmounts(spec, 'requests'), specAmounts(spec, 'limits'));
    if (item.type !== 'Container') return [];
    return [...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ resources }) =>
      violationsOf(item, amountsOf(resources?.requests), amountsOf(resources?.limits)),
    );
  });
}

function claimViolations({ spec: { limits } }: LimitRange, { spec }: PersistentVolumeClaim): readonly string[] {
  return limits
    .filter(({ type }) => type === 'PersistentVolumeClaim')
    .flatMap((item) => claimViolationsOf(item, amountsOf(spec.resources?.requests)));
}
