import type { JSX } from 'preact';
import type { DockerPicture, ImageRow } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { ContainerColumn } from './container-column.tsx';
import { NodesCard, RegistryCard, StackCard } from './image-cards.tsx';
import type { DockerScene } from './scene.ts';
import { Wires } from './wires.tsx';

/** The least room of each column in pixels, with its gap. */
const columnWidths = {
  cluster: 160,
  registry: 140,
  images: 220,
  containers: 260,
  noContainers: 120,
  ports: 120,
} as const;
/** A stack is indented against its base, up to so many times. */
const indentsMax = 4;

/**
 * The picture, from left to right: the nodes, the registry, and the computer with its images and containers. Where that
 * does not fit, an image's other places stand below it, and the ports inside their cards.
 */
export function Board({ scene, width }: { readonly scene: DockerScene; readonly width: number }): JSX.Element {
  const { rows, groups, volumes, omittedImages } = scene.picture;
  const hasCluster = rows.some(({ nodes }) => nodes.length > 0);
  const hasContainers = groups.length + volumes.length > 0;
  const { cluster, registry, images, containers, noContainers, ports } = columnWidths;
  const spare = width - registry - images - (hasCluster ? cluster : 0) - (hasContainers ? containers : noContainers);
  const isCompact = spare < 0;
  const hasPortColumn =
    spare >= ports && groups.some((group) => group.containers.some((each) => each.ports.length > 0));
  const looks = [
    isCompact ? 'dk-compact' : 'dk-wide',
    hasCluster && 'dk-has-cluster',
    hasContainers && 'dk-has-containers',
    hasPortColumn && 'dk-has-ports',
  ];
  const depths = depthsOf(scene.picture);
  return (
    <div class={['dk-board', ...looks].filter(Boolean).join(' ')} style={{ '--rows': rows.length + 1 }}>
      {hasCluster && <div class="dk-zone dk-cluster">{translate('Cluster')}</div>}
      <div class="dk-zone dk-registry">{translate('Registry')}</div>
      <div class="dk-zone dk-computer">{translate('Docker on your computer')}</div>
      {rows.map((row, index) => (
        <div key={row.digest} class="dk-row" style={{ '--row': index + 2, '--depth': depths.get(row) ?? 0 }}>
          {row.stack && <StackCard stack={row.stack} scene={scene} />}
          {row.registryNames.length > 0 && <RegistryCard row={row} scene={scene} />}
          {row.nodes.length > 0 && <NodesCard row={row} scene={scene} />}
        </div>
      ))}
      {rows.length === 0 && <p class="dk-vacant dk-last">{translate('No images')}</p>}
      {omittedImages > 0 && <p class="dk-vacant dk-last">{translate('{0} more', omittedImages)}</p>}
      <ContainerColumn scene={scene} />
      <Wires scene={scene} isCompact={isCompact} />
    </div>
  );
}

function depthsOf({ rows }: DockerPicture): ReadonlyMap<ImageRow, number> {
  const byId = new Map<string | undefined, number>();
  for (const { stack } of rows.toReversed())
    if (stack !== undefined) byId.set(stack.id, Math.min(indentsMax, (byId.get(stack.base) ?? -1) + 1));
  return new Map(rows.map((row) => [row, byId.get(row.stack?.id) ?? 0]));
}
