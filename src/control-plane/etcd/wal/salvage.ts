import type { Disk } from '../../../platform/index.ts';
import type { Contents } from '../commands.ts';
import { Machine } from '../machine/machine.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { logName } from './file-names.ts';
import { lastPositionFile } from './last-position.ts';
import { Ledger } from './ledger.ts';
import { startOfLog } from './log.ts';
import type { Recovered } from './recovery.ts';
import type { Damage } from './replay.ts';
import { writeSnapshot } from './snapshot.ts';

/** The folder for copies of damaged files. */
const aside = 'damaged';
/** The report names at most so many damages, and so many objects for each. */
const toldMax = 3;

/**
 * Keeps copies of the damaged files, and writes everything that could be read into a new snapshot. After a crash at any
 * moment, the folder has either the damaged store or the recovered one.
 */
export async function salvage(disk: Disk, recovered: Recovered): Promise<Recovered> {
  const { mvcc, ledger, damages, files, obsolete } = recovered;
  for (const name of new Set(damages.map(({ file }) => file))) {
    const bytes = await disk.read(name);
    if (bytes !== undefined) await disk.writeAtomic(`${aside}/${name}`, bytes);
  }
  mvcc.skipTo(mvcc.revision + 1); // clients may have seen other data at the old revision
  const snapshotBytes = await writeAnew(disk, mvcc, ledger);
  return { ...recovered, snapshotBytes, logBytes: 0, log: undefined, files: [], obsolete: [...obsolete, ...files] };
}

/**
 * Makes the files of a store with these contents. The folder is no store before this resolves. It must be empty, or have
 * a closed store at the same revision, whose files become the past.
 */
export async function writeStoreFiles(disk: Disk, contents: Contents): Promise<void> {
  await disk.remove(lastPositionFile);
  const ledger = new Ledger();
  ledger.noteCount = 1;
  ledger.isAlarmRaised = contents.isAlarmRaised === true;
  for (const { id, ttlSeconds } of contents.leases) ledger.add({ type: 'grant', lease: id, ttlSeconds });
  await writeAnew(disk, Machine.from(contents).mvcc, ledger);
}

/** Writes a snapshot of the newest revision, and the log after it. Returns the length of the snapshot. */
export async function writeAnew(disk: Disk, mvcc: Mvcc, ledger: Ledger): Promise<number> {
  await disk.writeAtomic(logName(mvcc.revision), startOfLog(ledger)); // recovery expects it beside the snapshot
  return writeSnapshot(disk, mvcc, mvcc.revision);
}

/** Describes in one line what is damaged and what is lost. */
export function describeDamages(damages: readonly Damage[]): string {
  const told = damages.slice(0, toldMax).map(({ file, offset, lost, unit, keys = [] }) => {
    const what =
      lost === undefined
        ? `an unknown number of ${unit}s is lost`
        : lost === 0
          ? 'nothing is lost'
          : `${lost} ${unit}${lost === 1 ? ' is' : 's are'} lost`;
    const names = keys.slice(0, toldMax).map((key) => key.replace('/registry/', ''));
    const which = names.length === 0 ? '' : ` (${names.join(', ')}${keys.length > toldMax ? ', …' : ''})`;
    return `${file} is ${offset === undefined ? 'missing' : `damaged at byte ${offset}`}: ${what}${which}`;
  });
  if (damages.length > toldMax) told.push(`${damages.length - toldMax} more`);
  return told.join('; ');
}
