import { parseExactNumber } from '../../../formats/index.ts';

const ranges = { uint16: [0, 65_535], int: [-(2 ** 63), 2 ** 63], int32: [-(2 ** 31), 2 ** 31 - 1] } as const;

/** Reads a whole number as Go does. Throws with Go's texts. Go: strconv.ParseUint, Atoi, ParseInt. */
export function parseInteger(text: string, type: keyof typeof ranges): number {
  const name = type === 'uint16' ? 'ParseUint' : type === 'int' ? 'Atoi' : 'ParseInt';
  const fail = (problem: string) => new Error(`strconv.${name}: parsing ${JSON.stringify(text)}: ${problem}`);
  if (!(type === 'uint16' ? /^\d+$/ : /^[+-]?\d+$/).test(text)) throw fail('invalid syntax');
  const [least, most] = ranges[type];
  const value = Number(text);
  if (value < least || value > most) throw fail('value out of range');
  return parseExactNumber(text);
}
