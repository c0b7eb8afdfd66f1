import { decodeShortText } from '../../../formats/shell/index.ts';
import { AwkError } from './syntax-tree.ts';

export interface Token {
  readonly kind: 'number' | 'string' | 'regex' | 'name' | 'call' | 'operator' | 'newline' | 'end';
  readonly text: string;
  readonly line: number;
}

export const keywords: ReadonlySet<string> = new Set(
  'BEGIN END function if else while for do break continue next exit return delete in print printf getline'.split(' '),
);
const numberPattern = /^(?:0[xX][0-9a-fA-F]+|\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?)/;
const operatorPattern = /^(?:&&|\|\||\+\+|--|\*\*|>>|!~|[-+*/%^=<>!]=|[-+*/%^=<>!{}()[\];,|?:~$])/;

/** Splits a program into tokens. The last one is its end. Throws AwkError. */
export function tokenize(source: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (let index = 0; index < source.length;) {
    const letter = source[index] as string;
    if (letter === '\n') {
      tokens.push({ kind: 'newline', text: '\n', line });
      line++;
      index++;
    } else if (letter === '\\' && source[index + 1] === '\n') {
      line++;
      index += 2;
    } else if (/[ \t-\r]/.test(letter)) index++;
    else if (letter === '#') while (index < source.length && source[index] !== '\n') index++;
    else if (letter === '"' || (letter === '/' && !endsOperand(tokens.at(-1)))) {
      const kind = letter === '"' ? 'string' : 'regex';
      const end = closerOf(source, index);
      if (end === undefined) throw new AwkError(`unterminated ${kind}`, line);
      const text = source.slice(index + 1, end);
      tokens.push({ kind, text: kind === 'string' ? decodeString(text) : text, line });
      index = end + 1;
    } else {
      const token = readPlain(source, index, line);
      tokens.push(token);
      index += token.text.length;
    }
  }
  tokens.push({ kind: 'end', text: '', line });
  return tokens;
}

/** After such a token, a slash divides. Elsewhere it begins a regular expression. */
function endsOperand(token: Token | undefined): boolean {
  if (token?.kind === 'operator') return [')', ']', '$', '++', '--'].includes(token.text);
  return token !== undefined && ['number', 'string', 'name', 'regex'].includes(token.kind) && !keywords.has(token.text);
}

/** Where the string or the regular expression at `start` ends. Undefined if its line ends first. */
function closerOf(source: string, start: number): number | undefined {
  let end = start + 1;
  for (let inSet = false; source[end] !== source[start] || inSet; end++) {
    if (end >= source.length || source[end] === '\n') return undefined;
    if (source[end] === '\\') end++;
    else if (source[end] === '[') inSet = source[start] === '/';
    else if (source[end] === ']') inSet = false;
  }
  return end;
}

/** An escape that awk does not know keeps its backslash. */
function decodeString(text: string): string {
  return decodeShortText(text.replace(/\\\//g, '/').replace(/\\(?![abfnrtv"\\0-7])(.)/g, '\\\\$1'));
}

/** Reads a number, a name or an operator. */
function readPlain(source: string, index: number, line: number): Token {
  const rest = source.slice(index, index + 200);
  const number = numberPattern.exec(rest)?.[0];
  if (number !== undefined) return { kind: 'number', text: number, line };
  const name = /^[A-Za-z_]\w*/.exec(rest)?.[0];
  if (name !== undefined)
    return { kind: source[index + name.length] === '(' && !keywords.has(name) ? 'call' : 'name', text: name, line };
  const operator = operatorPattern.exec(rest)?.[0];
  if (operator === undefined) throw new AwkError(`syntax error near ${rest[0]}`, line);
  return { kind: 'operator', text: operator, line };
}
