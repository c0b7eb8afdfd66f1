import { InputDecoder } from '../../process/byte-text.ts';
import type { Program } from '../../process/process.ts';
import { chunksOf } from '../input.ts';
import { printText } from '../output.ts';
import { UsageError, optionsOf } from '../parse-options.ts';

/** The maximum number of characters in a set of tr. */
const setLengthMax = 65_536;

export const tr: Program = async (process) => {
  const options = optionsOf(process, '+dscC', { delete: 'd', 'squeeze-repeats': 's', complement: 'c' });
  const from = expandSet(options.operands[0] ?? '');
  const to = expandSet(options.operands[1] ?? '');
  const isComplement = options.has('c', 'C');
  const last = to.at(-1) ?? '';
  const table = new Map<string, string>();
  for (const [index, letter] of from.entries()) if (!table.has(letter)) table.set(letter, to[index] ?? last);
  const deletes = options.has('d');
  const squeezed = new Set(options.has('s') ? (deletes || to.length > 0 ? to : from) : []);
  /** The replacement of a character. */
  const mapped = (letter: string): string => {
    const known = table.get(letter);
    if ((known !== undefined) === isComplement) return letter;
    return deletes ? '' : to.length === 0 ? letter : isComplement ? last : (known as string);
  };
  const squeezesOthers = options.has('s') && isComplement && to.length === 0 && !deletes;
  const decoder = new InputDecoder();
  let previous = '';
  const translate = (text: string): Promise<void> => {
    let out = '';
    for (const letter of text) {
      const next = mapped(letter);
      if (next === '') continue;
      if (next === previous && squeezed.has(next) !== squeezesOthers) continue;
      previous = next;
      out += next;
    }
    return printText(process, out);
  };
  for await (const chunk of chunksOf(process, '-')) await translate(decoder.decode(chunk));
  await translate(decoder.end());
  return 0;
};

function expandSet(text: string): readonly string[] {
  const classes: Readonly<Record<string, string>> = {
    alpha: 'A-Za-z',
    digit: '0-9',
    alnum: 'A-Za-z0-9',
    upper: 'A-Z',
    lower: 'a-z',
    space: ' \t\n\r\f\v',
    blank: ' \t',
    punct: '!-/:-@[-`{-~',
  };
  const plain = text
    .replace(/\[:(\w+):\]/g, (whole, name: string) => classes[name] ?? whole)
    .replace(/\\([0-7]{1,3}|.)/g, (_, escape: string) => {
      const simple: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\' };
      return simple[escape] ?? (/^[0-7]+$/.test(escape) ? String.fromCharCode(Number.parseInt(escape, 8)) : escape);
    });
  const letters: string[] = [];
  const all = [...plain];
  for (let index = 0; index < all.length; index++) {
    const first = all[index] as string;
    const last = all[index + 2];
    if (all[index + 1] === '-' && last !== undefined && last >= first) {
      for (let code = first.codePointAt(0) ?? 0; code <= (last.codePointAt(0) ?? 0); code++)
        if (letters.push(String.fromCodePoint(code)) > setLengthMax) throw new UsageError('set is too long');
      index += 2;
    } else letters.push(first);
  }
  return letters;
}
