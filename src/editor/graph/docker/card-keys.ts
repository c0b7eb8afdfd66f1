import type { ObjectRef } from '../../../kubernetes/api/index.ts';
import type { DockerPicture } from './docker-picture.ts';

/** The key of a card in the tab *Docker*. Images have their id, the registry's entries their digest, and others a name. */
export const dockerCardKey = (
  type: 'container' | 'image' | 'registry' | 'node' | 'volume' | 'network',
  id: string,
): string => `${type}/${id}`;

/** The key of the card that shows an object of the API. Undefined if the picture does not have it. */
export function findDockerCard(
  { rows, groups, volumes }: DockerPicture,
  { kind, name }: ObjectRef,
): string | undefined {
  switch (kind) {
    case 'DockerContainer':
      return groups.some(({ containers }) => containers.some((each) => each.name === name))
        ? dockerCardKey('container', name)
        : undefined;
    case 'DockerVolume':
      return volumes.some((each) => each.name === name) ? dockerCardKey('volume', name) : undefined;
    case 'DockerNetwork':
      return groups.some(({ network }) => network === name) ? dockerCardKey('network', name) : undefined;
    case 'DockerImage':
      return findImageCard(rows, name);
    case 'Pod': {
      const row = rows.find(({ nodes }) => nodes.some(({ pods }) => pods.includes(name)));
      return row && dockerCardKey('node', row.digest);
    }
    default:
      return undefined;
  }
}

/** A DockerImage has a name such as `registry:me~shop:latest`. */
function findImageCard(rows: DockerPicture['rows'], objectName: string): string | undefined {
  const image = objectName.slice(objectName.indexOf(':') + 1).replaceAll('~', '/');
  if (objectName.startsWith('registry:')) {
    const row = rows.find(({ registryNames }) => registryNames.includes(image));
    return row && dockerCardKey('registry', row.digest);
  }
  const stack = rows.find((row) => row.stack?.names.includes(image))?.stack;
  return stack && dockerCardKey('image', stack.id);
}
