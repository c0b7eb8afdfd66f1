import { compareText } from '../../../base/index.ts';
import { printText, valueText } from '../format/value-text.ts';
import { plain } from '../format/verb.ts';
import { GoComplex, goFunction, type GoValue, type Operand, typeName, valueOf, wholeNumberOf } from '../values.ts';

type Kind = 'bool' | 'complex' | 'float' | 'whole' | 'string' | 'none';

function kindOf(value: GoValue): Kind {
  if (wholeNumberOf(value) !== undefined) return 'whole';
  if (value instanceof GoComplex) return 'complex';
  const kinds: Readonly<Record<string, Kind>> = { boolean: 'bool', number: 'float', string: 'string' };
  return kinds[typeof value] ?? 'none';
}

/** True if the first value equals one of the others. Throws if they can't be compared. Go: text/template, eq. */
function isEqual(first: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) throw new Error('missing argument for comparison');
  return others.some((other) => isSame(first, other));
}

function isSame(first: GoValue, other: GoValue): boolean {
  const kind = kindOf(first);
  if (kind !== kindOf(other)) {
    if (first === undefined || other === undefined) return false;
    throw new Error(`incompatible types for comparison: ${typeName(first)} and ${typeName(other)}`);
  }
  if (kind === 'whole') return wholeNumberOf(first) === wholeNumberOf(other);
  if (first instanceof GoComplex && other instanceof GoComplex)
    return first.real === other.real && first.imaginary === other.imaginary;
  if (kind !== 'none' || first === undefined || other === undefined) return first === other;
  if (Array.isArray(first) !== Array.isArray(other)) {
    const [one, two] = [stringText(first), printText([other])];
    throw new Error(`non-comparable types ${one}: ${typeName(first)}, ${typeName(other)}: ${two}`);
  }
  throw new Error(`non-comparable type ${stringText(other)}: ${typeName(other)}`);
}

const stringText = (value: GoValue): string => valueText(value, { ...plain, letter: 's' });

function isLess(first: GoValue, other: GoValue): boolean {
  const kind = kindOf(first);
  if (kind === 'none' || kindOf(other) === 'none') throw new Error('invalid type for comparison');
  if (kind !== kindOf(other))
    throw new Error(`incompatible types for comparison: ${typeName(first)} and ${typeName(other)}`);
  if (kind === 'bool' || kind === 'complex') throw new Error('invalid type for comparison');
  if (kind === 'whole') return (wholeNumberOf(first) as bigint) < (wholeNumberOf(other) as bigint);
  return kind === 'string' ? compareText(first as string, other as string) < 0 : (first as number) < (other as number);
}

const isLessOrEqual = (first: GoValue, other: GoValue): boolean => isLess(first, other) || isEqual(first, [other]);

const comparison = (compare: (first: GoValue, other: GoValue) => boolean) =>
  goFunction(['value', 'value'], (first: Operand, other: Operand) => compare(valueOf(first), valueOf(other)));

/** The functions eq, ne, lt, le, gt and ge. */
export const comparisons = {
  eq: goFunction(['value', '...value'], (first, ...others) => isEqual(valueOf(first), others.map(valueOf))),
  ne: comparison((first, other) => !isEqual(first, [other])),
  lt: comparison(isLess),
  le: comparison(isLessOrEqual),
  gt: comparison((first, other) => !isLessOrEqual(first, other)),
  ge: comparison((first, other) => !isLess(first, other)),
};
