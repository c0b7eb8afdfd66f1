import { characterName, unescapeText } from '../format/quote.ts';
import { type PathNode, NumberConstant, type Slice } from './syntax-tree.ts';

const word = /[\p{L}\p{Nd}_]/u;
/** Characters that end a name, unless a backslash stands before them. */
const terminator = /[ \t\r\n.,[\]$@{}]/;
const comparison = /^([^!<>=]+)([!<>=]+)([\s\S]+)$/;
const slice = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/;

/**
 * Parses a JSONPath template. Throws an Error with client-go's text. Kubernetes: client-go/util/jsonpath, parser.go.
 */
export function parseJsonPath(template: string): readonly PathNode[] {
  return new Parser(template).parse();
}

/** Parses the expression inside a pair of braces. */
function parseExpression(expression: string): PathNode {
  return parseJsonPath(`{${expression}}`)[0] as PathNode;
}

class Parser {
  private readonly text: string;
  private at = 0;

  constructor(text: string) {
    this.text = text;
  }

  parse(): readonly PathNode[] {
    const nodes: PathNode[] = [];
    while (this.at < this.text.length) {
      const brace = this.text.indexOf('{', this.at);
      const end = brace < 0 ? this.text.length : brace;
      if (end > this.at) nodes.push({ kind: 'text', text: this.text.slice(this.at, end) });
      this.at = end + 1;
      if (brace >= 0) nodes.push({ kind: 'list', nodes: this.parseAction() });
    }
    return nodes;
  }

  /** Parses up to the closing brace. */
  private parseAction(): readonly PathNode[] {
    const nodes: PathNode[] = [];
    while (!this.skip('}')) {
      if (this.skip('[?(')) nodes.push(this.parseFilter());
      else if (this.skip('..')) {
        if (nodes.at(-1)?.kind === 'descent') throw new Error('invalid multiple recursive descent');
        nodes.push({ kind: 'descent' });
        if (word.test(this.peek())) nodes.push(this.parseField());
      } else nodes.push(...this.parsePart());
    }
    return nodes;
  }

  private parsePart(): readonly PathNode[] {
    const character = this.peek();
    if (character === '' || character === '\n' || character === '\r') throw new Error('unclosed action');
    if (/[+\-\p{Nd}]/u.test(character)) return [this.parseNumber()];
    if (word.test(character)) return [this.parseWord()];
    this.at += character.length;
    switch (character) {
      case ' ':
      case '@':
      case '$':
        return [];
      case '[':
        return this.parseArray();
      case '"':
      case "'":
        return [this.parseQuoted(character)];
      case '.':
        return [this.parseField()];
      default:
        throw new Error(`unrecognized character in action: ${characterName(character.codePointAt(0) as number)}`);
    }
  }

  private peek(): string {
    const point = this.text.codePointAt(this.at);
    return point === undefined ? '' : String.fromCodePoint(point);
  }

  private skip(text: string): boolean {
    const isThere = this.text.startsWith(text, this.at);
    if (isThere) this.at += text.length;
    return isThere;
  }

  /** Reads the text up to the next terminator that has no backslash before it. */
  private readName(escapes: boolean): string {
    const start = this.at;
    while (this.at < this.text.length && !terminator.test(this.text[this.at] as string))
      this.at += escapes && this.text[this.at] === '\\' ? 2 : 1;
    return this.text.slice(start, this.at);
  }

  private parseField(): PathNode {
    const name = this.readName(true);
    return name === '*' ? { kind: 'wildcard' } : { kind: 'field', name: name.replaceAll('\\', '') };
  }

  private parseWord(): PathNode {
    const name = this.readName(false);
    return name === 'true' || name === 'false' ? { kind: 'constant', value: name === 'true' } : { kind: 'word', name };
  }

  private parseNumber(): PathNode {
    const digits = /[+-]?[\p{Nd}.]*/uy;
    digits.lastIndex = this.at;
    const text = digits.exec(this.text)?.[0] ?? '';
    this.at += text.length;
    if (/^[+-]?\d+$/.test(text)) return { kind: 'constant', value: new NumberConstant('int', Number(text)) };
    if (/^[+-]?(\d+\.?\d*|\.\d+)$/.test(text))
      return { kind: 'constant', value: new NumberConstant('float64', Number(text)) };
    throw new Error(`cannot parse number ${text}`);
  }

  private parseQuoted(quote: string): PathNode {
    const start = this.at;
    for (;;) {
      const character = this.text[this.at];
      if (character === undefined || character === '\n') throw new Error('unterminated quoted string');
      this.at += 1;
      if (character === quote && this.text[this.at - 2] !== '\\') break;
    }
    const source = this.text.slice(start, this.at - 1);
    const text = unescapeText(source, quote);
    if (text === undefined) throw new Error(`unquote string ${quote}${source}${quote} error invalid syntax`);
    return { kind: 'text', text };
  }

  /** Parses what follows `[`. */
  private parseArray(): readonly PathNode[] {
    const end = this.text.slice(this.at).search(/[\]\n]/);
    if (end < 0 || this.text[this.at + end] === '\n') throw new Error('unterminated array');
    const inner = this.text.slice(this.at, this.at + end);
    this.at += end + 1;
    const parts = inner.split(',');
    if (parts.length > 1)
      return [{ kind: 'union', nodes: parts.map((part) => parseExpression(`[${part.replace(/^ +| +$/g, '')}]`)) }];
    const key = /^'([^']*)'$/.exec(inner);
    if (key === null) return [{ kind: 'slice', slice: readSlice(inner === '*' ? ':' : inner) }];
    const expression = parseExpression(`.${key[1]}`);
    return expression.kind === 'list' ? expression.nodes : [expression];
  }

  /** Parses what follows `[?(`. A parenthesis inside the first quotes does not end the filter. */
  private parseFilter(): PathNode {
    const start = this.at;
    let quote: string | undefined;
    let isClosed = false;
    for (;;) {
      const character = this.text[this.at];
      if (character === undefined || character === '\n') throw new Error('unterminated filter');
      this.at += 1;
      if (character === '"' || character === "'") {
        if (quote === undefined) quote = character;
        else if (character === quote && this.text[this.at - 2] !== '\\') isClosed = true;
      } else if (character === ')' && (quote !== undefined) === isClosed) break;
    }
    const inner = this.text.slice(start, this.at - 1);
    if (!this.skip(']')) throw new Error('unclosed array expect ]');
    const [, left, operator = '', right] = comparison.exec(inner) ?? [];
    if (left === undefined || right === undefined)
      return { kind: 'filter', left: parseExpression(inner), operator: 'exists', right: undefined };
    return { kind: 'filter', left: parseExpression(left), operator, right: parseExpression(right) };
  }
}

function readSlice(text: string): Slice {
  const match = slice.exec(text);
  if (match === null) throw new Error(`invalid array index ${text}`);
  const start = readIndex(match[1]);
  const isSingle = match[2] === undefined;
  const end = isSingle ? (start ?? 0) + 1 : readIndex(match[2]?.slice(1));
  return { start, end, step: readIndex(match[3]?.slice(1)), isSingle };
}

function readIndex(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined;
  const index = Number(text);
  if (text === '-' || Math.abs(index) >= 2 ** 63) throw new Error(`array index ${text} is not a number`);
  return index;
}
