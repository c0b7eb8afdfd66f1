import { type GoValue, goFunction, goInt, printText, withType } from '../../../formats/template/index.ts';
import { toFloat, toWhole } from './convert.ts';
import type { Functions } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

/** A decimal fraction, so that 0.1 + 0.2 is 0.3: digits × 10^power. */
type Decimal = readonly [digits: bigint, power: number];

const int64 = (value: bigint) => BigInt.asIntN(64, value);
const larger = (one: bigint, other: bigint) => (one > other ? one : other);
const sum = (one: bigint, other: bigint) => int64(one + other);

/** Arithmetic, conversions and rows of numbers. */
export function numberFunctions(spend: Spend): Functions {
  const wholes = (step: (one: bigint, other: bigint) => bigint) =>
    goFunction(['any', '...any'], (...values) => values.map(toWhole).reduce(step));
  const division = (step: (one: bigint, other: bigint) => bigint) =>
    goFunction(['any', 'any'], (one, other) => {
      if (toWhole(other) === 0n) throw new Error('runtime error: integer divide by zero');
      return int64(step(toWhole(one), toWhole(other)));
    });
  const decimals = (step: (one: Decimal, other: Decimal) => Decimal, values: readonly GoValue[]) =>
    Number(values.map(toDecimal).reduce(step).join('e'));
  const row = (start: bigint, stop: bigint, step: bigint) => {
    const length = step === 0n ? 0 : Math.max(0, Math.ceil(Number(stop - start) / Number(step)));
    spend(length * 20);
    return withType(
      Array.from({ length }, (_, at) => goInt(start + BigInt(at) * step)),
      { name: '[]int' },
    );
  };
  return {
    int: goFunction(['any'], (value) => goInt(toWhole(value))),
    int64: goFunction(['any'], toWhole),
    float64: goFunction(['any'], toFloat),
    atoi: goFunction(['string'], (text) => goInt(/^[-+]?\d{1,99}$/.test(text) ? clamp(BigInt(text)) : 0n)),
    toDecimal: goFunction(['any'], (value) => toWhole(printText([value]).replace(/^([-+]?)([0-7]+)$|^.*$/s, '$10o$2'))),
    add1: goFunction(['any'], (value) => sum(toWhole(value), 1n)),
    add: goFunction(['...any'], (...values) => values.map(toWhole).reduce(sum, 0n)),
    sub: goFunction(['any', 'any'], (one, other) => sum(toWhole(one), -toWhole(other))),
    mul: wholes((one, other) => int64(one * other)),
    div: division((one, other) => one / other),
    mod: division((one, other) => one % other),
    max: wholes(larger),
    min: wholes((one, other) => -larger(-one, -other)),
    add1f: goFunction(['any'], (value) => decimals(add, [value, 1])),
    addf: goFunction(['...any'], (...values) => decimals(add, [0, ...values])),
    subf: goFunction(['any', '...any'], (...values) =>
      decimals((one, [digits, power]) => add(one, [-digits, power]), values),
    ),
    mulf: goFunction(['any', '...any'], (...values) =>
      decimals((one, other) => [one[0] * other[0], one[1] + other[1]], values),
    ),
    divf: goFunction(['any', '...any'], (...values) => decimals(divide, values)),
    maxf: goFunction(['any', '...any'], (...values) => Math.max(...values.map(toFloat))),
    minf: goFunction(['any', '...any'], (...values) => Math.min(...values.map(toFloat))),
    ceil: goFunction(['any'], (value) => Math.ceil(toFloat(value))),
    floor: goFunction(['any'], (value) => Math.floor(toFloat(value))),
    round: goFunction(['any', 'int', '...float64'], (value, places, from = 0.5) => {
      const scale = 10 ** Number(places);
      const scaled = toFloat(value) * scale;
      return (scaled % 1 >= from ? Math.ceil(scaled) : Math.floor(scaled)) / scale;
    }),
    until: goFunction(['int'], (count) => row(0n, count, count < 0n ? -1n : 1n)),
    untilStep: goFunction(['int', 'int', 'int'], row),
    seq: goFunction(['...int'], (...args) => {
      const [start, end] = [args.length > 1 ? args[0] : 1n, args.at(-1)];
      if (start === undefined || end === undefined || args.length > 3) return '';
      const direction = end < start ? -1n : 1n;
      const numbers = row(start, end + direction, args.length === 3 ? (args[1] as bigint) : direction);
      return numbers.map(({ value }) => value).join(' ');
    }),
  };
}

const clamp = (value: bigint) => (int64(value) === value ? value : value < 0n ? -(2n ** 63n) : 2n ** 63n - 1n);

function toDecimal(value: GoValue): Decimal {
  const number = toFloat(value);
  if (!Number.isFinite(number)) throw new Error(`Cannot create a Decimal from ${printText([number])}`);
  const [, whole, fraction = '', power] = /^(-?\d)\.?(\d*)e(.*)$/.exec(number.toExponential()) as RegExpExecArray;
  return [BigInt(whole + fraction), Number(power) - fraction.length];
}

const scaled = (digits: bigint, places: number) => digits * 10n ** BigInt(Math.max(places, 0));

function add([one, onePower]: Decimal, [other, otherPower]: Decimal): Decimal {
  const power = Math.min(onePower, otherPower);
  return [scaled(one, onePower - power) + scaled(other, otherPower - power), power];
}

/** Rounds to 16 places after the point. A half goes away from zero. */
function divide([one, onePower]: Decimal, [other, otherPower]: Decimal): Decimal {
  if (other === 0n) throw new Error('decimal division by 0');
  const shift = onePower - otherPower + 16;
  const twice = (2n * scaled(one, shift)) / scaled(other, -shift);
  return [twice / 2n + (twice % 2n), -16];
}
