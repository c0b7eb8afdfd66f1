import type { Cursor } from './cursor.ts';

// The four ways to write a text in YAML. Each function starts at the text's first character.

const blanks = /[ \t]*/y;
const restOfLine = /[^\n\u2028\u2029]*/y;
const escapes: Readonly<Record<string, string>> = {
  ...{ 0: '\0', a: '\x07', b: '\b', t: '\t', n: '\n', v: '\v', f: '\f', r: '\r', e: '\x1b' },
  ...{ N: '\x85', _: '\xa0', L: '\u2028', P: '\u2029' },
};

/** One line break becomes a space. Of several, all but one stay. Unicode's separators always stay. */
const folded = (breaks: string): string => (breaks === '\n' ? ' ' : breaks[0] === '\n' ? breaks.slice(1) : breaks);

/** Takes a comment, if one comes next. */
export function skipComment(cursor: Cursor): void {
  if (cursor.next === '#') cursor.take(restOfLine);
}

/** A text without quotes. It goes on in lines that are indented by at least `indent`. */
export function scanPlain(cursor: Cursor, indent: number, isInBrackets: boolean): { text: string; endsLine: boolean } {
  let text = '';
  let gap = '';
  let breaks = '';
  while (!cursor.isAtDocumentMark && cursor.next !== '#') {
    const word = cursor.takeWord(isInBrackets);
    if (word === '') break;
    text += (breaks !== '' ? folded(breaks) : gap) + word;
    const wordEnd = cursor.at;
    cursor.skipBlanks(true);
    gap = cursor.text.slice(wordEnd, cursor.at);
    breaks = '';
    for (let end = cursor.takeBreak(); end !== ''; end = cursor.takeBreak()) {
      breaks += end;
      cursor.skipBlanks(false);
      if (cursor.next === '\t' && cursor.column < indent)
        cursor.fail('found a tab character that violates indentation');
      cursor.skipBlanks(true);
    }
    if ((gap === '' && breaks === '') || (!isInBrackets && cursor.column < indent)) break;
  }
  return { text, endsLine: breaks !== '' };
}

/** A text in single or double quotes. Its later lines need no indentation. isJsonLike: `\/` is a slash. */
export function scanQuoted(cursor: Cursor, isJsonLike: boolean): string {
  const { next: quote, mark: start } = cursor;
  let text = '';
  for (cursor.at++; ;) {
    if (cursor.isAtDocumentMark) cursor.fail('found unexpected document indicator', start);
    if (cursor.next === '') cursor.fail('found unexpected end of stream', start);
    text += cursor.take(quote === '"' ? /[^ \t\n\u2028\u2029"\\]*/y : /[^ \t\n\u2028\u2029']*/y);
    if (quote === "'" && cursor.take(/''/y)) text += "'";
    else if (cursor.next === quote) break;
    else if (cursor.take(/\\(?![\n\u2028\u2029])/y)) text += (isJsonLike && cursor.take(/\//y)) || scanEscape(cursor);
    else {
      const isJoined = cursor.take(/\\/y) !== '';
      const gap = cursor.take(blanks);
      let breaks = '';
      for (let end = cursor.takeBreak(); end !== ''; end = cursor.takeBreak()) {
        breaks += end;
        cursor.skipBlanks(true);
      }
      text += breaks === '' ? gap : isJoined ? breaks.slice(1) : folded(breaks);
    }
  }
  cursor.at++;
  return text;
}

function scanEscape(cursor: Cursor): string {
  const letter = cursor.take(/[0abtnvfreN_LPxuU\t "'\\]/y) || cursor.fail('found unknown escape character');
  const length = { x: 2, u: 4, U: 8 }[letter];
  if (length === undefined) return escapes[letter] ?? letter;
  const digits =
    cursor.take(new RegExp(`[0-9a-f]{${length}}`, 'iy')) || cursor.fail('did not find expected hexdecimal number');
  const code = Number.parseInt(digits, 16);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) cursor.fail('found invalid Unicode character escape code');
  return String.fromCodePoint(code);
}

/** A block after `|` or `>`. outer: the indentation of the list or map around it, or -1. */
export function scanBlock(cursor: Cursor, outer: number): string {
  const header = cursor.take(/[|>](?:[-+]\d?|\d[-+]?)?/y);
  if (header.includes('0')) cursor.fail('found an indentation indicator equal to 0');
  cursor.skipBlanks(true);
  skipComment(cursor);
  if (cursor.next !== '' && !cursor.takeBreak()) cursor.fail('did not find expected comment or line break');
  const given = /\d/.exec(header)?.[0];
  let indent = given === undefined ? Infinity : Math.max(outer, 0) + Number(given);
  let deepest = 0;
  /** Takes empty lines and the indentation after them. */
  const takeBreaks = (): string => {
    for (let breaks = ''; ;) {
      while (cursor.column < indent && cursor.next === ' ') cursor.at++;
      deepest = Math.max(deepest, cursor.column);
      if (cursor.column < indent && cursor.next === '\t')
        cursor.fail('found a tab character where an indentation space is expected');
      const end = cursor.takeBreak();
      if (end === '') return breaks;
      breaks += end;
    }
  };
  let [text, end, emptyLines, wasIndented] = ['', '', takeBreaks(), false];
  if (given === undefined) indent = Math.max(deepest, outer + 1, 1);
  while (cursor.column === indent && cursor.next !== '') {
    const line = cursor.take(restOfLine);
    const isIndented = line[0] === ' ' || line[0] === '\t';
    const folds = header[0] === '>' && end === '\n' && !wasIndented && !isIndented;
    text += (folds ? emptyLines || ' ' : end + emptyLines) + line;
    [end, wasIndented] = [cursor.takeBreak(), isIndented];
    emptyLines = takeBreaks();
  }
  return text + (header.includes('-') ? '' : end) + (header.includes('+') ? emptyLines : '');
}
