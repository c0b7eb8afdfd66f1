// Reads the structure of YAML or JSON that may not parse. Indentation decides, and brackets where they match.
import { readPlain, readQuoted, readScalar, type Value } from './read-value.ts';
import { matchAt, skipAt } from './spans.ts';

/** A key, a scalar, a comment, or a group: what a dash or a bracket starts. */
export interface OutlineNode {
  readonly type: 'key' | 'scalar' | 'comment' | 'group';
  /** A key's name, a scalar, or what follows a `#`. */
  readonly value: Value;
  readonly parent: OutlineNode | undefined;
  /** The scalar in a key's own line. */
  scalar?: Value;
  /** The `&name` after a key or a dash. */
  anchor?: Value;
}

interface OpenNode extends OutlineNode {
  readonly parent: OpenNode | undefined;
  /** A line that is not indented further closes it. */
  readonly indent: number;
  /** The nearest bracket around it, or itself. */
  bracket: OpenNode | undefined;
}

/** A key with its colon. The group is its name. `"Host: a"` is a scalar. */
const yamlKey = /(?=["'][\w./-]{1,253}["']|[^"'])["']?([\w./-]{1,253})["']?[ \t]{0,40}:(?:[ \t]+|(?=[\r\n"'{[]|$))/y;
/** A mistyped key: `user:me`, `user=me`, `data` alone, or `value x`. The `=` at the end of base64 is none. */
const mistypedKey =
  /([\w.-]{1,253})[:=](?=[^=\s])|((?:string|meta)?data|spec)(?=[ \t]*$)|(name|value) {1,40}(?=\S+$)/imy;
/** There `a:b` is the value of the key above. */
const belowEmptyKey = /(?<=[:|>-][ \t]{0,40}\n[ \t]{0,200})(?<!data:\s{1,240})/iy;
/** There `a=b` and `8080:80` are the scalars of a list. */
const afterDash = /(?<=-[ \t]{1,40})(?!(?:name|value)[: ])/y;
const plainInBraces = /(?:\$\{\w+\}|[^,}\r\n ]| (?!#)|\}(?![\s,}\]]|$))*/y;
const plainInList = /(?:[^,\]\r\n ]| (?!#))*/y;
const blanks = /[^\S\n]*/y;

/** The nodes of a text in their order, so that a parent comes before its children. */
export function readOutline(text: string): readonly OutlineNode[] {
  const reader = new OutlineReader(text);
  for (let at = 0; at < text.length;) at = reader.readLine(at) + 1;
  return reader.nodes;
}

class OutlineReader {
  readonly nodes: OutlineNode[] = [];
  private readonly text: string;
  private open: OpenNode | undefined;

  constructor(text: string) {
    this.text = text;
  }

  /** Returns the position of the line break. A block scalar takes its further lines along. */
  readLine(start: number): number {
    const { text } = this;
    let at = skipAt(/(?:---(?=\s|$))?[^\S\n]*/y, text, start);
    while (matchAt(/-(?=\s|$)/y, text, at)) {
      // A dash may stand in the column of its key.
      this.closeFrom(at - start + 0.5);
      this.push('group', readPlain(text, at, /-/y), at - start + 0.5);
      at = skipAt(blanks, text, at + 1);
    }

    const first = at;
    if (matchAt(/[^\n#}\]]/y, text, at)) this.closeFrom(at - start);
    while (at < text.length && text[at] !== '\n')
      at = skipAt(blanks, text, Math.max(at + 1, this.readToken(at, first - start, at === first)));
    return at;
  }

  private readToken(at: number, indent: number, isFirst: boolean): number {
    const { text, open } = this;
    const bracket = open?.bracket;
    const sign = text.charAt(at);
    if (sign === '#') return this.add('comment', readPlain(text, at + 1));
    if (matchAt(/\[|\{(?!\{)/y, text, at)) {
      const group = this.push('group', readPlain(text, at, /./y), indent);
      group.bracket = group;
      return at + 1;
    }
    if (',}]'.includes(sign) && (bracket || isFirst || open?.scalar)) {
      if (bracket) this.open = sign === ',' ? bracket : bracket.parent;
      return at + 1;
    }
    if (sign === '&' && open && !isFirst && !open.anchor && !open.scalar) {
      open.anchor = readPlain(text, at, /\S+/y);
      return open.anchor.next;
    }

    const isValue = !isFirst && open?.type === 'key' && open.scalar === undefined;
    const key = isFirst || (bracket && !isValue) ? this.matchKey(at, isFirst) : undefined;
    if (key) {
      // A key below one that has its value is indented too far.
      if (open?.scalar) this.open = open.parent;
      const next = at + key[0].length;
      this.push('key', { start: at, end: next, next, content: key[1] ?? key[2] ?? key[3] ?? '' }, indent);
      return next;
    }

    const plain = bracket?.value.content === '[' ? plainInList : plainInBraces;
    const scalar = bracket ? (readQuoted(text, at) ?? readPlain(text, at, plain)) : this.readInBlock(at, indent);
    if (isValue) open.scalar = scalar;
    return this.add('scalar', scalar);
  }

  private matchKey(at: number, isFirst: boolean): RegExpExecArray | undefined {
    const key = matchAt(yamlKey, this.text, at);
    const isScalar = [belowEmptyKey, afterDash].some((place) => matchAt(place, this.text, at));
    return key || !isFirst || isScalar ? key : matchAt(mistypedKey, this.text, at);
  }

  /** Reads a scalar as a program would get it, and stops before its comment. */
  private readInBlock(at: number, indent: number): Value {
    const { text } = this;
    const value = readScalar(text, at, Math.min(indent, this.open?.indent ?? indent));
    const { start, content } = value;
    if (start === at) return { ...value, end: at + content.length, next: at + content.length };
    if (text[at] === '"') return { ...value, content: content.replaceAll('\\n', '\n') };
    if (content === '' || !'|>'.includes(text.charAt(at))) return value;
    const margin = /\n( *)\S/.exec(content)?.[1] ?? '';
    const lastBreak = text.slice(at, at + 3).includes('-') ? '' : '\n';
    return { ...value, content: content.replaceAll(`\n${margin}`, '\n') + lastBreak };
  }

  private closeFrom(indent: number): void {
    while (this.open && this.open.indent >= indent) this.open = this.open.parent;
  }

  private push(type: 'key' | 'group', value: Value, indent: number): OpenNode {
    this.open = { type, value, indent, parent: this.open, bracket: this.open?.bracket };
    this.nodes.push(this.open);
    return this.open;
  }

  private add(type: 'scalar' | 'comment', value: Value): number {
    this.nodes.push({ type, value, parent: this.open });
    return value.next;
  }
}
