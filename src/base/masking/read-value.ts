// Reads the value after a name. A caller goes on at its `next`, so that no part of a text is read twice.
import { matchAt, type Span, skipAt } from './spans.ts';

/** A value in a text. */
export interface Value {
  readonly start: number;
  readonly end: number;
  /** Without quotes and escapes. */
  readonly content: string;
  /** The position after it, and after its closing quote. */
  readonly next: number;
}

/** A pattern for a quote, also of JSON inside a JSON string: `\"`. */
export const quotePattern = String.raw`\\{0,7}["']`;
const openingQuote = new RegExp(quotePattern, 'y');
const restOfLine = /[^\r\n]*/y;
/** What may follow the quote that ends a whole command or list item. */
const afterClosingQuote = /[\s,;)\]}]|$/y;
/** `;` and `&` end a word only before a space or the next setting: `Password=x;Host=db`. */
const wordEnd = /\s|[;&,|]{1,2}(?:\s|$)|[,|][\w.-]{1,64}=|[;&][A-Za-z_.-]{1,64}=(?![=\s]|$)/y;
const blockHeader = /[|>][+\d-]{0,2}[ \t]*(?=\r?\n)/y;
const nextLine = /\r?\n([ \t]*)([^\r\n]*)/y;

/** Reads what a sticky pattern matches, by default the rest of the line. */
export function readPlain(text: string, start: number, pattern = restOfLine): Value {
  const content = (matchAt(pattern, text, start)?.[0] ?? '').trimEnd();
  return { start, end: start + content.length, content, next: start + content.length };
}

/** Reads the inside of a quoted string. Without a closing quote, it ends with its line. */
export function readQuoted(text: string, at: number): Value | undefined {
  const quote = matchAt(openingQuote, text, at)?.[0];
  return quote === undefined ? undefined : readUntilQuote(text, at + quote.length, quote);
}

/** Reads up to the quote that closes `quote`. */
export function readUntilQuote(text: string, start: number, quote: string): Value {
  let next = start;
  let isClosed = false;
  for (let backslashes = 0; !isClosed && next < text.length && !'\r\n'.includes(text.charAt(next)); next++) {
    const isEscaped = quote !== "'" && backslashes % (2 * quote.length) !== quote.length - 1;
    if (quote === "'" && text.startsWith("''", next) && next > start) next++;
    else isClosed = text[next] === quote.at(-1) && !isEscaped;
    backslashes = text[next] === '\\' ? backslashes + 1 : 0;
  }
  const end = isClosed ? next - quote.length : next;
  const inside = text.slice(start, end);
  return { start, end, next, content: quote === "'" ? inside : inside.replace(/\\(["\\])/g, '$1') };
}

/** Reads a word of a shell, with its quotes. */
export function readWord(text: string, start: number): Value {
  let content = '';
  let end = start;
  while (end < text.length && !matchAt(wordEnd, text, end)) {
    const afterQuote = skipAt(openingQuote, text, end);
    if (afterQuote > end && end > start && matchAt(afterClosingQuote, text, afterQuote)) break;
    const quoted = readQuoted(text, end);
    const isEscapedSpace = text.startsWith('\\ ', end);
    content += quoted?.content ?? (isEscapedSpace ? ' ' : text.charAt(end));
    end = quoted?.next ?? end + (isEscapedSpace ? 2 : 1);
  }
  return { start, end, content, next: end };
}

/** Reads the value of a YAML key that starts in column `indent`. A block scalar goes on in the lines below. */
export function readScalar(text: string, at: number, indent: number): Value {
  const afterHeader = skipAt(blockHeader, text, at);
  if (afterHeader === at) return readQuoted(text, at) ?? readUncommented(text, at);
  let start: number | undefined;
  let end = afterHeader;
  for (let line = matchAt(nextLine, text, end); line; line = matchAt(nextLine, text, line.index + line[0].length)) {
    const [whole, spaces = '', words = ''] = line;
    if (words === '') continue;
    if (spaces.length <= indent) break;
    end = line.index + whole.length;
    start ??= end - words.length;
  }
  return { start: start ?? end, end, content: text.slice(start ?? end, end), next: end };
}

function readUncommented(text: string, at: number): Value {
  const line = readPlain(text, at);
  const [content = ''] = line.content.split(' #', 1);
  return { ...line, content: content.trimEnd() };
}

/** What stands where a secret could, and is none. */
const placeholders: readonly RegExp[] = [
  /^(?:|true|false|yes|no|on|off|null|nil|none|undefined|~|\*+\d*|\[?REDACTED\]?|DATA\+OMITTED)$/i,
  /^\(?(?:YES|NO)\)$/, // MySQL: (using password: YES)
  /^(?:\$\(\w+\)|\$\{\w+(?::?\?[^}]*|:?-)?\}|\$[A-Z_][A-Z\d_]*|\$?\{\{.*\}\})$/, // $(VAR), ${VAR}, {{ .Values.x }}
  /^\$\([a-z][\w-]*(?: |$)/, // $(cat file)
  /^(?:<(?:none|nil|unset)>|<set to the key .*|\d+ bytes)$/, // kubectl describe
  /^\/(?:run|etc|var|mnt|opt|tmp|app|certs?|secrets?)\/[\w./-]*$|^[\w./~-]+\.(?:key|pem|crt|pub|txt|json|ya?ml)$/,
];

/** Hides a value, unless it is empty, a switch, a reference or a file. A guess is not hidden in other places. */
export function spansOf({ start, end, content }: Value, isGuess = false): Span[] {
  if (placeholders.some((pattern) => pattern.test(content))) return [];
  return [{ start, end, value: content, secrets: isGuess ? [] : [content] }];
}
