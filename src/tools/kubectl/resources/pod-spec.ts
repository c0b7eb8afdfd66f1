import { type JsonObject, literally, ownValue } from '../../../base/index.ts';
import { type Container, type KubernetesObject, type PodSpec, splitApiVersion } from '../../../kubernetes/api/index.ts';

/** Where each kind has the spec of its pods. */
const paths: Readonly<Record<string, readonly string[]>> = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  ...Object.fromEntries(
    ['ReplicationController', 'Deployment', 'DaemonSet', 'ReplicaSet', 'StatefulSet', 'Job'].map((kind) => [
      kind,
      ['spec', 'template', 'spec'],
    ]),
  ),
};

/** Changes an object's pod spec. Throws if it has none. Kubernetes: polymorphichelpers.UpdatePodSpecForObject. */
export function changePodSpec(object: KubernetesObject, change: (spec: PodSpec) => PodSpec): KubernetesObject {
  const path = ownValue(paths, object.kind ?? '');
  if (path === undefined)
    throw new Error(
      `the object is not a pod or does not have a pod template: *${splitApiVersion(object.apiVersion ?? '').version}.${object.kind}`,
    );
  const step = (fields: JsonObject, [key, ...rest]: readonly string[]): JsonObject =>
    key === undefined
      ? (change(fields as unknown as PodSpec) as unknown as JsonObject)
      : { ...fields, [key]: step((fields[key] ?? {}) as JsonObject, rest) };
  return step(object as unknown as JsonObject, path) as unknown as KubernetesObject;
}

/** Changes the containers whose names match a pattern such as `web*`. found: how many there are. */
export function changeContainers(
  spec: PodSpec,
  pattern: string,
  change: (container: Container) => Container,
): { readonly spec: PodSpec; readonly found: number } {
  const fits = new RegExp(`^${pattern.split('*').map(literally).join('.*')}$`, 's');
  let found = 0;
  const changeAll = (containers: readonly Container[] = []) =>
    containers.map((container) => {
      if (!fits.test(container.name)) return container;
      found++;
      return change(container);
    });
  const containers = changeAll(spec.containers);
  const initContainers = changeAll(spec.initContainers);
  return { spec: { ...spec, containers, ...(spec.initContainers === undefined ? {} : { initContainers }) }, found };
}
