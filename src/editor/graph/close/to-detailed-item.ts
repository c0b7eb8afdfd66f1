import { shortText } from '../../../base/index.ts';
import type { Container, KubernetesObject, Pod, Volume } from '../../../kubernetes/api/index.ts';
import type { ContainerDetails, GraphItem, PodDetails, VolumeDetails } from '../graph-item.ts';
import { containerStateOf, initRoleOf } from '../pod-state.ts';
import { toGraphItem } from '../to-graph-item.ts';

/** The kinds that count for the size of a cluster with details. */
export const kindsWithDetails: ReadonlySet<string> = new Set(['Pod', 'Node', 'Service']);

/** A pod shows this many containers and this many volumes, and counts the rest. */
const partsMax = 4;
const textLengthMax = 200;

/** Like toGraphItem, with the details that only the close level draws. Large clusters are sent without them. */
export function toDetailedItem(object: KubernetesObject, apiVersion: string, kind: string): GraphItem | undefined {
  const item = toGraphItem(object, apiVersion, kind);
  switch (item?.kind) {
    case 'Pod':
      return { ...item, details: podDetailsOf(object as Pod) };
    case 'Node': {
      const isControlPlane = object.metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined;
      return { ...item, details: { isControlPlane } };
    }
    default:
      return item;
  }
}

function podDetailsOf(pod: Pod): PodDetails {
  const { spec, status } = pod;
  const all = [...(spec.initContainers ?? []), ...spec.containers];
  const containers = all.map(
    (container): ContainerDetails => ({
      name: container.name,
      image: shortText(container.image ?? '', textLengthMax),
      port: container.ports?.[0]?.containerPort,
      role: spec.containers.includes(container) ? undefined : initRoleOf(container.restartPolicy),
      state: containerStateOf(pod, container.name),
    }),
  );
  // Every pod gets the volume with its token.
  const volumes = (spec.volumes ?? []).filter(({ name }) => !name.startsWith('kube-api-access-'));
  return {
    ip: status?.podIP ?? '',
    containers: containers.slice(-partsMax),
    volumes: volumes.slice(0, partsMax).map((volume) => volumeDetailsOf(volume, all)),
    omitted: Math.max(0, containers.length - partsMax) + Math.max(0, volumes.length - partsMax),
  };
}

function volumeDetailsOf({ name, ...source }: Volume, containers: readonly Container[]): VolumeDetails {
  const mount = containers.flatMap(({ volumeMounts = [] }) => volumeMounts).findLast((each) => each.name === name);
  return {
    type: Object.keys(source)[0] ?? 'emptyDir',
    name: source.persistentVolumeClaim?.claimName ?? source.configMap?.name ?? source.secret?.secretName ?? name,
    mountPath: shortText(mount?.mountPath ?? '', textLengthMax),
  };
}
