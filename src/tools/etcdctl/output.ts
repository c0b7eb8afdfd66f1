import { encodeBase64 } from '../../base/index.ts';
import type { Received } from '../../control-plane/etcd/wire/index.ts';
import type { Call, Line } from './command.ts';
import { EtcdctlExit, lacking } from './exit.ts';

/** An answer in each format that it has. */
export interface Shown {
  readonly simple: readonly Line[];
  readonly json: unknown;
  readonly table?: readonly string[];
}

/** Throws if there is no such format. A command should not change anything before this is known. */
export function checkFormat(format: string): void {
  if (format === 'fields' || format === 'protobuf') throw lacking(`-w ${format}, only simple, json and table`);
  if (!['simple', 'json', 'table'].includes(format)) throw new EtcdctlExit('badFeature', 'unsupported output format');
}

/** Prints an answer in the format of --write-out. */
export async function show({ flags, print }: Call, { simple, json, table }: Shown): Promise<void> {
  if (flags['write-out'] === 'simple') return print(simple);
  if (flags['write-out'] === 'json') return print(jsonOf(json));
  if (table === undefined) throw new EtcdctlExit('badFeature', 'table not supported as output format');
  return print(table);
}

/** Rows as lines with commas, and as a table. */
export function rowsOf(titles: readonly string[], rows: readonly (readonly unknown[])[]): Omit<Shown, 'json'> {
  const cells = rows.map((row) => row.map(String));
  const columns = titles.map((title, index) => ({
    title,
    width: Math.max(title.length, ...cells.map((row) => row[index]?.length ?? 0)),
  }));
  const rule = `+${columns.map(({ width }) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (parts: readonly string[]) => `| ${parts.join(' | ')} |`;
  const head = columns.map(({ title, width }) => title.padStart((width + title.length) >> 1).padEnd(width));
  const body = cells.map((row) => line(columns.map(({ width }, index) => (row[index] ?? '').padStart(width))));
  return { simple: cells.map((row) => row.join(', ')), table: [rule, line(head), rule, ...body, rule] };
}

/** A key and its value, one line each. */
export function pairLines({ key, value }: Received<'KeyValue'>, isHex: boolean): readonly Line[] {
  return isHex ? [key, value].map(hexOf) : [key, value];
}

const hexOf = (bytes: Uint8Array) => Array.from(bytes, (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');

/** A size such as 20 kB or 1.5 MB. Go: humanize.Bytes. */
export function sizeText(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.min(4, Math.floor(Math.log10(bytes) / 3));
  const size = Math.round((bytes / 1000 ** power) * 10) / 10;
  const whole = size % 2 === 0.5 ? size - 0.5 : Math.round(size); // Go rounds a half to the even number
  return `${size < 10 ? size.toFixed(1) : whole} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/** Leaves out the fields that are 0, false or empty, as Go does for protobuf's messages. */
export function omitEmpty(fields: Readonly<Record<string, unknown>>): object {
  const isEmpty = (value: unknown) => !value || (value as { readonly length?: number }).length === 0;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
}

/** The header of an answer, with the names that it has in JSON. */
export function headerJson({ header }: Received<'HeaderOnly'>): object {
  const { clusterId, memberId, revision, raftTerm } = header ?? {};
  return omitEmpty({ cluster_id: clusterId, member_id: memberId, revision, raft_term: raftTerm });
}

/** An answer that has a header and these fields, for JSON. */
export function answerJson(answer: Received<'HeaderOnly'>, fields: Readonly<Record<string, unknown>> = {}): object {
  return omitEmpty({ header: answer.header && headerJson(answer), ...fields });
}

/** A key with its value, with the names that it has in JSON. */
export function pairJson(pair: Received<'KeyValue'> | undefined): object | undefined {
  if (pair === undefined) return undefined;
  const { key, createRevision, modRevision, version, value, lease } = pair;
  return omitEmpty({ key, create_revision: createRevision, mod_revision: modRevision, version, value, lease });
}

/** JSON as Go writes it: numbers of 64 bits keep all their digits, and bytes become base64. */
function jsonOf(value: unknown): string {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Uint8Array) return `"${encodeBase64(value)}"`;
  if (Array.isArray(value)) return `[${value.map(jsonOf).join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  return `{${Object.entries(value).map(([name, field]) => `"${name}":${jsonOf(field)}`)}}`;
}
