/** A key, or the dash of a list item. The line `- name: web` has two entries. */
export interface Entry {
  /** Without quotes. Undefined for a dash. */
  readonly key: string | undefined;
  /** The value as far as it is on its first line, without anchor, tag and comment. Empty if entries may follow below. */
  readonly value: string;
  readonly line: number;
  readonly lineStart: number;
  readonly column: number;
  /** The offset after the key or dash. */
  readonly keyEnd: number;
  /** The end of the value's last line, without its line break. */
  end: number;
}

const blanks = /[ \t\ufeff]*/y;
const dash = /-(?:[ \t]+|$)/y;
const key = /(?:"([^"]*)"|'([^']*)'|([^\s"'#[{|>](?:[^\s:]|:(?=\S)| (?![ #:])){0,1024}))[ \t]*:(?!\S)/y;
const properties = /[ \t]*(?:[&!]\S*[ \t]*){0,2}/y;
const quoted = /^(?:"[^"]*"|'[^']*')(?=\s|$)/;

/**
 * The entries of a document. Only the lines themselves count, so it works in a text that is half typed, wrongly indented
 * or a template. It does not look into brackets.
 */
export function scanEntries(text: string): readonly Entry[] {
  const entries: Entry[] = [];
  let next = 0;
  /** Lines that are indented at least so far go on with the value above them. */
  let valueColumn = Infinity;
  for (const [line, written] of text.split('\n').entries()) {
    const lineStart = next;
    next += written.length + 1;
    const content = written.endsWith('\r') ? written.slice(0, -1) : written;
    const column = skip(blanks, content, 0);
    if (column === content.length) continue;
    const last = entries.at(-1);
    const isInValue = column >= valueColumn;
    if (!isInValue && (content[column] === '#' || content.startsWith('{{', column))) continue;
    if (last?.value === '' && column > last.column && /[[{]/.test(content.charAt(column))) {
      // Brackets may open on the line below their key.
      entries[entries.length - 1] = { ...last, value: valueFrom(content, column), end: lineStart + content.length };
      valueColumn = last.column + 1;
      continue;
    }
    const found = isInValue ? [] : scanLine(content, column, line, lineStart, last);
    const inner = found.at(-1);
    for (const entry of found) entries.push(entry);
    if (inner !== undefined) valueColumn = goesOn(inner.value) ? inner.column + 1 : Infinity;
    else if (last !== undefined) last.end = lineStart + content.length;
  }
  return entries;
}

/** True if the indentation puts an entry below another one. A list may have the column of its key. */
export const isBelow = (entry: Entry, owner: Entry): boolean =>
  entry.column > owner.column || (entry.column === owner.column && entry.key === undefined && owner.key !== undefined);

/** True for a word that stands where a key would, but has no colon. */
export const isBareKey = ({ key, keyEnd, end }: Entry): boolean => key !== undefined && keyEnd === end;

function scanLine(content: string, indent: number, line: number, lineStart: number, last?: Entry): readonly Entry[] {
  const found: Entry[] = [];
  const markLength = content[0] === '\ufeff' ? 1 : 0;
  const add = (name: string | undefined, at: number, keyEnd: number, value: string): void => {
    const end = lineStart + content.length;
    found.push({ key: name, value, line, lineStart, column: at - markLength, keyEnd: lineStart + keyEnd, end });
  };
  let at = indent;
  for (let after = skip(dash, content, at); after > at; at = after, after = skip(dash, content, at))
    add(undefined, at, at + 1, '');
  key.lastIndex = at;
  const match = key.exec(content);
  const item = found.at(-1);
  if (match !== null) add(match[1] ?? match[2] ?? match[3], at, key.lastIndex - 1, valueFrom(content, key.lastIndex));
  else if (item !== undefined) found[found.length - 1] = { ...item, value: valueFrom(content, at) };
  // A word that cannot be a value is a key whose colon is not typed yet.
  else if (at <= (last?.column ?? at) && /^\w+$/.test(content.slice(at)))
    add(content.slice(at), at, content.length, '');
  return found;
}

function valueFrom(content: string, at: number): string {
  const rest = content.slice(skip(properties, content, at));
  if (!rest.includes('#')) return rest.trimEnd();
  return quoted.exec(rest)?.[0] ?? rest.slice(0, rest.search(/(?<!\S)#|$/)).trimEnd();
}

/** True for the start of a block scalar, and for a quote or bracket that its line does not close. */
const goesOn = (value: string): boolean => /^(?:[|>]|["'[{]$|"(?!.*"$)|'(?!.*'$)|[[{](?!.*[\]}]$))/.test(value);

function skip(pattern: RegExp, content: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(content) ? pattern.lastIndex : at;
}
