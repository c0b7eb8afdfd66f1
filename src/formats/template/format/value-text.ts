import { bytesOf, textOf } from '../bytes.ts';
import {
  GoComplex,
  GoFunction,
  GoInteger,
  GoObject,
  type GoMap,
  type GoValue,
  sortedKeys,
  typeName,
  wholeNumberOf,
} from '../values.ts';
import { realText, wholeText } from './number-text.ts';
import { quoteText } from './quote.ts';
import { pad, plain, type Verb } from './verb.ts';

/** Formats a value by a verb, like Go's fmt. If the verb does not fit the value, the result is like `%!d(string=x)`. */
export function valueText(value: GoValue, verb: Verb): string {
  if (value === undefined || value === null)
    return /^[vT]$/.test(verb.letter) ? pad('<nil>', verb) : `%!${verb.letter}(<nil>)`;
  if (verb.letter === 'T') return stringText(typeName(value), { ...verb, letter: 's' }) as string;
  return nestedText(value, verb);
}

function nestedText(value: GoValue, verb: Verb): string {
  if (value === undefined || value === null) return verb.asSource ? 'interface {}(nil)' : '<nil>';
  if (typeof value === 'object' && !(value instanceof GoInteger) && !(value instanceof GoComplex)) {
    if (value instanceof GoFunction) return wrongVerb(value, verb);
    const text = value instanceof GoObject && !verb.asSource ? value.methods.String?.call([]) : undefined;
    if (typeof text === 'string') return stringText(text, verb) ?? wrongVerb(value, verb);
    if (Array.isArray(value)) return listText(value as readonly GoValue[], verb);
    return mapText(value as GoMap | GoObject, verb);
  }
  return scalarText(value, verb) ?? wrongVerb(value, verb);
}

function scalarText(value: GoValue, verb: Verb): string | undefined {
  if (typeof value === 'string') return stringText(value, verb);
  if (typeof value === 'boolean') return /^[vt]$/.test(verb.letter) ? pad(String(value), verb) : undefined;
  if (typeof value === 'number') return realText(value, verb);
  if (value instanceof GoComplex) {
    const real = realText(value.real, verb);
    return real === undefined ? undefined : `(${real}${realText(value.imaginary, { ...verb, plus: true })}i)`;
  }
  const isByte = value instanceof GoInteger && value.type === 'uint8';
  const shown = verb.asSource && isByte ? { ...verb, letter: 'x', sharp: true } : verb;
  return wholeText(wholeNumberOf(value) as bigint, shown);
}

function wrongVerb(value: GoValue, verb: Verb): string {
  if (value instanceof GoFunction) return `%!${verb.letter}(${typeName(value)})`;
  return `%!${verb.letter}(${typeName(value)}=${nestedText(value, { ...verb, letter: 'v' })})`;
}

function stringText(text: string, verb: Verb): string | undefined {
  if (/^[xX]$/.test(verb.letter)) return bytesText(text, verb);
  const cut = verb.precision === undefined ? text : [...text].slice(0, verb.precision).join('');
  if (verb.letter === 's' || (verb.letter === 'v' && !verb.asSource)) return pad(cut, verb);
  if (!/^[qv]$/.test(verb.letter)) return undefined;
  if (verb.sharp && !/[\0-\x08\n-\x1f`\x7f\ufeff]/.test(cut)) return pad(`\`${cut}\``, verb);
  return pad(quoteText(cut, '"', verb.plus), verb);
}

function bytesText(text: string, verb: Verb): string {
  const bytes = [...bytesOf(text).slice(0, verb.precision)].map((byte) => byte.toString(16).padStart(2, '0'));
  const prefix = verb.sharp && bytes.length > 0 ? '0x' : '';
  const joined = prefix + bytes.join(verb.space ? ` ${prefix}` : '');
  return pad(verb.letter === 'X' ? joined.toUpperCase() : joined, verb);
}

function listText(list: readonly GoValue[], verb: Verb): string {
  if (typeName(list) === '[]uint8' && /^[sqxX]$/.test(verb.letter))
    return stringText(textOf(Uint8Array.from(list, (byte) => Number(wholeNumberOf(byte)))), verb) as string;
  const items = textsOf(list, (item) => nestedText(item, verb));
  return verb.asSource ? `${typeName(list)}{${items.join(', ')}}` : `[${items.join(' ')}]`;
}

function mapText(value: GoMap | GoObject, verb: Verb): string {
  const isStruct = value instanceof GoObject && value.kind === 'struct';
  const fields = value instanceof GoObject ? (value.fields as GoMap) : value;
  const items = textsOf(isStruct ? Object.keys(fields) : sortedKeys(fields), (key) => {
    const text = nestedText(fields[key], verb);
    if (!isStruct) return `${nestedText(key, verb)}:${text}`;
    return verb.asSource || verb.withNames ? `${key}:${text}` : text;
  });
  if (verb.asSource) return `${typeName(value)}{${items.join(', ')}}`;
  return isStruct ? `{${items.join(' ')}}` : `map[${items.join(' ')}]`;
}

/** Writes items. A list can hold the same list twice, and so on, so that its text would never end. */
function textsOf<T>(items: readonly T[], write: (item: T) => string): string[] {
  let length = 0;
  return items.map((item) => {
    const text = write(item);
    length += text.length + 1;
    if (length > 2 ** 24) throw new Error('the value is too large to print');
    return text;
  });
}

/** Joins values. Adds a space between two values if neither is a string. Go: fmt.Sprint. */
export function printText(values: readonly GoValue[]): string {
  let text = '';
  for (const [index, value] of values.entries()) {
    if (index > 0 && typeof value !== 'string' && typeof values[index - 1] !== 'string') text += ' ';
    text += valueText(value, plain);
  }
  return text;
}

/** Joins values with spaces and adds a line break. Go: fmt.Sprintln. */
export function printLineText(values: readonly GoValue[]): string {
  return `${values.map((value) => valueText(value, plain)).join(' ')}\n`;
}
