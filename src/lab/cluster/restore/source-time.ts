import { clockName, type LabClock, type Lease, parseTime } from '../../../kubernetes/api/index.ts';
import { aheadMsMax } from '../../controllers/index.ts';
import { objectIn, prefix } from './keys.ts';
import type { Source } from './plan.ts';

/**
 * The time that a source's lab had reached, in milliseconds since 1970, or 0 if it is unknown. It is never later than
 * that lab's Clock can explain. So one object with a wrong date does not move the time.
 */
export function timeOf({ items }: Source, machineNowMs: number): number {
  const clock = objectIn(items.find(({ key }) => key === prefix.clocks + clockName)?.value) as LabClock | undefined;
  const { speed, time, realTime } = clock?.status ?? {};
  if (typeof speed !== 'number') return 0;
  const clockMs = msOf(time) + speed * (machineNowMs - msOf(realTime));
  let newestMs = 0;
  for (const { key, value } of items) {
    const object = key.startsWith(prefix.registry) ? objectIn(value) : undefined;
    // Leases are renewed every few seconds, so they tell when the snapshot was made.
    const renewed = key.startsWith(prefix.leases) ? (object as Lease | undefined)?.spec?.renewTime : undefined;
    newestMs = Math.max(newestMs, msOf(object?.metadata.creationTimestamp) || 0, msOf(renewed) || 0);
  }
  return Math.min(newestMs, clockMs, machineNowMs + aheadMsMax) || 0;
}

/** NaN if it is no time. Anybody can write anything into a snapshot. */
const msOf = (text: unknown) => (typeof text === 'string' ? parseTime(text) : Number.NaN);
