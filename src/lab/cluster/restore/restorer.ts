// Differences from the original, beyond those in the manual:
// - `Machine` objects, which back the nodes, are only added, never removed.
// - If the snapshot's clock is ahead, the lab's clock jumps forward permanently, to at most a year ahead of real time.
import { decodeBase64, serverText } from '../../../base/index.ts';
import { formatTime, newStatusError, type Restore } from '../../../kubernetes/api/index.ts';
import { BackupError } from '../../../control-plane/etcd/backup/index.ts';
import { type KeyValue, type Store, StoreError } from '../../../control-plane/etcd/index.ts';
import type { Clock, Disk } from '../../../platform/index.ts';
import type { ControlPlanes } from '../control-planes/index.ts';
import type { LabFacts, Source } from './plan.ts';
import { isFromAnotherLab, sourceAt, sourceIn } from './sources.ts';
import { timeOf } from './source-time.ts';
import { summaryOf } from './summary.ts';
import { openUndoSnapshots } from './undo-snapshots.ts';
import { planRestore, writeChanges } from './write.ts';

export interface RestorerOptions {
  /** The path of the lab's folder, if it has one. */
  readonly labFolder: string | undefined;
  readonly lab: LabFacts;
  readonly undoDisk: Disk | undefined;
  /** The cluster's clock, which may run faster than the machine's. */
  readonly clock: Clock;
  readonly machineClock: Clock;
  /** Puts the cluster's time forward to at least this, in milliseconds since 1970. */
  readonly catchUp: (timeMs: number) => void;
  readonly planes: () => Pick<ControlPlanes, 'store' | 'refusal' | 'replace'>;
  /** Names the objects of untrusted folders among some keys. Unless it is a dry run, it puts the lab on hold for them. */
  readonly checkTrust?: ((items: readonly KeyValue[], isDryRun: boolean) => Promise<readonly string[]>) | undefined;
  readonly log?: ((line: string) => void) | undefined;
  /** Stops all kubelets and their pods for some work. */
  readonly withoutPods: (work: () => Promise<void>) => Promise<void>;
  /** Called when all runs again, with the revision of the restore's write and the one before it. */
  readonly onRestored: (revision: number, undoRevision: number) => Promise<void>;
}

/** Carries out a Restore. Rejects with a StatusError. */
export type Restorer = (spec: Restore['spec'], isDryRun: boolean) => Promise<Status>;

type Status = NonNullable<Restore['status']>;

/** Creates the restorer of a running lab. The caller runs one restore at a time. */
export function createRestorer(options: RestorerOptions): Restorer {
  const { lab, clock, machineClock, catchUp, planes, withoutPods, onRestored } = options;
  const pause = () => machineClock.sleep(0);
  const undoSnapshots = openUndoSnapshots(options.undoDisk, pause);

  const sourceOf = async ({ revision, snapshot = '' }: Restore['spec']) => {
    if (revision) return (await undoSnapshots.find(Number(revision))) ?? sourceAt(planes().store, Number(revision));
    return sourceIn(decodeBase64(snapshot) ?? new Uint8Array(0), pause);
  };
  const restore: Restorer = async (spec, isDryRun) => {
    const refusal = planes().refusal();
    if (refusal !== undefined) {
      const way =
        refusal.includes('no quorum') && options.labFolder !== undefined
          ? serverText('\nOr stop the lab, and run: drydock up --restore FILE --data-dir "{0}"', options.labFolder)
          : '';
      throw newStatusError(503, 'ServiceUnavailable', `nothing can be restored: ${refusal}${way}`);
    }
    const source = await sourceOf(spec);
    const job = { source, lab, pause };
    const facts = {
      revision: String(source.revision),
      keepsSecrets: !source.hasSecrets,
      fromAnotherLab: !spec.revision && isFromAnotherLab(source, lab),
    };
    // What can be refused is refused before anything stops.
    let plan = await planRestore({ ...job, store: planes().store });
    const objects = (await options.checkTrust?.(plan.brought, isDryRun)) ?? [];
    const untrusted = objects.length === 0 ? {} : { untrusted: objects };
    if (isDryRun) return { ...facts, ...untrusted, ...summaryOf(plan.changes) };
    let written = 0;
    let moved = {};
    const write = async (store: Store) => {
      plan = await planRestore({ ...job, store });
      await undoSnapshots.save(plan.before);
      written = await writeChanges({ ...job, store }, plan.changes);
      for (const note of plan.notes) options.log?.(note);
      await undoSnapshots.prune();
      if (spec.revision) return;
      const timeMs = timeOf(source, machineClock.nowMs());
      if (timeMs > clock.nowMs()) moved = { clockMovedTo: formatTime(timeMs) };
      catchUp(timeMs);
    };
    await withoutPods(() => planes().replace(write));
    await onRestored(written, plan.before.revision);
    return { ...facts, ...untrusted, ...moved, ...summaryOf(plan.changes), undoRevision: String(plan.before.revision) };
  };
  return (spec, isDryRun) => restore(spec, isDryRun).catch((error: unknown) => Promise.reject(refusalOf(error, spec)));
}

/** Restores a snapshot into a store that no API server uses yet. Throws BackupError or StoreError. */
export async function restoreAtStart(
  store: Store,
  snapshot: Uint8Array,
  options: Pick<RestorerOptions, 'lab' | 'undoDisk' | 'machineClock' | 'catchUp' | 'checkTrust' | 'log'>,
): Promise<Source & { readonly undoRevision?: number }> {
  const { lab, undoDisk, machineClock, catchUp } = options;
  const pause = async () => undefined;
  const source = await sourceIn(snapshot, pause);
  const job = { store, source, lab, pause };
  const { before, changes, brought, notes } = await planRestore(job);
  await options.checkTrust?.(brought, false);
  const isNewLab = before.items.length === 0;
  const undoSnapshots = openUndoSnapshots(undoDisk, pause);
  if (!isNewLab) await undoSnapshots.save(before);
  await writeChanges(job, changes);
  for (const note of notes) options.log?.(note);
  await undoSnapshots.prune();
  catchUp(timeOf(source, machineClock.nowMs()));
  return isNewLab ? source : { ...source, undoRevision: before.revision };
}

function refusalOf(error: unknown, { revision }: Restore['spec']): unknown {
  if (error instanceof BackupError) return newStatusError(400, 'BadRequest', error.message);
  if (!(error instanceof StoreError)) return error;
  if (error.code === 'compacted')
    return newStatusError(410, 'Expired', `the cluster no longer knows how it was at revision ${revision}`);
  if (error.code === 'future-revision')
    return newStatusError(400, 'BadRequest', `there is no revision ${revision} yet`);
  return newStatusError(503, 'ServiceUnavailable', error.message);
}
