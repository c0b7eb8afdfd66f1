import {
  createFileNode,
  createFolderNode,
  type FileSystemNode,
  type Volume,
  type VolumeWatcher,
} from '../../../linux/kernel/index.ts';

/** What a record says about a node. */
interface NodeFacts {
  readonly kind: FileSystemNode['kind'];
  readonly mode?: number;
  readonly modifiedAtMs?: number;
  readonly uid?: number | undefined;
  readonly gid?: number | undefined;
  readonly lengthBytes?: number;
  readonly target?: string;
}

/**
 * A fact about a volume. Nodes have numbers, like inodes, so moving a large folder takes two records. The root is 1. An
 * entry with the child 0 was removed.
 */
export type ChangeRecord =
  | { readonly node: number; readonly facts: NodeFacts }
  | { readonly node: number; readonly name: string; readonly child: number }
  | { readonly node: number; readonly at: number; readonly bytes: Uint8Array };

interface Changed {
  readonly names: Set<string>;
  readonly blocks: Set<number>;
}

const blockBytes = 4096;
/** The most that the records of a node, of a name and of a block take in a journal. */
const recordBytesMax = { node: 512, name: 2048, block: blockBytes + 128 };

/** Remembers which parts of a volume have changed, and turns them into records and back. */
export class ChangeLog implements VolumeWatcher {
  /** The most that the records of the changes take. It only grows: the journal subtracts what it has saved. */
  changedBytes = 0;
  private readonly volume: Volume;
  private readonly onChange: () => void;
  private readonly changed = new Map<FileSystemNode, Changed>();
  private numbers = new WeakMap<FileSystemNode, number>();
  private lastNumber = 0;
  /** The changes of nodes that have no number yet. They are noted only to be counted once. */
  private changedNew = new WeakMap<FileSystemNode, Changed>();

  constructor(volume: Volume, onChange: () => void) {
    this.volume = volume;
    this.onChange = onChange;
  }

  nodeChanged(node: FileSystemNode, name?: string): void {
    const { names } = this.mark(node);
    if (name === undefined || names.has(name)) return;
    names.add(name);
    this.changedBytes += recordBytesMax.name;
  }

  bytesChanged(node: FileSystemNode, from: number, to: number): void {
    const { blocks } = this.mark(node);
    const before = blocks.size;
    for (let block = Math.floor(from / blockBytes); block * blockBytes < to; block++) blocks.add(block);
    this.changedBytes += (blocks.size - before) * recordBytesMax.block;
  }

  /** Forgets all earlier records: the next ones describe the whole volume. */
  startOver(): void {
    this.changed.clear();
    this.numbers = new WeakMap();
    this.lastNumber = 0;
    this.discover(this.volume.root);
  }

  /**
   * The records of all changes. The caller may pause between two of them, and must copy their bytes before that. When
   * they end, they describe the volume as it is at that moment.
   */
  *records(): Generator<ChangeRecord> {
    for (const [node, { names, blocks }] of this.changed) {
      this.changed.delete(node);
      const number = this.numbers.get(node) ?? 0;
      yield { node: number, facts: factsOf(node) };
      for (const name of names) {
        const child = node.kind === 'folder' ? node.entries.get(name) : undefined;
        if (child !== undefined && !this.numbers.has(child))
          yield { node: this.discover(child), facts: factsOf(child) };
        yield { node: number, name, child: (child && this.numbers.get(child)) ?? 0 };
      }
      for (const block of blocks) {
        const at = block * blockBytes;
        if (node.kind === 'file' && at < node.lengthBytes)
          yield { node: number, at, bytes: node.data.subarray(at, Math.min(at + blockBytes, node.lengthBytes)) };
      }
    }
    this.changedNew = new WeakMap();
  }

  /**
   * Returns a function that carries out records on the volume, which must be empty and not watched yet. If their save
   * is not whole, a file is only as long as the bytes that come, so that no zeros pass for its content.
   */
  replayer(): (record: ChangeRecord, isWhole: boolean) => void {
    const { volume } = this;
    const nodes = new Map<number, FileSystemNode>([[1, volume.root]]);
    return (record, isWhole) => {
      let node = nodes.get(record.node);
      if ('facts' in record) {
        const { kind, lengthBytes = 0, target = '', ...rest } = record.facts;
        node ??=
          kind === 'link'
            ? { kind, target, modifiedAtMs: 0 }
            : (kind === 'file' ? createFileNode : createFolderNode)(volume);
        if (node.kind === 'file' && isWhole) volume.truncate(node, lengthBytes, 0);
        nodes.set(record.node, Object.assign(node, rest));
        this.numbers.set(node, record.node);
        this.lastNumber = Math.max(this.lastNumber, record.node);
      } else if ('bytes' in record) {
        if (node?.kind === 'file') volume.writeAt(node, record.at, record.bytes, node.modifiedAtMs);
      } else if (node?.kind === 'folder') {
        const child = nodes.get(record.child);
        if (child === undefined) node.entries.delete(record.name);
        else node.entries.set(record.name, child);
      }
    };
  }

  /** A node without a number is recorded whole when its folder is. */
  private mark(node: FileSystemNode): Changed {
    this.onChange();
    const all = this.numbers.has(node) ? this.changed : this.changedNew;
    let changed = all.get(node);
    if (changed === undefined) {
      all.set(node, (changed = { names: new Set(), blocks: new Set() }));
      this.changedBytes += recordBytesMax.node;
    }
    return changed;
  }

  private discover(node: FileSystemNode): number {
    const blockCount = node.kind === 'file' ? Math.ceil(node.lengthBytes / blockBytes) : 0;
    this.numbers.set(node, ++this.lastNumber);
    this.changed.set(node, {
      names: new Set(node.kind === 'folder' ? node.entries.keys() : []),
      blocks: new Set(Array(blockCount).keys()),
    });
    return this.lastNumber;
  }
}

function factsOf(node: FileSystemNode): NodeFacts {
  if (node.kind === 'device') return { kind: node.kind };
  const { kind, modifiedAtMs, uid, gid } = node;
  const all = { kind, modifiedAtMs, uid, gid };
  if (node.kind === 'link') return { ...all, target: node.target };
  return node.kind === 'file'
    ? { ...all, mode: node.mode, lengthBytes: node.lengthBytes }
    : { ...all, mode: node.mode };
}
