import { formatText } from '../format/printf.ts';
import { printLineText, printText } from '../format/value-text.ts';
import {
  GoFunction,
  type GoValue,
  goFunction,
  type Operand,
  parameterTypeName,
  typeName,
  valueOf,
  wholeNumberOf,
} from '../values.ts';
import { collections } from './collections.ts';
import { comparisons } from './compare.ts';
import { escapes } from './escape.ts';
import { isTrue } from './truth.ts';

/** A placeholder for functions that the evaluator runs itself, because they need their arguments' source. */
const special = (): never => {
  throw new Error('unreachable');
};

/** The built-in functions. The evaluator itself runs `and`, `or` and `call`. Go: text/template, builtins. */
export const builtins: ReadonlyMap<string, GoFunction> = new Map(
  Object.entries({
    ...collections,
    ...comparisons,
    ...escapes,
    and: goFunction(['value', '...value'], special),
    or: goFunction(['value', '...value'], special),
    call: goFunction(['value', '...value'], special),
    not: goFunction(['value'], (value) => !isTrue(valueOf(value))),
    print: goFunction(['...any'], (...values) => printText(values)),
    printf: goFunction(['string', '...any'], (format, ...values) => formatText(format, values)),
    println: goFunction(['...any'], (...values) => printLineText(values)),
  }),
);

/** Calls a value that is a function. Go: text/template, call. */
export function callValue(name: string, callee: GoValue, args: readonly Operand[]): Operand {
  if (callee === undefined) throw new Error('call of nil');
  if (!(callee instanceof GoFunction)) throw new Error(`non-function ${name} of type ${typeName(callee)}`);
  const { parameters, isVariadic } = callee;
  const least = isVariadic ? parameters.length - 1 : parameters.length;
  if (isVariadic ? args.length < least : args.length !== least)
    throw new Error(
      `wrong number of args for ${name}: got ${args.length} want ${isVariadic ? 'at least ' : ''}${least}`,
    );
  return callee.call(
    args.map((arg, index) => {
      const type = parameters[Math.min(index, parameters.length - 1)] as (typeof parameters)[number];
      const value = valueOf(arg);
      if (type === 'any' || type === 'value') return value ?? null;
      const whole = wholeNumberOf(value);
      if ((type === 'int' || type === 'int64') && whole !== undefined) return whole;
      const expected = parameterTypeName(type);
      if (value === undefined) throw new Error(`arg ${index}: value is nil; should be of type ${expected}`);
      if (typeName(value) === expected) return value;
      throw new Error(`arg ${index}: value has type ${typeName(value)}; should be ${expected}`);
    }),
  );
}
