import {
  quotePattern,
  readPlain,
  readQuoted,
  readScalar,
  readUntilQuote,
  readWord,
  spansOf,
  type Value,
} from './read-value.ts';
import { isCommonWord, isSecretName } from './secret-names.ts';
import { matchAt, type Span, skipAt } from './spans.ts';

const quote = `(?:${quotePattern})?`;
/** Patterns look back and ahead only so far, which keeps the time linear. */
const gap = String.raw`[ \t]{0,200}`;
const lineBreak = String.raw`\r?\n${gap}`;

const equalsSign = /=(?![=>])|[ \t]{1,40}=(?:>?[ \t]{1,40}|(?![=>~\s]))/y;
/** The spaces of `PASSWORD= x`. After an empty value comes a flag, an operator, a path or the next setting. */
const straySpace = / {1,40}(?![\s|&;<>#\\-]|\.{0,2}\/|["']?[\w.-]{1,64}=[^=]|$)/y;
/** A parameter of a URL. A `&` that starts no further parameter is a part of it. */
const queryValue = /(?:[^\s&"'\\]|&(?![\w.[\]%-]{1,64}=))*/y;
const colon = new RegExp(String.raw`${quotePattern}${gap}:${gap}|:[ \t]{1,200}|:(?=${quotePattern})`, 'y');
/** Go prints a map as `map[password:x]`. `${PASSWORD:?}` is a shell's. */
const tightColon = /:[^\s?+=/-]/y;
/** `/etc/passwd` and `secret/db-secret`, but not the annotation `example.com/token`. */
const fileOrObject = /^(?:\.{0,2}|[\w-]+)\//;
/** Between a flag and its value: in a command, in an exec form, and in a YAML list. */
const afterFlag = new RegExp(
  String.raw`(?:${quotePattern},\s{0,200}(?=${quotePattern})|${quote}${lineBreak}- +| +(?:\\${lineBreak})?)(?!${quote}[\s|<>&-])`,
  'y',
);
const beforeYamlKey = new RegExp(`(?<=(?:^|\\n)(${gap}(?:- )?)${quote})`, 'y');
const beforeFlowKey = new RegExp(String.raw`(?<=[{,]\s{0,200}${quote})`, 'y');
/** The quote of `-e "A=two words"`, but not that of `sh -c "A=x run"`. */
const beforeQuotedSetting = new RegExp(String.raw`(?<=(?<!-\w{0,4}c |\\)(${quotePattern}))`, 'y');
/** The old form of ENV, and redis.conf: `ENV DB_PASSWORD two words`. */
const beforePlainEnv = /(?<=(?:^|[\n\]:])[ \t]{0,40}ENV {1,40})/iy;
const redisSetting = /^(?:requirepass|masterauth)$/;
/** The rest of a line of `env`: `A=two words`. */
const furtherWords = /(?: [^\s=|&;#<>$\\./-][^\s=]{0,64}){1,16}(?=\r?\n|$)/y;
/** Go's errors are joined with colons: `cannot get token: connection refused`. */
const errorStart =
  /(?:connection|no|not|invalid|failed|cannot|can't|could|unable|open|permission|access|context|secrets?|error|unexpected|missing|unbound|parameter|required|must|is|the|via|too|dial|illegal|command|authentication) /iy;

const nameField = String.raw`${quote}[Nn]ame${quote}: ?${quote}([\w.-]{1,200})${quote}`;
const fieldBreak = String.raw`(?:,\s{0,200}|${lineBreak})`;
/** The fields of a variable, in either order: `name: K` and `value: V`. */
const nameBeforeValue = new RegExp(`(?<=${nameField}${fieldBreak}${quote})`, 'y');
const nameAfterValue = new RegExp(String.raw`[^\n{}]{1,200}?${fieldBreak}${nameField}`, 'y');
const pairColon = new RegExp(`${quote}:${gap}`, 'y');

interface Found {
  readonly spans: readonly Span[];
  readonly next: number;
}

/** Finds the values of names that say "secret", in variables, flags, YAML, JSON and the queries of URLs. */
export function findNamedValues(text: string): readonly Span[] {
  const spans: Span[] = [];
  const names = /[\w./-]+/g;
  for (let match = names.exec(text); match; match = names.exec(text)) {
    const setting = readSetting(text, match[0], match.index);
    if (setting === undefined) continue;
    spans.push(...setting.spans);
    names.lastIndex = Math.max(names.lastIndex, setting.next);
  }
  return spans;
}

const found = (value: Value, isGuess = false): Found => ({ spans: spansOf(value, isGuess), next: value.next });

function readSetting(text: string, path: string, start: number): Found | undefined {
  const end = start + path.length;
  if (path === 'value' || path === 'Value') return readPair(text, start, end);
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (/[?&]/.test(text.charAt(start - 1)) && text[end] === '=') {
    const isSecret = isSecretName(name) || /(?:^sig|signature)$/i.test(name);
    return isSecret ? found(readPlain(text, end + 1, queryValue)) : undefined;
  }
  // `key` alone names an entry of a map, a label or a taint.
  if (!/[\s:='"\\]/.test(text.charAt(end)) || /^[Kk]ey$/.test(name) || !isSecretName(name)) return undefined;

  const afterEquals = skipAt(equalsSign, text, end);
  if (afterEquals > end) return readAssigned(text, start, afterEquals);
  const afterColon = skipAt(colon, text, end);
  if (afterColon > end) return fileOrObject.test(path) ? undefined : readField(text, start, afterColon);
  if (/passw(?:or)?d$/i.test(name) && path === name && matchAt(tightColon, text, end))
    return found(readPlain(text, end + 1, /[^\s,\]}"']*/y));
  if (path.startsWith('-')) return readFlag(text, start, end);
  if (text[end] !== ' ') return undefined;
  const at = skipAt(/ +/y, text, end);
  if (matchAt(beforePlainEnv, text, start)) return found(readQuoted(text, at) ?? readPlain(text, at));
  return redisSetting.test(name) && !matchAt(errorStart, text, at) ? found(readWord(text, at)) : undefined;
}

function readPair(text: string, start: number, end: number): Found | undefined {
  const at = skipAt(pairColon, text, end);
  if (at === end) return undefined;
  const name = (matchAt(nameBeforeValue, text, start) ?? matchAt(nameAfterValue, text, at))?.[1];
  return name !== undefined && isSecretName(name) ? readField(text, start, at) : undefined;
}

function readAssigned(text: string, start: number, at: number): Found {
  const opening = matchAt(beforeQuotedSetting, text, start)?.[1];
  if (opening !== undefined && !matchAt(/["']/y, text, at)) {
    const value = readUntilQuote(text, at, opening);
    const first = readWord(value.content, 0).content;
    return { ...value, spans: spansOf(value).map((span) => ({ ...span, secrets: [value.content, first] })) };
  }
  const afterSpace = skipAt(straySpace, text, at);
  if (afterSpace > at) return readAfterSpace(text, start, afterSpace);
  const word = readWord(text, at);
  const end = start === 0 || text[start - 1] === '\n' ? skipAt(furtherWords, text, word.end) : word.end;
  const value = word.content + text.slice(word.end, end);
  const secrets = [word.content, word.content.split(';')[0] ?? '', value];
  return { spans: spansOf(word).map((span) => ({ ...span, end, value, secrets })), next: end };
}

/** After `PASSWORD= ` stands the password, or else an image or a program. */
function readAfterSpace(text: string, start: number, at: number): Found {
  const word = readWord(text, at);
  if (isCommonWord(word.content.split(':')[0] ?? '')) return { spans: [], next: at };
  const isOfFlag = matchAt(/(?<=(?:\s-e|--[\w-]{1,40})[= ])/y, text, start) !== undefined;
  return found(word, !isOfFlag && /^[a-z]*$/.test(word.content));
}

function readField(text: string, start: number, at: number): Found | undefined {
  const quoted = readQuoted(text, at);
  if (quoted !== undefined) return found(quoted);
  if (matchAt(/[{[]/y, text, at)) return undefined;
  if (matchAt(beforeFlowKey, text, start)) return found(readPlain(text, at, /(?:\$\{\w+\}|[^,}\r\n])*/y));
  const indent = matchAt(beforeYamlKey, text, start)?.[1];
  if (indent !== undefined) return found(readScalar(text, at, indent.length));
  if (matchAt(errorStart, text, at) || matchAt(/(?<=[Uu]nexpected )/y, text, start)) return undefined;
  // In a sentence, a plain word may be its next part.
  const word = readWord(text, at);
  return found(word, /^[a-z]*$/i.test(word.content));
}

function readFlag(text: string, start: number, end: number): Found | undefined {
  const at = skipAt(afterFlag, text, end);
  if (at === end) return undefined;
  if (text[end] !== ' ') return found(readQuoted(text, at) ?? readPlain(text, at));
  if (matchAt(errorStart, text, at)) return undefined;
  if (text[start - 1] !== "'") return found(readWord(text, at));
  // The flag and its value were quoted as one word by mistake.
  const value = readUntilQuote(text, at, "'");
  return found({ ...value, end: value.next });
}
