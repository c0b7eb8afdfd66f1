import type { Engine } from '../engine.ts';
import { copyOf, type TreeEntry } from '../files/file-tree.ts';
import type { DockerContainer } from './docker-container.ts';

/** A line of `docker diff`. Its path is absolute. */
export interface FileChange extends TreeEntry {
  readonly change: 'added' | 'changed' | 'deleted';
}

/** How a container's files differ from those of its image. */
export async function* diffContainer(
  { format, images, around }: Engine,
  container: DockerContainer,
): AsyncGenerator<FileChange> {
  const image = copyOf(await format.treeOf(images.get(container.record.imageId)));
  for (const { path, node } of await container.changes()) {
    const change = node === undefined ? 'deleted' : image.find(`/${path}`, false) ? 'changed' : 'added';
    yield { path: `/${path}`, node, change };
    await around.pause();
  }
}
