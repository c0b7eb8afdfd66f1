import { createMutex, decodeText, type Disposable, encodeText } from '../../base/index.ts';
import type { AdjustableClock, Clock, Disk } from '../../platform/index.ts';

const fileName = 'clock';
/** The file is written this often while time runs fast, in milliseconds of the machine. */
const fastPeriodMs = 1_000;
/** The same while the cluster is ahead, but time runs as usual. */
const slowPeriodMs = 60_000;
/** No cluster continues further ahead, whatever the file says. With speed 20, this takes 18 days. */
export const aheadMsMax = 366 * 24 * 3_600_000;

interface Entry {
  /** How far the cluster is ahead of the machine at most, until the next entry. */
  readonly aheadMs: number;
  /** The cluster's time that will not be passed before the next entry, in milliseconds since 1970. */
  readonly timeMs: number;
}

/** Remembers the time that the cluster has gained, so that its time does not go back after a restart. */
export interface KeptTime extends Disposable {
  /** Call this after each change of the speed, and after the clock was put forward. */
  save(): void;
}

/**
 * Continues where time stopped, if the file in this folder says so. Call it before anything writes. Only time that was
 * gained by a higher speed or a restore counts. So a wrong date of the machine or of an object does not stay.
 */
export async function keepTime(
  disk: Disk,
  clock: AdjustableClock,
  machineClock: Clock,
  onError: (error: unknown) => void,
): Promise<KeptTime> {
  const before = parse(await disk.read(fileName));
  const missingMs = Math.min(before.timeMs - machineClock.nowMs(), before.aheadMs, aheadMsMax);
  if (missingMs > 0) clock.putForwardTo(machineClock.nowMs() + missingMs);

  let hasFile = before.aheadMs > 0;
  let timer: Disposable | undefined;
  const inTurn = createMutex();
  /** Writes what is true for the next forMs milliseconds of the machine. So the end of the process needs no entry. */
  const write = (forMs: number) => {
    const nowMs = machineClock.nowMs();
    const aheadMs = Math.ceil(clock.nowMs() - nowMs + (clock.speed - 1) * forMs);
    if (aheadMs <= 0 && !hasFile) return;
    hasFile = aheadMs > 0;
    const entry: Entry = { aheadMs, timeMs: nowMs + forMs + aheadMs };
    inTurn(() =>
      aheadMs > 0 ? disk.writeAtomic(fileName, encodeText(JSON.stringify(entry))) : disk.remove(fileName),
    ).catch(onError);
  };
  const save = () => {
    timer?.dispose();
    const periodMs = clock.speed === 1 ? slowPeriodMs : fastPeriodMs;
    write(2 * periodMs); // the next entry may come late
    timer = hasFile ? machineClock.schedule(periodMs, save) : undefined;
  };
  save();
  return { save, dispose: () => timer?.dispose() };
}

/** A damaged file counts as none. */
function parse(bytes: Uint8Array | undefined): Entry {
  try {
    const { aheadMs, timeMs } = JSON.parse(decodeText(bytes ?? new Uint8Array())) as Partial<Entry>;
    if (typeof aheadMs === 'number' && typeof timeMs === 'number') return { aheadMs, timeMs };
  } catch {
    // there is no file, or it is damaged
  }
  return { aheadMs: 0, timeMs: 0 };
}
