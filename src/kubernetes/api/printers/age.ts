import { formatAge } from '../../../formats/index.ts';
import { parseTime } from '../time.ts';

/**
 * The time since a timestamp, such as 5m12s. Returns <unknown> without a timestamp.
 * Kubernetes: translateTimestampSince.
 */
export function ageText(timestamp: string | null | undefined, nowMs: number): string {
  if (timestamp === undefined || timestamp === null || timestamp === '') return '<unknown>';
  return formatAge(nowMs - parseTime(timestamp));
}
