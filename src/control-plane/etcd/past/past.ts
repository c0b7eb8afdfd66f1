import { createMutex, type Disposable, messageOf } from '../../../base/index.ts';
import type { Clock, Disk } from '../../../platform/index.ts';
import type { ReviveValue } from '../commands.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { removeStoreFiles } from '../remove-files.ts';
import { type RangeRequest, type RangeResult, StoreError } from '../store.ts';
import { storeFiles } from '../wal/file-names.ts';
import { compressed } from './compressed.ts';
import { countToRemove, firstRevision, type PlacedFile, readSegment, segmentOf } from './segment.ts';
import { thinned } from './thinned.ts';

/** The files of the past together have at most this length. */
const pastBytesMax = 128 * 1024 * 1024;
/** A larger file is not kept, because reading it would need too much time and memory. */
const fileBytesMax = 32 * 1024 * 1024;
/** The next file is taken over after this time. */
const takeMs = 10_000;
/** A segment that was read stays in memory for so long after its last use. */
const idleMs = 60_000;
/** The folder for the last damaged file. */
const aside = 'damaged';

export interface PastOptions {
  /** A folder for the past alone. */
  readonly disk: Disk;
  readonly clock: Clock;
  /** Keys that start with one of these are not kept. */
  readonly leaveOut: readonly string[];
  /** Called with one line if a part of the past is lost. */
  readonly onProblem: (line: string) => void;
  /** Default 128 MiB. */
  readonly bytesMax?: number;
}

/** The revisions that the store has compacted, as far as its old files have them. */
export interface Past {
  /** No older revision can be read. */
  readonly earliestRevision: number;
  /** Reads at an old revision. Throws StoreError compacted if it is gone. */
  range(request: RangeRequest): Promise<RangeResult>;
  /**
   * Says that a newer snapshot has replaced logs and snapshots. They are taken over one after the other, while the store
   * has other things to do.
   */
  takeReplaced(): void;
  /** Waits until the current file is taken over. The next start continues with the others. */
  close(): Promise<void>;
}

/**
 * Keeps the old logs and snapshots of a store, which has them in `live`. So the past costs nothing while the store
 * writes. The store never reads these files itself.
 */
export function openPast(options: PastOptions, live: Disk, revive: ReviveValue): Past {
  const { disk, clock, onProblem, leaveOut, bytesMax = pastBytesMax } = options;
  const isKept = (key: string) => !leaveOut.some((prefix) => key.startsWith(prefix));
  let earliestRevision = Number.POSITIVE_INFINITY;
  let loaded: { readonly start: number; readonly mvcc: Mvcc } | undefined;
  let idle: Disposable | undefined;
  let timer: Disposable | undefined;
  let isClosing = false;
  /** Everything here runs one after the other. */
  const inTurn = createMutex();

  const fail = (error: unknown) => onProblem(`the past can't be kept: ${messageOf(error)}`);

  const filesOn = async (place: Disk): Promise<readonly PlacedFile[]> => {
    const names = await place.list('');
    return [...storeFiles(names, 'snapshot'), ...storeFiles(names, 'log')]
      .map((file) => ({ ...file, disk: place }))
      .sort((a, b) => a.revision - b.revision);
  };
  /** All files in order. For a moment, a file can be in both places. */
  const allFiles = async () => {
    const kept = await filesOn(disk);
    const own = new Set(kept.map(({ kind, revision }) => `${kind} ${revision}`));
    const others = (await filesOn(live)).filter(({ kind, revision }) => !own.has(`${kind} ${revision}`));
    return [...kept, ...others].sort((a, b) => a.revision - b.revision);
  };
  const findEarliest = async () => {
    const files = await allFiles();
    const first = files.find(({ kind, revision }) => kind === 'snapshot' || revision === firstRevision);
    earliestRevision = first?.revision ?? Number.POSITIVE_INFINITY;
  };
  /** Removes kept files up to a revision, including it. */
  const forget = async (revision: number) => {
    for (const file of await filesOn(disk)) if (file.revision <= revision) await disk.remove(file.name);
    if ((loaded?.start ?? Number.POSITIVE_INFINITY) <= revision) loaded = undefined;
  };

  const take = async (file: PlacedFile, untilRevision: number) => {
    try {
      const bytes = (await lengthOf(file)) > fileBytesMax ? undefined : await live.read(file.name);
      if (bytes === undefined) throw new Error(`${file.name} is too large to be kept`);
      const name = file.format === 2 ? file.name : `${file.name}.v2`;
      await disk.writeAtomic(name, inSlices(compressed(thinned(bytes, file, untilRevision, isKept))));
    } catch (error) {
      onProblem(`the past before revision ${untilRevision} is gone: ${messageOf(error)}`);
      await forget(file.revision);
    }
  };
  /** The files that the store needs no more: those before its newest snapshot. */
  const replacedFiles = async (): Promise<readonly (PlacedFile & { readonly untilRevision: number })[]> => {
    const files = await filesOn(live);
    const logs = files.filter(({ kind }) => kind === 'log');
    const newest = files.findLast(({ kind }) => kind === 'snapshot')?.revision ?? 0;
    return files.flatMap((file) => {
      const next = file.kind === 'log' ? logs[logs.indexOf(file) + 1]?.revision : file.revision;
      return file.revision < newest && next !== undefined && next <= newest ? [{ ...file, untilRevision: next }] : [];
    });
  };
  /** Takes over one file. Others wait, so that this costs nothing while many writes come. */
  const takeNext = async () => {
    const [file, ...others] = await replacedFiles();
    if (file === undefined || isClosing) return;
    await take(file, file.untilRevision);
    await live.remove(file.name).catch(() => undefined); // another program has it open: tried again later
    if (others.length > 0) plan();
    else await findEarliest();
  };
  const plan = () => {
    timer ??= clock.schedule(takeMs, () => {
      timer = undefined;
      inTurn(takeNext).catch(fail);
    });
  };
  /** Removes the oldest segments until the others fit. */
  const shrink = async () => {
    const files = [...(await filesOn(disk)), ...(await replacedFiles())].sort((a, b) => a.revision - b.revision);
    const sizes = await Promise.all(files.map(lengthOf));
    for (const file of files.slice(0, countToRemove(files, sizes, bytesMax))) await file.disk.remove(file.name);
    await findEarliest();
  };

  const load = async (revision: number): Promise<Mvcc> => {
    if (loaded !== undefined && loaded.start <= revision && revision <= loaded.mvcc.revision) return loaded.mvcc;
    loaded = undefined;
    const files = await allFiles();
    const segment = segmentOf(files, revision);
    if (segment === undefined) throw new StoreError('compacted');
    const start = segment.snapshot?.revision ?? firstRevision;
    const end = files.find((file) => file.kind === 'snapshot' && file.revision > start)?.revision;
    const read = await readSegment(segment, end, isKept, revive, clock);
    if (read instanceof Mvcc) {
      if (read.revision < revision) throw new StoreError('compacted');
      loaded = { start, mvcc: read };
      return read;
    }
    if (read.bytes !== undefined && read.file.disk === disk) {
      onProblem(`${read.file.name} is damaged, so the past before revision ${end ?? revision} is gone`);
      await removeStoreFiles(disk, aside);
      await disk.writeAtomic(`${aside}/${read.file.name}`, read.bytes);
      await forget((end ?? revision) - 1);
      await findEarliest();
    }
    throw new StoreError('compacted');
  };

  inTurn(findEarliest).catch(fail);
  return {
    get earliestRevision() {
      return earliestRevision;
    },
    range(request) {
      if (!isKept(request.key)) return Promise.reject(new StoreError('compacted'));
      return inTurn(async () => {
        const mvcc = await load(request.revision ?? 0);
        idle?.dispose();
        if (isClosing) throw new StoreError('compacted');
        idle = clock.schedule(idleMs, () => {
          loaded = undefined;
        });
        return mvcc.range(request, mvcc.revision);
      });
    },
    takeReplaced() {
      inTurn(shrink).catch(fail);
      plan();
    },
    async close() {
      isClosing = true;
      idle?.dispose();
      timer?.dispose();
      await inTurn(async () => undefined);
    },
  };
}

async function lengthOf({ disk, name }: PlacedFile): Promise<number> {
  const file = await disk.openAppend(name);
  await file.close();
  return file.lengthBytes;
}

/** Lets other work run while the disk writes a slice. */
async function* inSlices(slices: Iterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  yield* slices;
}
