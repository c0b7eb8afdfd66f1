import { unsupported, UsageError } from '../../../lib/command/index.ts';
import type { CommonSettings } from './settings.ts';

/** The digest of -sha256, -sha384 or -sha512, as WebCrypto names it. */
export function chosenDigest(settings: CommonSettings, fallback = 'sha256'): string {
  const name = settings.digest ?? fallback.toLowerCase().replace(/^default$/, 'sha256');
  if (!/^sha(?:256|384|512)$/.test(name)) throw unsupported(`The digest ${name}`);
  return name.replace('sha', 'SHA-');
}

/** The value of -days. */
export function chosenDays(settings: CommonSettings): number {
  const days = Number(settings.days ?? 30);
  if (Number.isInteger(days) && days > 0) return days;
  throw new UsageError(`Non-positive number "${settings.days}" for option -days`);
}

/** The value of -set_serial. */
export function chosenSerial(settings: CommonSettings): bigint | undefined {
  const given = settings.serial;
  if (given === undefined) return undefined;
  if (/^(?:\d{1,48}|0x[\da-f]{1,40})$/i.test(given) && BigInt(given) > 0n) return BigInt(given);
  throw new UsageError(`-set_serial needs a positive number of at most 20 bytes, not "${given}"`);
}
