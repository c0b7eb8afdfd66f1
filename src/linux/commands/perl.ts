import { serverText } from '../../base/index.ts';
import { doWork, type Work } from '../lib/cpu-and-memory.ts';
import { defineCommand } from '../lib/command/index.ts';

/** More digits take seconds, and printing them would hold the cluster. */
export const digitsMax = 20_000;
/** Computed beyond the last digit, so that the errors of all divisions do not reach it. */
const spareDigits = 20;

/** Not Perl: it only runs the program of Kubernetes' Job tutorial, and really computes the digits of pi for it. */
export const perl = defineCommand({
  summary: 'A stand-in for Perl that only computes pi',
  usage: '-Mbignum=bpi -wle "print bpi(DIGITS)"',
  helpFlags: '-h',
  syntax: 'operands',
  async run(process, _, operands) {
    const match = /^(?:-w )?-Mbignum=bpi -(w?l?w?)e print bpi\((\d+)\);?$/.exec(operands.join(' '));
    const digits = Number(match?.[2] ?? 0);
    if (match === null || digits === 0)
      return process.complain(
        serverText(
          'perl: this is not Perl. The lab\'s stand-in can do one thing: perl -Mbignum=bpi -wle "print bpi(2000)"',
        ),
        2,
      );
    if (digits > digitsMax)
      return process.complain(serverText('perl: the lab computes at most {0} digits of pi', digitsMax), 2);
    await process.print(`${await doWork(process, pi(digits))}${match[1]?.includes('l') ? '\n' : ''}`);
    return 0;
  },
});

/** The first digits of pi, the last one rounded. Machin's formula: pi = 16 arctan(1/5) - 4 arctan(1/239). */
export function* pi(digits: number): Work<string> {
  const spare = 10n ** BigInt(spareDigits);
  const one = 10n ** BigInt(digits - 1) * spare;
  const value = 16n * (yield* arctanOfInverse(5n, one)) - 4n * (yield* arctanOfInverse(239n, one));
  return digits === 1 ? '3' : `3.${((value + spare / 2n) / spare).toString().slice(1)}`;
}

function* arctanOfInverse(x: bigint, one: bigint): Work<bigint> {
  let sum = 0n;
  for (let power = one / x, n = 1n; power !== 0n; power /= -x * x, n += 2n) {
    sum += power / n;
    yield;
  }
  return sum;
}
