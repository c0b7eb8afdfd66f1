import { addTo } from '../../../base/index.ts';
import type { ContainerSummary, DockerOverview, Pod } from '../../../kubernetes/api/index.ts';
import { type ImageRow, imageRowsOf } from './image-rows.ts';

/** The containers of one Compose project, or of none, in one network. */
export interface ContainerGroup {
  readonly project: string | undefined;
  readonly network: string;
  readonly containers: readonly ContainerSummary[];
}

/** What the tab *Docker* draws. The newest things come first. */
export interface DockerPicture {
  readonly rows: readonly ImageRow[];
  readonly omittedImages: number;
  readonly groups: readonly ContainerGroup[];
  readonly volumes: readonly { readonly name: string; readonly users: readonly string[] }[];
}

/** Arranges Docker's state, and the pods that use its images. The overview is undefined until Docker is used. */
export function toDockerPicture(overview: DockerOverview['status'] | undefined, pods: Iterable<Pod>): DockerPicture {
  if (overview === undefined) return { rows: [], omittedImages: 0, groups: [], volumes: [] };
  const { containers, networks, volumes, omittedImages } = overview;
  const groups = groupContainers(containers, networks);
  const users = new Map<string, string[]>();
  for (const { name, mounts } of containers)
    for (const { type, source } of mounts) if (type === 'volume') addTo(users, source, name);
  return {
    rows: imageRowsOf({ ...overview, containers: groups.flatMap((group) => group.containers) }, pods),
    omittedImages,
    groups,
    volumes: volumes.map((name) => ({ name, users: users.get(name) ?? [] })),
  };
}

/** A container stands in its first user-defined network. A network without containers is an empty group. */
function groupContainers(containers: readonly ContainerSummary[], userDefined: readonly string[]): ContainerGroup[] {
  const groups = new Map<string, ContainerGroup>();
  for (const container of containers) {
    const { project, networks } = container;
    const network = networks.find((name) => userDefined.includes(name)) ?? networks[0] ?? 'none';
    const key = `${project ?? ''}/${network}`;
    groups.set(key, { project, network, containers: [...(groups.get(key)?.containers ?? []), container] });
  }
  const used = new Set(containers.flatMap(({ networks }) => networks));
  const empty = userDefined.filter((name) => !used.has(name));
  return [...empty.map((network) => ({ project: undefined, network, containers: [] })), ...groups.values()];
}
