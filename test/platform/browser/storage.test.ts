// @module-tag also-long
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crc32c } from '../../../src/base/index.ts';
import * as names from '../../../src/platform/browser/files/change-names.ts';
import { parseFlags } from '../../../src/platform/browser/files/call-arguments.ts';
import { chunkBytes } from '../../../src/platform/browser/files/file-content.ts';
import { FileError, type FileErrorCode } from '../../../src/platform/browser/files/file-error.ts';
import { FileTree } from '../../../src/platform/browser/files/file-tree.ts';
import type { Inode } from '../../../src/platform/browser/files/inode.ts';
import { inodeAt, lookUp } from '../../../src/platform/browser/files/look-up.ts';
import { OpenFile } from '../../../src/platform/browser/files/open-file.ts';
import { writeDelaysMs } from '../../../src/platform/browser/storage/batch-writer.ts';
import type { Batch, RecordStore, RecordValue } from '../../../src/platform/browser/storage/records.ts';
import { storeTree } from '../../../src/platform/browser/storage/store-tree.ts';
import { createSimulatedClock } from '../../../src/platform/simulated/clock.ts';
import { countOf } from '../../support/gate-sample.ts';

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** A store in memory. A batch runs until the test ends it. */
class TestStore implements RecordStore {
  readonly records: Map<string, RecordValue>;
  claimCount = 0;
  running: { batch: Batch; resolve(): void; reject(error: Error): void } | undefined;

  constructor(records: Iterable<[string, RecordValue]> = []) {
    this.records = structuredClone(new Map(records));
  }

  get = async (key: string) => this.records.get(key);

  async claim() {
    this.claimCount++;
    return structuredClone(this.records);
  }

  write(batch: Batch): Promise<void> {
    expect(this.running).toBeUndefined();
    return new Promise((resolve, reject) => {
      this.running = { batch, resolve, reject };
    });
  }

  /** Commits the running batch, or fails it. Returns the bytes of its chunks. */
  async end(code?: FileErrorCode): Promise<number> {
    const { batch = new Map(), resolve, reject } = this.running ?? {};
    this.running = undefined;
    if (code === undefined) {
      for (const [key, value] of batch)
        if (value === undefined) this.records.delete(key);
        else this.records.set(key, value);
      resolve?.();
    } else reject?.(new FileError(code));
    await nextTurn();
    return [...batch.values()].reduce((sum, value) => sum + (value instanceof Uint8Array ? value.length : 0), 0);
  }
}

/** Starts a tab that stores /home. */
async function startTab(store = new TestStore(), tree = new FileTree(1e7)) {
  const clock = createSimulatedClock(0);
  names.makeFolders(tree, '/tmp', 0o755);
  const storage = await storeTree(tree, ['/home'], store, clock);
  if (storage === 'newer-format') throw new Error(storage);
  const states: string[] = [];
  storage.onState((state) => states.push(state));
  const save = async () => (await Promise.all([storage.flush(), store.end()]))[1];
  return { tree, store, storage, clock, states, save };
}

const reload = async (store: TestStore) => (await startTab(new TestStore(store.records))).tree;

function withFile(tree: FileTree, path: string, flags: string, run: (file: OpenFile) => void): void {
  const file = new OpenFile(tree, path, parseFlags(flags));
  run(file);
  file.close();
}

const write = (tree: FileTree, path: string, sizeBytes: number, flags = 'w') =>
  withFile(tree, path, flags, (file) => file.write(Buffer.alloc(sizeBytes, `${path}${sizeBytes}`)));

const namesAtHome = (tree: FileTree) => [...inodeAt(tree, '/home').children.keys()].sort();

/** All that is stored about /home, as text. */
function describeHome(tree: FileTree): string {
  const firstPaths = new Map<Inode, string>();
  const visit = (path: string, inode: Inode): string[] => {
    if (firstPaths.has(inode)) return [`${path} is ${firstPaths.get(inode)}`];
    firstPaths.set(inode, path);
    const bytes = new Uint8Array(inode.content.sizeBytes);
    inode.content.read(bytes, 0);
    const children = [...inode.children].sort(([a], [b]) => a.localeCompare(b));
    return [
      [path, inode.kind, inode.mode, inode.modifiedAtMs, inode.target, bytes.length, crc32c(bytes)].join(' '),
      ...children.flatMap(([name, child]) => visit(`${path}/${name}`, child)),
    ];
  };
  return visit('/home', inodeAt(tree, '/home')).join('\n');
}

const changes: Record<string, (tree: FileTree, one: string, other: string, size: number) => unknown> = {
  write: (tree, one, _, size) => write(tree, one, size),
  append: (tree, one, _, size) => write(tree, one, size, 'a'),
  patch: (tree, one, _, size) => withFile(tree, one, 'r+', (file) => file.write(Uint8Array.of(1, 2, 3), size)),
  truncate: (tree, one, _, size) => withFile(tree, one, 'r+', (file) => file.truncate(size)),
  mkdir: (tree, one) => names.makeFolders(tree, one, 0o755),
  move: (tree, one, other) => names.move(tree, one, other),
  link: (tree, one, other) => names.makeHardLink(tree, one, other),
  symlink: (tree, one, other) => names.makeSymbolicLink(tree, other, one),
  remove: (tree, one) => names.removeAll(tree, lookUp(tree, one, 'keep')),
  chmod: (tree, one) => tree.update(inodeAt(tree, one), { mode: 0o700 }),
};

describe('the storage of a tab', () => {
  it("has room for a new build's own files after the user has filled it, and no more room than before", async () => {
    const full = await startTab(new TestStore(), new FileTree(1e5));
    expect(() => {
      for (let count = 0; ; count++) write(full.tree, `/home/${count}`, 100);
    }).toThrow('ENOSPC');
    await full.save();

    const { tree } = await startTab(new TestStore(full.store.records), new FileTree(1e5));
    tree.addBeyondLimit(() => write(tree, '/tmp/own', 1e6));
    expect(tree.bytesMax - tree.usedBytes).toBe(full.tree.bytesMax - full.tree.usedBytes);
  });

  it('holds a prefix of the changes after a kill at any moment, with all that was acknowledged', async () => {
    const path = fc.constantFrom('/home/a', '/home/b', '/home/a/a', '/home/b/a', '/tmp/a', '/tmp/a/a');
    const action = fc.constantFrom(
      ...Object.keys(changes),
      'move',
      'flush',
      'flush',
      'commit',
      'ENOSPC',
      'EIO',
      'kill',
    );
    const step = fc.tuple(action, path, path, fc.constantFrom(0, 7, chunkBytes - 1, chunkBytes, chunkBytes + 9));
    const property = fc.property(fc.array(step, { minLength: 50, maxLength: 70 }), async (steps) => {
      let tab = await startTab();
      await tab.save();
      /** The states that a kill may leave. An acknowledgement drops those before it. */
      let allowed = [{ home: describeHome(tab.tree) }];
      for (const [name, one, other, size] of steps) {
        if (name === 'flush') {
          const asked = allowed.at(-1);
          const acknowledge = () => allowed.splice(0, asked ? allowed.indexOf(asked) : 0);
          tab.storage.flush().then(acknowledge, () => undefined);
        } else if (name === 'ENOSPC' || name === 'EIO') await tab.store.end(name);
        else if (name === 'commit') await tab.store.end();
        else if (name === 'kill') {
          await nextTurn();
          tab = await startTab(new TestStore(tab.store.records));
          expect(allowed).toContainEqual({ home: describeHome(tab.tree) });
          allowed = [{ home: describeHome(tab.tree) }];
        } else {
          try {
            changes[name]?.(tab.tree, one, other, size);
          } catch (error) {
            if (!(error instanceof FileError)) throw error;
          }
          allowed.push({ home: describeHome(tab.tree) });
        }
      }

      await tab.store.end();
      await Promise.all([tab.storage.flush(), tab.store.end().then(() => tab.store.end())]);
      expect(describeHome(await reload(tab.store))).toBe(describeHome(tab.tree));
      for (const name of namesAtHome(tab.tree)) changes['remove']?.(tab.tree, `/home/${name}`, '', 0);
      await tab.save();
      expect([...tab.store.records.keys()].sort()).toEqual(['inode/1', 'root:/home', 'version']);
    });
    await fc.assert(property, { numRuns: countOf(12, 600) });
  });

  it('leaves a change for the next batch while one runs, and acknowledges it only then', async () => {
    const { tree, store, storage } = await startTab();
    const acknowledged: string[] = [];
    write(tree, '/home/a', 5);
    const first = describeHome(tree);
    storage.flush().then(() => acknowledged.push('first'), expect.unreachable);
    withFile(tree, '/home/a', 'r+', (file) => file.write(Uint8Array.of(1)));
    storage.flush().then(() => acknowledged.push('second'), expect.unreachable);

    await store.end();
    expect([acknowledged, describeHome(await reload(store))]).toEqual([['first'], first]);
    await store.end();
    expect([acknowledged, describeHome(await reload(store))]).toEqual([['first', 'second'], describeHome(tree)]);
  });

  it('writes one chunk for an append, and no bytes for the rename of a folder', async () => {
    const { tree, save } = await startTab();
    names.makeFolders(tree, '/home/lab', 0o755);
    write(tree, '/home/lab/wal', 10 * chunkBytes + 5);
    expect(await save()).toBe(10 * chunkBytes + 5);
    write(tree, '/home/lab/wal', 5, 'a');
    expect(await save()).toBe(10);
    names.move(tree, '/home/lab', '/home/moved');
    expect(await save()).toBe(0);
  });

  it('rejects a sync while the quota is full, and goes on by itself once there is room', async () => {
    const { tree, store, clock, states } = await startTab();
    write(tree, '/home/a', 5);
    const sync = expect(tree.sync(inodeAt(tree, '/home/a'))).rejects.toMatchObject({ code: 'ENOSPC' });
    await store.end('ENOSPC');
    await sync;
    await tree.sync(inodeAt(tree, '/tmp'));

    await clock.advance(writeDelaysMs.afterFailure);
    await store.end();
    expect(states).toEqual(['full', 'storing']);
    expect(namesAtHome(await reload(store))).toEqual(['a']);
  });

  it('writes nothing more after it was fenced out', async () => {
    const { tree, store, storage, clock, states } = await startTab();
    await clock.advance(writeDelaysMs.usual);
    await store.end('EROFS');
    write(tree, '/home/a', 5);

    await expect(storage.flush()).rejects.toMatchObject({ code: 'EROFS' });
    expect([states, store.running, clock.pendingCount]).toEqual([['stopped'], undefined, 0]);
  });

  it('adds the files that were there before the start, and prefers stored ones', async () => {
    const first = await startTab();
    write(first.tree, '/home/both', 5);
    await first.save();
    const tree = new FileTree(1e7);
    names.makeFolders(tree, '/home/early', 0o755);
    write(tree, '/home/both', 9);
    const second = await startTab(first.store, tree);
    await second.save();

    const last = await reload(first.store);
    expect([namesAtHome(last), inodeAt(last, '/home/both').content.sizeBytes]).toEqual([['both', 'early'], 5]);
    expect(() => names.move(tree, '/home', '/elsewhere')).toThrow('EBUSY');
  });

  it('refuses a newer format without a change', async () => {
    const store = new TestStore([['version', 2]]);
    const clock = createSimulatedClock(0);
    expect(await storeTree(new FileTree(1e7), ['/home'], store, clock)).toBe('newer-format');
    expect([store.claimCount, store.running, clock.pendingCount]).toEqual([0, undefined, 0]);
  });
});
