/** Writes a container's changes to the user's folder, in an order that loses no file if a write fails. */
import { baseName, fileBytes, type FileSystemNode } from '../../../linux/kernel/index.ts';
import type { MachineFolder } from '../../../platform/index.ts';
import type { TreeEntry } from './file-tree.ts';

/** How a path looked on both sides when they were last the same. */
export interface Agreement {
  readonly outside: string;
  readonly inside: string;
  readonly node: FileSystemNode;
}

/** What the saves of a mounted folder share. */
export interface Binding {
  readonly folder: MachineFolder;
  readonly agreed: Map<string, Agreement>;
  /** The rights of each file on the machine. It keeps them if the container moves it. */
  readonly modes: WeakMap<FileSystemNode, number>;
  /** Changes when a file of the container does. */
  versionOf(node: FileSystemNode): string;
  /** Files that have left the container's folder, and may be on their way to another one. The machine keeps them. */
  readonly held: ReadonlySet<FileSystemNode>;
}

/** The paths that a save could not write, each with its file. */
export type Failures = Map<string, { readonly node: FileSystemNode; readonly error: unknown }>;

/** Makes the user's folder equal to a tree. Adds to `failures`, and rejects with the first. */
export async function carryOut(binding: Binding, tree: readonly TreeEntry[], failures: Failures): Promise<void> {
  const { folder, agreed, versionOf } = binding;
  const present = new Map<string, FileSystemNode>();
  // A link never replaces a file. So what it hides in the container stays in the user's folder.
  const hiding = new Map<string, FileSystemNode>();
  for (const { path, node } of tree) {
    if (node?.kind === 'file' || node?.kind === 'folder') present.set(path, node);
    else if (node?.kind === 'link' && agreed.has(path)) hiding.set(path, node);
  }
  const isGone = ([path, { node }]: [string, Agreement]) =>
    present.get(path)?.kind !== node.kind && !stepsTo(path).some((step) => hiding.has(step));
  const gone = () => new Map([...agreed].filter(isGone).sort(([a], [b]) => (a < b ? 1 : -1))); // children first
  const changed = [...present].filter(([path, node]) => {
    const known = agreed.get(path);
    return known?.inside !== versionOf(node) || (known.node !== node && node.kind === 'file');
  });
  await writeAll(binding, new Map(changed), gone(), failures);
  const [failure] = failures.values();
  // Only `docker cp` fails for such a link. The container's own saves go on.
  for (const [path, node] of hiding) failures.set(path, { node, error: new Error(`a link can't replace ${path}`) });
  if (failure !== undefined) throw failure.error; // nothing is removed: it may be the only copy of a file that was moved
  const kept = new Set([...gone()].flatMap(([path, { node }]) => (binding.held.has(node) ? stepsTo(path) : [])));
  for (const [path, { outside }] of gone())
    if (!kept.has(path) && agreed.delete(path)) await folder.remove(path, outside);
}

/** Writes what is `due`, and removes what is `gone` only if it is in the way. A moved file reaches its new place first. */
async function writeAll(
  binding: Binding,
  due: Map<string, FileSystemNode>,
  gone: ReadonlyMap<string, Agreement>,
  failures: Failures,
): Promise<void> {
  const { folder, agreed } = binding;
  const newPaths = new Map(Array.from(due, ([path, node]) => [node, path]));
  // In lower case, because dockerfile and Dockerfile are one file for Windows and macOS.
  const goneAt = new Map<string, string[]>();
  for (const path of gone.keys())
    for (const step of stepsTo(path.toLowerCase())) (goneAt.get(step) ?? goneAt.set(step, []).get(step))?.push(path);
  /** The paths whose `put` has begun and not ended. A move to one of them is a circle. */
  const waiting = new Set<string>();

  /** If the container has moved this file, writes it at its new place or as a spare. Rejects if that fails. */
  const saveMoved = async (path: string) => {
    const node = agreed.get(path)?.node;
    if (node !== undefined && binding.held.has(node)) return writeSpare(binding, path, node);
    const newPath = node?.kind === 'file' ? newPaths.get(node) : undefined;
    if (node === undefined || newPath === undefined || newPath === path) return;
    if (stepsTo(newPath).some((step) => waiting.has(step))) return writeSpare(binding, path, node); // as in a swap
    await put(newPath);
    if (failures.has(newPath)) throw failures.get(newPath)?.error;
  };
  const put = async (path: string): Promise<void> => {
    const node = due.get(path);
    if (node === undefined) return;
    due.delete(path);
    waiting.add(path);
    try {
      for (const step of stepsTo(path)) await put(step);
      const inTheWay = (goneAt.get(path.toLowerCase()) ?? []).filter((old) => agreed.get(old) === gone.get(old));
      for (const old of new Set([path, ...inTheWay])) await saveMoved(old);
      const [failure] = failures.values();
      if (failure !== undefined && inTheWay.length > 0) throw failure.error;
      for (const old of inTheWay) if (agreed.delete(old)) await folder.remove(old, gone.get(old)?.outside ?? '');
      await write(binding, path, node);
    } catch (error) {
      failures.set(path, { node, error });
    }
    waiting.delete(path);
  };
  // First what replaces nothing, then what replaces a file, and last what needs a removal.
  const rankOf = (path: string) => (goneAt.has(path.toLowerCase()) ? 2 : Number(agreed.has(path)));
  for (const rank of [0, 1, 2]) for (const path of [...due.keys()]) if (rankOf(path) <= rank) await put(path);
}

/** Writes a copy under a free name. The container has no such file, so a save without a failure removes it. */
async function writeSpare(binding: Binding, path: string, node: FileSystemNode): Promise<void> {
  const name = spareName(path, (each) => (binding.agreed.get(each)?.node ?? node) === node);
  return write(binding, name, node);
}

/** A name at the top of the folder, for a file that can't be at its own path. */
export function spareName(path: string, isFree: (name: string) => boolean): string {
  for (let count = 1; ; count++) {
    const name = `${baseName(path).slice(0, 50)}.${count}.drydock`;
    if (isFree(name)) return name;
  }
}

async function write({ folder, agreed, modes, versionOf }: Binding, path: string, node: FileSystemNode): Promise<void> {
  const [inside, bytes] = [versionOf(node), node.kind === 'file' ? fileBytes(node) : undefined];
  const outside = await folder.write(path, bytes, agreed.get(path)?.outside, modes.get(node));
  agreed.set(path, { outside, inside, node });
}

/** For a/b/c: a, a/b and a/b/c. */
const stepsTo = (path: string) => path.split('/').map((_, index, parts) => parts.slice(0, index + 1).join('/'));
