import { UsageError, unsupported } from '../../../lib/command/index.ts';
import type { Options } from '../../../lib/parse-options.ts';

/** Refuses operands, which are usually a path without its flag or a subject without quotes. */
export function refuseOperands({ operands }: Options): void {
  if (operands.length > 0) throw new UsageError(`Extra option: "${operands[0]}"`);
}

/** The digest of -sha256, -sha384 or -sha512, as WebCrypto names it. */
export function chosenDigest(options: Options, fallback = 'sha256'): string {
  const name = options.last('sha256', 'sha384', 'sha512') ?? fallback.toLowerCase().replace(/^default$/, 'sha256');
  if (!/^sha(?:256|384|512)$/.test(name)) throw unsupported(`The digest ${name}`);
  return name.replace('sha', 'SHA-');
}

/** The value of -days. */
export function chosenDays(options: Options): number {
  const days = Number(options.value('days') ?? 30);
  if (Number.isInteger(days) && days > 0) return days;
  throw new UsageError(`Non-positive number "${options.value('days')}" for option -days`);
}

/** The value of -set_serial. */
export function chosenSerial(options: Options): bigint | undefined {
  const given = options.value('set_serial');
  if (given === undefined) return undefined;
  if (/^(?:\d{1,48}|0x[\da-f]{1,40})$/i.test(given) && BigInt(given) > 0n) return BigInt(given);
  throw new UsageError(`-set_serial needs a positive number of at most 20 bytes, not "${given}"`);
}
