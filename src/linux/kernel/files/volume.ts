import {
  createFileNode,
  createFolderNode,
  FileError,
  type FileNode,
  type FileSystemNode,
  type FolderNode,
  fileBytes,
  limitError,
  linkBytes,
  setOwner,
} from './inodes.ts';

/**
 * The size of one emptyDir, and of one file, in bytes. It is enough for a teaching lab,
 * and keeps a program from filling the host's memory.
 */
const volumeBytesMax = 64 * 1024 * 1024;
/** The size of a volume that starts as another tree, such as a container's own layer. An app's node_modules fit. */
const layerBytesMax = 256 * 1024 * 1024;
/** How many files and folders one volume may create. */
const volumeNodesMax = 50_000;
/** What a file, folder or link counts in a pool, besides its content. */
const nodeBytes = 512;
/** What a saved volume adds at most: headers to the content, and the name and the padding to each node. */
const storedFactor = 1.05;
const storedNodeBytes = 2048;

/** A limit that several volumes share. */
export interface VolumePool {
  usedBytes: number;
  readonly bytesMax: number;
}

/** Is told about each change of a volume, in the same turn of the event loop. */
export interface VolumeWatcher {
  /** The owner, mode, time or length has changed. With a name: also that entry of the folder. */
  nodeChanged(node: FileSystemNode, name?: string): void;
  bytesChanged(node: FileNode, from: number, to: number): void;
}

/**
 * A tree of files with one owner. It starts as another tree (an image's), without copying it. Before a node is changed,
 * it and the folders above it are copied: copy on write.
 */
export class Volume {
  /** The limit for one file in memory. */
  static readonly fileBytesMax: number = volumeBytesMax;
  root: FolderNode;
  readOnly: boolean;
  bytesMax: number;
  usedBytes = 0;
  pool: VolumePool | undefined;
  watcher: VolumeWatcher | undefined;
  /** The open files that write here, except those that append, as a log's does. Kept only while there is a watcher. */
  writers: Set<{ readonly node: FileNode }> | undefined;
  /** Resolves when all changes so far are on the machine's disk. Undefined: the volume is only in memory. */
  sync: (() => Promise<void>) | undefined;
  /** The same for a volume that is saved as a whole. That takes too long for each fsync, so only `sync` waits for it. */
  slowSync: (() => Promise<void>) | undefined;
  /**
   * Reserves room on the machine's disk for a change of so many bytes. They are negative for a removal. False: the
   * change could not be saved. Undefined: the volume is only in memory.
   */
  reserveRoom: ((bytes: number) => boolean) | undefined;
  /** Is told before the volume grows, and when it refuses to. */
  onGrowth: ((isFull: boolean) => void) | undefined;
  /** Only a volume whose files are not in memory has this. It renames in one step. Throws FileError. */
  declare readonly move?: (from: FolderNode, oldName: string, to: FolderNode, newName: string) => void;
  /** Only a volume that other terminals write too has this. No other call gives the same string. */
  declare readonly uniqueName?: () => string;
  /** True if a refusal names the limit. Otherwise it looks like a full disk, as a container expects. */
  private readonly namesLimits: boolean;
  private madeNodes = 0;
  private isLimited = true;

  constructor(
    root?: FolderNode,
    options: {
      readonly readOnly?: boolean;
      readonly bytesMax?: number;
      readonly pool?: VolumePool;
      readonly namesLimits?: boolean;
    } = {},
  ) {
    this.pool = options.pool;
    this.namesLimits = options.namesLimits ?? false;
    this.root = root ?? createFolderNode(this, 0o777);
    this.readOnly = options.readOnly ?? false;
    this.bytesMax = options.bytesMax ?? (root === undefined ? volumeBytesMax : layerBytesMax);
  }

  /** What the volume counts in its pool. */
  get weightBytes(): number {
    return this.usedBytes + this.madeNodes * nodeBytes;
  }

  /** The most that a file with the whole volume needs, be it a journal or a tar archive. */
  get storedBytesMax(): number {
    return Math.ceil(this.usedBytes * storedFactor) + (this.madeNodes + 1) * storedNodeBytes;
  }

  /** Call it before each change. Throws ENOSPC if the machine's disk has no room to save that change. */
  demandRoom(bytes = 0): void {
    if (this.reserveRoom?.(bytes) === false && this.isLimited) throw new FileError('ENOSPC');
  }

  /** Lets `fill` put back earlier files, without limits, and then counts them. */
  async restore(fill: () => Promise<void>): Promise<void> {
    const { pool, bytesMax } = this;
    this.leavePool();
    this.bytesMax = Number.POSITIVE_INFINITY;
    await fill();
    [this.usedBytes, this.madeNodes, this.bytesMax, this.pool] = [0, -1, bytesMax, pool];
    const seen = new Set<FileSystemNode>();
    const todo: FileSystemNode[] = [this.root];
    for (let node = todo.pop(); node !== undefined; node = todo.pop()) {
      this.madeNodes++;
      this.usedBytes += node.kind === 'file' ? node.lengthBytes : linkBytes(node);
      if (node.kind === 'file' && seen.has(node)) node.names = (node.names ?? 1) + 1;
      seen.add(node);
      if (node.kind === 'folder')
        for (const name of node.entries.keys()) todo.push(node.entries.get(name) as FileSystemNode);
    }
    if (pool !== undefined) pool.usedBytes += this.weightBytes;
  }

  /** Does work that must succeed on a full volume too. What it adds is counted. */
  beyondLimits<T>(work: () => T): T {
    this.isLimited = false;
    try {
      return work();
    } finally {
      this.isLimited = true;
    }
  }

  /** Gives back all that the volume counts in its pool. */
  leavePool(): void {
    this.share(-this.weightBytes);
    this.pool = undefined;
  }

  /** Returns a node that this volume may change: the node itself, or a copy. */
  ownFolder(node: FolderNode): FolderNode {
    if (node.owner === this) return node;
    const copy = createFolderNode(this, node.mode, node.modifiedAtMs);
    for (const name of node.entries.keys()) {
      const entry = node.entries.get(name);
      if (entry !== undefined) copy.entries.set(name, entry);
    }
    setOwner(copy, node.uid ?? 0, node.gid ?? 0);
    return copy;
  }

  ownFile(node: FileNode): FileNode {
    if (node.owner === this) return node;
    if (node.generate !== undefined) throw new FileError('EACCES');
    this.demandRoom(node.lengthBytes);
    this.take(node.lengthBytes);
    const copy = createFileNode(this, node.data.slice(0, node.lengthBytes), node.mode, node.modifiedAtMs);
    setOwner(copy, node.uid ?? 0, node.gid ?? 0);
    return copy;
  }

  /** Counts bytes as used. Throws ENOSPC if the volume is full. */
  take(bytes: number): void {
    if (this.usedBytes + bytes > this.bytesMax) this.refuse();
    this.onGrowth?.(false);
    this.share(bytes);
    this.usedBytes += bytes;
  }

  give(bytes: number): void {
    this.share(-Math.min(bytes, this.usedBytes));
    this.usedBytes = Math.max(0, this.usedBytes - bytes);
  }

  /** Counts a new name, and the bytes that come with it. Throws ENOSPC, and has then counted nothing. */
  countNode(bytes = 0): void {
    if (this.madeNodes >= volumeNodesMax) this.refuse(`one terminal may add ${volumeNodesMax} files to this folder`);
    if (bytes > 0 && this.usedBytes + bytes > this.bytesMax) this.refuse();
    this.share(nodeBytes + bytes);
    this.usedBytes += bytes;
    this.madeNodes++;
  }

  forgetNode(): void {
    if (this.madeNodes > 0) this.share(-nodeBytes);
    this.madeNodes = Math.max(0, this.madeNodes - 1);
  }

  /** Writes at a position and makes the file longer if needed. Throws ENOSPC. */
  writeAt(node: FileNode, position: number, chunk: Uint8Array, nowMs: number): void {
    const end = position + chunk.length;
    if (end > volumeBytesMax) this.refuse(`a file in memory may have ${volumeBytesMax / 1024 ** 2} MiB`);
    this.demandRoom(end - Math.min(position, node.lengthBytes));
    if (end > node.lengthBytes) this.take((end - node.lengthBytes) * (node.names ?? 1));
    this.watcher?.bytesChanged(node, Math.min(position, node.lengthBytes), end);
    if (end > node.data.length) {
      const grown = new Uint8Array(
        Math.min(Math.max(end, node.data.length * 2, 256), Math.max(end, this.bytesMax), volumeBytesMax),
      );
      grown.set(node.data.subarray(0, node.lengthBytes));
      node.data = grown;
    } else if (position > node.lengthBytes) {
      node.data.fill(0, node.lengthBytes, position); // the gap reads as zeros
    }
    node.data.set(chunk, position);
    node.lengthBytes = Math.max(node.lengthBytes, end);
    node.modifiedAtMs = nowMs;
  }

  /** Writes at the end of a file. Throws ENOSPC. */
  append(node: FileNode, chunk: Uint8Array, nowMs: number): void {
    this.writeAt(node, node.lengthBytes, chunk, nowMs);
  }

  /** Gives a file new content in one step, without copying it. Throws ENOSPC, and has then changed nothing. */
  replace(node: FileNode, data: Uint8Array): void {
    const growth = (data.length - node.lengthBytes) * (node.names ?? 1);
    this.demandRoom(data.length);
    if (growth > 0) this.take(growth);
    else this.give(-growth);
    [node.data, node.lengthBytes] = [data, data.length];
    this.watcher?.bytesChanged(node, 0, data.length);
  }

  /** Gives a file the content of another, which is not used any more. Throws ENOSPC, and has then changed nothing. */
  overwrite(node: FileNode, content: FileNode, nowMs: number): void {
    this.replace(node, fileBytes(content));
    node.modifiedAtMs = nowMs;
  }

  truncate(node: FileNode, lengthBytes: number, nowMs: number): void {
    if (lengthBytes <= node.lengthBytes) this.demandRoom(lengthBytes - node.lengthBytes);
    if (lengthBytes < node.lengthBytes) {
      this.give((node.lengthBytes - lengthBytes) * (node.names ?? 1));
      node.data = node.data.slice(0, lengthBytes);
      node.lengthBytes = lengthBytes;
    } else if (lengthBytes > node.lengthBytes) {
      this.writeAt(node, lengthBytes, new Uint8Array(0), nowMs);
    }
    node.modifiedAtMs = nowMs;
    this.watcher?.nodeChanged(node);
  }

  private refuse(limit = `one terminal may add ${this.bytesMax / 1024 ** 2} MiB to this folder`): void {
    if (!this.isLimited) return;
    this.onGrowth?.(true);
    throw this.namesLimits ? limitError(limit) : new FileError('ENOSPC');
  }

  private share(bytes: number): void {
    const { pool } = this;
    if (pool === undefined) return;
    if (this.isLimited && bytes > 0 && pool.usedBytes + bytes > pool.bytesMax) throw new FileError('ENOSPC');
    pool.usedBytes += bytes;
  }
}
