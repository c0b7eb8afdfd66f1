import { ownValue } from '../../../base/index.ts';
import { parseExactJson } from '../../../formats/index.ts';
import { type GoValue, typeName } from '../../../formats/template/index.ts';
import type { Spend } from './work-limit.ts';
import type { Values } from './chart.ts';
import { isTable, put } from './tables.ts';

/** How the text after `=` is read: as JSON, as it is up to the end, or by a function for each item. */
type Reader = 'json' | 'literal' | ((text: string) => GoValue);

const indexMax = 65_536;
const depthMax = 30;

/** Sets the values of a text such as `a.b=1,c[0]=x,d={y,z}` in a table. Throws Helm's errors. Helm: pkg/strvals. */
export function setValues(values: Values, text: string, reader: Reader, spend: Spend): void {
  const parser = new Parser(text, reader, spend);
  while (!parser.isOver) parser.readKey(values, 0);
}

class Parser {
  private at = 0;
  private readonly text: string;
  private readonly reader: Reader;
  private readonly spend: Spend;

  constructor(text: string, reader: Reader, spend: Spend) {
    this.spend = spend;
    this.text = text;
    this.reader = reader;
  }

  get isOver(): boolean {
    return this.at >= this.text.length;
  }

  readKey(table: Values, depth: number): void {
    const [key, stop] = this.until(this.reader === 'literal' ? '=[.' : '=[.,');
    if (stop === undefined && key === '') return;
    if (stop === undefined || stop === ',')
      throw new Error(`key ${JSON.stringify(key)} has no value${stop ? ' (cannot end with ,)' : ''}`);
    const old = ownValue(table, key);
    const value =
      stop === '=' ? this.readValue() : stop === '[' ? this.readItem(old, depth) : this.readTable(key, old, depth);
    if (key !== '' && value !== undefined) put(table, key, value);
  }

  private readTable(key: string, old: GoValue = {}, depth: number): Values | undefined {
    if (depth >= depthMax)
      throw new Error(`value name nested level is greater than maximum supported nested level of ${depthMax}`);
    if (!isTable(old)) throw conflict(old, 'map[string]interface {}');
    const wasOver = this.isOver;
    this.readKey(old, depth + 1);
    if (Object.keys(old).length > 0) return old;
    if (wasOver) return undefined;
    throw new Error(`key map ${JSON.stringify(key)} has no value`);
  }

  /** Reads `0]…` and returns the list with that item set. */
  private readItem(old: GoValue = [], depth: number): GoValue {
    const [digits, end] = this.until(']');
    if (end === undefined) return undefined; // Helm takes this for the end of the text
    if (!/^[-+]?\d+$/.test(digits))
      throw new Error(`error parsing index: strconv.Atoi: parsing "${digits}": invalid syntax`);
    if (!Array.isArray(old)) throw conflict(old, '[]interface {}');
    const index = Number(digits);
    if (index < 0) throw new Error(`negative ${index} index not allowed`);
    if (index > indexMax) throw new Error(`index of ${index} is greater than maximum supported index of ${indexMax}`);
    const [rest, stop] = this.until('[.=');
    if (rest !== '')
      throw new Error(`unexpected data at end of array index: [${[...rest].map((sign) => `'${sign}'`).join(' ')}]`);
    if (stop === undefined) return old;
    this.spend((index - old.length) * 20);
    while (old.length <= index) old.push(null);
    if (stop === '=') old[index] = this.readValue();
    else if (stop === '[') old[index] = this.readItem(old[index] ?? [], depth) ?? null;
    else {
      if (!isTable(old[index])) old[index] = {};
      this.readKey(old[index], depth);
    }
    return old;
  }

  private readValue(): GoValue {
    const { reader } = this;
    if (reader === 'literal') return this.until('')[0];
    if (reader === 'json') return this.readJson();
    if (this.isOver) return '';
    if (this.text[this.at] !== '{') return reader(this.until(',')[0]);
    this.at++;
    const list: GoValue[] = [];
    for (let isLast = false; !isLast;) {
      const [item, stop] = this.until(',}');
      if (stop === undefined) throw new Error("list must terminate with '}'");
      list.push(reader(item));
      isLast = stop === '}';
    }
    if (this.text[this.at] === ',') this.at++;
    return list;
  }

  /** Reads JSON up to the first comma outside of it. */
  private readJson(): GoValue {
    const rest = this.text.slice(this.at);
    let [depth, end] = [0, rest.length];
    for (const { 0: mark, index } of rest.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},]/g)) {
      depth += Number(mark === '[' || mark === '{') - Number(mark === ']' || mark === '}');
      if (mark !== ',' || depth > 0) continue;
      end = index;
      break;
    }
    this.at += end + 1;
    return parseExactJson(rest.slice(0, end).trim() || 'null') as GoValue;
  }

  /** Reads up to one of the stops, and past it. A backslash makes the next character an ordinary one. */
  private until(stops: string): [text: string, stop?: string] {
    let text = '';
    while (!this.isOver) {
      const character = this.text[this.at++] as string;
      if (stops.includes(character)) return [text, character];
      text += character === '\\' && this.reader !== 'literal' ? (this.text[this.at++] ?? '') : character;
    }
    return [text];
  }
}

function conflict(old: GoValue, wanted: string): Error {
  return new Error(
    `unable to parse key: interface conversion: interface {} is ${old === null ? 'nil' : typeName(old)}, not ${wanted}`,
  );
}
