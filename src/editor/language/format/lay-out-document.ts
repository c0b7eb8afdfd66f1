import { YamlError, YamlScanner, type YamlToken } from '../../../formats/index.ts';
import { indentOf } from '../documents/lines.ts';

export interface LayoutStyle {
  /** How much further than its key a list is indented. */
  readonly listIndent: number;
  readonly lineBreak: string;
}

/** A map or list without brackets, with its column before and after formatting. */
interface Level {
  /** A `flush list` has the column of its key. No token opens or closes it. */
  readonly kind: 'document' | 'map' | 'list' | 'flush list';
  readonly from: number;
  readonly to: number;
  readonly parent?: Level;
}

const step = 2;
const documentLevel: Level = { kind: 'document', from: -step, to: -step };

/**
 * A valid document with two spaces for each level, one after a dash or colon, none at the end of a line, and no two
 * blank lines in a row. The caller must check that its value is the same.
 */
export function layOutDocument(text: string, style: LayoutStyle): string {
  if (/\r(?!\n)|[\x85\u2028\u2029]|^\ufeff/.test(text)) return text; // the reader counts lines or columns differently
  const ended = text.endsWith('\n') ? text : `${text}\n`; // as kubectl does before it reads
  try {
    const layout = new Layout(ended.split(/\r?\n/), style.listIndent);
    const result = layout.run().join(style.lineBreak);
    // Unlike kubectl, kustomize and Helm would read a new last line break as a part of the block scalar.
    return ended !== text && layout.endsInBlock ? result.slice(0, -style.lineBreak.length) : result;
  } catch (error) {
    if (error instanceof YamlError) return text;
    throw error;
  }
}

/** Follows the tokens of kubectl's reader, and copies the text between their starts. */
class Layout {
  /** True if the last line is text of a block scalar. */
  endsInBlock = false;
  private readonly lines: readonly string[];
  private readonly listIndent: number;
  private readonly scanner: YamlScanner;
  private readonly output: string[] = [];
  private level = documentLevel;
  /** The level of the last token that was written. */
  private levelAbove = documentLevel;
  /** The last line that was started, and its new text up to a column. Undefined: the line is finished. */
  private line = -1;
  private started: { readonly text: string; readonly column: number } | undefined;
  /** True after a block scalar, which would take in a deeper comment. */
  private followsBlock = false;

  constructor(lines: readonly string[], listIndent: number) {
    this.lines = lines;
    this.listIndent = listIndent;
    this.scanner = new YamlScanner(lines.join('\n'), 2);
  }

  run(): readonly string[] {
    for (let token = this.next(); token.kind !== 'end'; token = this.next()) {
      this.followLevels(token);
      if (token.kind !== 'map' && token.kind !== 'list' && token.kind !== 'close') this.write(token);
    }
    this.writeGap(this.lines.length, 0, 0);
    return this.output;
  }

  private next(): YamlToken {
    const token = this.scanner.peek();
    this.scanner.take(token.kind);
    return token;
  }

  private followLevels({ kind, column, line }: YamlToken): void {
    const leave = (): void => {
      this.level = this.level.parent ?? documentLevel;
    };
    if (this.level.kind === 'flush list' && (kind === 'key' || kind === '?' || kind === 'close')) leave();
    if (kind === 'close') leave();
    const parent = this.level;
    if (kind !== 'map' && kind !== 'list' && (kind !== '-' || parent.kind !== 'map')) return;
    const by = kind !== 'map' && parent.kind === 'map' && line > this.line ? this.listIndent : step;
    this.level = { kind: kind === '-' ? 'flush list' : kind, from: column, to: parent.to + by, parent };
  }

  private write(token: YamlToken): void {
    const { kind, line, column } = token;
    const source = this.lines[line] ?? '';
    let shift = this.level.to - this.level.from;
    if (line > this.line) {
      const to = this.level.to + (['key', '?', ':', '-'].includes(kind) ? 0 : step);
      this.writeGap(line, column, to);
      this.started = { text: ' '.repeat(to), column };
      this.line = line;
      shift = to - column;
    } else if (this.started !== undefined && column > this.started.column) {
      const before = withoutEndBlanks(source.slice(this.started.column, column));
      this.started = { text: this.started.text + before + (kind === ':' && !/^[*&!]/.test(before) ? '' : ' '), column };
    }
    this.levelAbove = this.level;
    const first = source.charAt(column);
    const below = (): number => this.level.to + step;
    if (kind === '[' || kind === '{') this.writeUpTo(this.lastLineOfBrackets(), (indent) => indent + shift);
    else if (kind === 'plain') this.writeUpTo(this.lastLineOfPlain(), below);
    else if (kind === 'quoted' && '|>'.includes(first)) this.writeBlock(/^.[-+\d]*/.exec(source.slice(column))?.[0]);
    else if (kind === 'quoted') this.writeUpTo(this.lastLineOfQuoted(column, first), below);
  }

  private finishLine(): void {
    if (this.started === undefined) return;
    this.output.push(this.started.text + withoutEndBlanks((this.lines[this.line] ?? '').slice(this.started.column)));
    this.started = undefined;
  }

  /** Writes the comments and blank lines before a line whose content moves from one column to another. */
  private writeGap(end: number, from: number, to: number): void {
    this.finishLine();
    let wasBlank = this.line < 0;
    for (const source of this.lines.slice(this.line + 1, end)) {
      const indent = indentOf(source);
      const isBlank = indent === source.length;
      if (!isBlank) {
        const column = indent === from ? to : this.movedColumn(indent);
        this.output.push(atColumn(source, this.followsBlock ? Math.min(column, this.levelAbove.to) : column));
      } else if (!wasBlank) this.output.push('');
      wasBlank = isBlank;
    }
    this.followsBlock = false;
  }

  /** A comment moves with the level that it is in. */
  private movedColumn(column: number): number {
    let level = this.levelAbove;
    while (level.from > column) level = level.parent ?? documentLevel;
    return column === 0 ? 0 : column + level.to - level.from;
  }

  /** Writes the later lines of a value. Their indentation means nothing, but their blank lines do. */
  private writeUpTo(last: number, columnOf: (indent: number) => number): void {
    while (this.line < last) {
      this.finishLine();
      const source = this.lines[++this.line] ?? '';
      this.output.push(atColumn(source, columnOf(indentOf(source))));
    }
  }

  private writeBlock(header = ''): void {
    this.finishLine();
    const given = Number(/\d/.exec(header)?.[0] ?? 0);
    let indent = given === 0 ? Infinity : this.level.from + given;
    let last = this.line;
    for (let line = last + 1; line < this.lines.length; line++) {
      const source = this.lines[line] ?? '';
      const spaces = source.search(/[^ ]/);
      if (indent === Infinity && spaces > this.level.from) indent = spaces;
      if (spaces >= 0 && spaces < indent) break;
      if (source.length > indent || header.includes('+')) last = line;
    }
    const margin = ' '.repeat(Math.max(0, this.level.to + (given || step)));
    for (const source of this.lines.slice(this.line + 1, last + 1))
      this.output.push(source.length > indent ? margin + source.slice(indent) : '');
    this.line = last;
    this.followsBlock = true;
    this.endsInBlock = last >= this.lines.length - 2 && (this.lines.at(-2) ?? '').length > indent;
  }

  private lastLineOfBrackets(): number {
    for (let depth = 1; ;) {
      const { kind, line } = this.next();
      if (kind === '[' || kind === '{') depth++;
      else if (kind === 'end' || ((kind === ']' || kind === '}') && --depth === 0)) return line;
    }
  }

  private lastLineOfPlain(): number {
    let last = this.scanner.peek().line - 1;
    while (last > this.line && /^[ \t]*(#|$)/.test(this.lines[last] ?? '')) last--;
    return last;
  }

  private lastLineOfQuoted(column: number, quote: string): number {
    for (let line = this.line, at = column + 1; line < this.lines.length; line++, at = 0)
      for (const source = this.lines[line] ?? ''; at < source.length; at++) {
        if (quote === '"' ? source[at] === '\\' : source.startsWith("''", at)) at++;
        else if (source[at] === quote) return line;
      }
    return this.line;
  }
}

const atColumn = (line: string, column: number): string =>
  withoutEndBlanks(' '.repeat(Math.max(0, column)) + line.slice(indentOf(line)));

/** Unlike trimEnd, it keeps Unicode's spaces and a blank after a backslash, which can be part of a value. */
function withoutEndBlanks(text: string): string {
  let end = text.length;
  while ((text[end - 1] === ' ' || text[end - 1] === '\t') && text[end - 2] !== '\\') end--;
  return text.slice(0, end);
}
