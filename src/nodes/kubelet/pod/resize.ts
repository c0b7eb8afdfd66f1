import { jsonEqual } from '../../../base/index.ts';
import { type Container, type PodSpec, quantityMilliValue, quantityValue } from '../../../kubernetes/api/index.ts';
import type { ContainerLimits } from '../../containers/index.ts';

const resizable = ({ initContainers = [], containers }: PodSpec) => [...initContainers, ...containers];

/** A container's requests and limits in a pod's spec. */
export function resourcesIn(spec: PodSpec, name: string): Container['resources'] {
  const hasName = (container: Container) => container.name === name;
  return (spec.containers.find(hasName) ?? spec.initContainers?.find(hasName))?.resources;
}

/** The containers whose requests or limits have changed. */
export function resizedContainers(before: PodSpec, after: PodSpec): readonly Container[] {
  return resizable(after).filter(({ name, resources }) => !jsonEqual(resources, resourcesIn(before, name)));
}

/** True if the container's resizePolicy asks for a restart for a resource that has changed. */
export function needsRestart({ name, resources, resizePolicy = [] }: Container, before: PodSpec): boolean {
  const old = resourcesIn(before, name);
  return resizePolicy.some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      (['requests', 'limits'] as const).some(
        (part) => resources?.[part]?.[resourceName] !== old?.[part]?.[resourceName],
      ),
  );
}

/** What the events of a resize say about it. Kubernetes: kubelet/events, podResizeMessage. */
export function describeResize(spec: PodSpec, generation: number | undefined, error?: string): string {
  const containers = spec.containers.map(({ name, resources }) => ({ name, resources }));
  return JSON.stringify({ containers, generation, error });
}

/** A container's limits, as the runtime takes them. */
export function limitsIn(spec: PodSpec, name: string): ContainerLimits {
  const { cpu, memory } = resourcesIn(spec, name)?.limits ?? {};
  return {
    ...(memory === undefined ? {} : { memoryLimitBytes: quantityValue(memory) }),
    ...(cpu === undefined ? {} : { cpuLimitCores: quantityMilliValue(cpu) / 1000 }),
  };
}
