import { UsageError } from './command/index.ts';
import { trimSpace } from './white-space.ts';

/** Parses a size such as 10, 4k, 2M or 1G. Returns bytes. */
export function parseSize(text: string): number {
  const match = /^(\d+) *([kKmMgG]?)[iI]?[bB]?$/.exec(trimSpace(text));
  return match === null ? 0 : Number(match[1]) * 1024 ** ['', 'k', 'm', 'g'].indexOf((match[2] ?? '').toLowerCase());
}

/** Formats a size for people: 1536 becomes 1.5K. */
export function humanSize(bytes: number): string {
  let value = bytes;
  for (const unit of ['', 'K', 'M', 'G']) {
    if (value < 1024) return unit === '' ? String(value) : `${value.toFixed(1)}${unit}`;
    value /= 1024;
  }
  return `${value.toFixed(1)}T`;
}

const msPerUnit: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** The milliseconds of an amount with a unit such as `m`. Without a unit, it counts seconds. */
export const durationMs = (amount: string | undefined, unit = ''): number => Number(amount) * (msPerUnit[unit] ?? 1000);

/** Reads a count of an option, such as 10, -2 or 4k. Throws UsageError unless it is a whole number from `least` up. */
export function parseCount(text: string, least = -Infinity): number {
  const [, digits, unit = '', ending] = /^(\d+)([bkKmMgG])(i?B?)$/.exec(text) ?? [];
  const factor = unit === 'b' ? 512 : (ending === 'B' ? 1000 : 1024) ** ' kmg'.indexOf(unit.toLowerCase());
  const count = text === '' ? Number.NaN : Number(digits ?? text) * factor;
  if (!Number.isInteger(count) || count < least) throw new UsageError(`invalid number '${text}'`);
  return count;
}

/** The seconds between two updates of a screen, as milliseconds: from 0.1 s to a day. */
export const delayMsOf = (seconds: string): number => Math.min(Math.max(Number(seconds) || 0, 0.1), 86_400) * 1000;
