import { type Disposable, toDisposable } from '../../../base/index.ts';
import type { FileTree } from './file-tree.ts';
import { pathOfPlace } from './inode.ts';

/** A change at an absolute path without links. A folder that is moved is one `created` and one `deleted`, without its files. */
export interface FileChange {
  readonly type: 'created' | 'changed' | 'deleted';
  readonly path: string;
}

/**
 * Reports the changes of a tree in batches, after the calls that made them. A batch names a path once: a file that was
 * replaced is `changed`, and one that came and went is left out. A folder is never `changed`, unless it was replaced.
 */
export function watchTree(tree: FileTree, listener: (changes: readonly FileChange[]) => void): Disposable {
  const types = new Map<string, FileChange['type']>();
  const deliver = () => {
    const changes = [...types].map(([path, type]) => ({ type, path }));
    types.clear();
    if (changes.length > 0) listener(changes);
  };
  const add = (type: FileChange['type'], path: string) => {
    if (types.size === 0) queueMicrotask(deliver);
    const before = types.get(path);
    if (before === 'created' && type === 'deleted') types.delete(path);
    else if (before !== 'created') types.set(path, before === 'deleted' ? 'changed' : type);
  };

  const subscription = tree.onEvent((event) => {
    if (event.type !== 'changed') add(event.type === 'linked' ? 'created' : 'deleted', pathOfPlace(event.place));
    else if (event.inode.kind !== 'folder') for (const place of event.inode.places) add('changed', pathOfPlace(place));
  });
  return toDisposable(() => {
    subscription.dispose();
    types.clear();
  });
}
