import type { Container, ContainerStatus, Pod } from '../api/index.ts';
import { type PodSource, valueInSpec } from './pod-source.ts';
import type { FieldPath } from './reason.ts';

/** A container of a pod, with its state. */
export interface ContainerView {
  readonly spec: Container;
  readonly status: ContainerStatus;
  /** Its path in the PodSpec. */
  readonly path: FieldPath;
}

/** The containers that have a state, in the order in which they start. */
export function containersOf({ spec, status }: Pod): readonly ContainerView[] {
  const views: ContainerView[] = [];
  const add = (
    field: 'initContainers' | 'containers',
    containers: readonly Container[] = [],
    statuses: readonly ContainerStatus[] = [],
  ) => {
    for (const [index, container] of containers.entries()) {
      const found = statuses.find(({ name }) => name === container.name);
      if (found !== undefined) views.push({ spec: container, status: found, path: [field, index] });
    }
  };
  add('initContainers', spec.initContainers, status?.initContainerStatuses);
  add('containers', spec.containers, status?.containerStatuses);
  return views;
}

/**
 * The path of a container's field in the object that a person writes. Undefined if this object has another container
 * there, e.g. because it has changed since the pod was made.
 */
export function fieldIn(
  source: PodSource | undefined,
  { spec, path }: Pick<ContainerView, 'spec' | 'path'>,
  ...field: FieldPath
): FieldPath | undefined {
  const container = source && (valueInSpec(source, path) as Container | undefined);
  return source && container?.name === spec.name ? [...source.path, ...path, ...field] : undefined;
}
