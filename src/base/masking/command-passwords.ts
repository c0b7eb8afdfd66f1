import { withListsAsWords } from './listed-words.ts';
import { readUntilQuote, readWord, spansOf, type Value } from './read-value.ts';
import { isSecretName } from './secret-names.ts';
import { matchAt, type Span, skipAt } from './spans.ts';

/** One command of a pipeline or list, with its continued lines. */
const commandEnd = /[;|&]|(?<!\\\r?)\n|$/g;

/** Programs that don't name a password, and what stands before it. */
const unnamed: readonly { readonly program: RegExp; readonly before: RegExp }[] = [
  // redis-cli -a x
  { program: /\b(?:redis|valkey)-/, before: /\s(?:-a|auth|AUTH) +(?![\s-])/g },
  // mysql -px, but neither docker's -p 3306:3306 nor kubectl patch -p '{}'
  {
    program: /\b(?:mysql|mariadb|mongo|sshpass|login\s)/,
    before: /\s-p *(?![\s/-]|[\d.:]{1,40}:\d|["']?[{[])/g,
  },
  // htpasswd -b file me x
  { program: /\bhtpasswd +-(?=\w{0,8}b)/, before: /\s(?=(?:"[^"]*"|'[^']*'|[^\s"']+)\s*(?:$|>))(?<!> )/g },
  // curl -u me:x
  { program: /\bcurl\b/, before: /\s(?:-u|--user|--proxy-user)(?:[ =]+|(?=\w))/g },
];
/** echo me:x | chpasswd */
const echo = /\b(?:echo|printf) +(?:-[neE]+ +|["']?%s["']? +)?/;
const passwordReader = /chpasswd|--password-stdin|\bbase64\b|\bcreate +secret\b/;
/** What stands before the input of a here-string or a here-document. */
const hereInput = /<<< *|<<-? ?["']?\w{1,40}["']?[^\n]{0,200}\n[ \t]{0,40}/y;
/** The file of `> password.txt`. One with another extension has names beside its values. */
const plainFile = /> ?["']?([\w./~-]{0,200}\/)?([\w-]{1,64})(?:\.txt)?["']?\s*$/;
/** A word of a command that is no flag of kubectl, no operator, no comment and no continuation. */
const beforeArgument = String.raw`(?![\s|&;<>\\#]|$|\d>|--[a-z][a-z-]{0,40}(?:[=\s]|$)|-[nohv](?:[=\s]|$)|-o(?:yaml|json|name)|-n[a-z][a-z-]{0,62}(?:\s|$))`;
const beforeStrayWord = new RegExp(` {1,40}${beforeArgument}`, 'y');
const beforeObjectName = / {1,40}[a-z\d][a-z\d.-]{0,252}(?=\s|$)/y;
/** `kubectl create secret` makes each literal a secret, whatever its name. Its `=` may have spaces, or be missing. */
const literal = new RegExp(
  String.raw`\bcreate +(secret(?: +\w+)?|configmap|cm)\b|--from-literal[= ] {0,40}(["']?)([\w.-]+)((?: {0,40}[=:])? {1,40}(?!=)${beforeArgument}| {0,40}[=:])`,
  'g',
);
const quotedText = /'[^'\n]{0,500}'|"[^"\n]{0,500}"/g;

/** Finds the passwords that commands take without a telling name. */
export function findCommandPasswords(text: string): readonly Span[] {
  const asWords = withListsAsWords(text);
  // Quotes may hold a script with several commands, or a value with `;`.
  const outline = text.replace(quotedText, (quoted) => quoted.replace(/[;|&]/g, ' '));
  return [
    ...findInCommands(text),
    ...(asWords === text ? [] : findInCommands(asWords)),
    ...(outline === text ? [] : findInCommands(text, outline)),
    ...findLiterals(text),
  ];
}

/** `outline` is as long as the text, and tells where its commands end. */
function findInCommands(text: string, outline = text): readonly Span[] {
  const spans: Span[] = [];
  // The end of the last password. A quoted one may reach into what looks like the next command.
  let read = 0;
  const hideWord = (at: number): void => {
    if (at < read) return;
    const word = readWord(text, at);
    read = word.next;
    // After `mysql -p` and a space comes the name of a database, unless the user was mistaken.
    const isGuess = text.endsWith('-p ', at) && /^[a-z_]*$/.test(word.content);
    const afterUser = word.content.slice(word.content.indexOf(':') + 1);
    spans.push(...spansOf(word).map((span) => ({ ...span, secrets: isGuess ? [] : [word.content, afterUser] })));
  };

  let start = 0;
  let piped: number | undefined;
  // A separator inside the echoed word is a part of the password.
  let pipedEnd = 0;
  for (const { 0: separator, index: end } of outline.matchAll(commandEnd)) {
    const command = text.slice(start, end);
    if (piped !== undefined && passwordReader.test(command)) hideWord(piped);
    const echoed = echo.exec(command);
    if (echoed) piped = start + echoed.index + echoed[0].length;
    else if (text[start - 1] !== '&' && start > pipedEnd) piped = undefined;
    if (echoed && piped !== undefined && piped >= pipedEnd) pipedEnd = readWord(text, piped).next;
    if (echoed && piped !== undefined && writesSecretFile(command)) hideWord(piped);
    if (separator === '\n' || (separator === ';' && end >= pipedEnd)) piped = undefined;

    for (const { program, before } of unnamed) {
      const from = command.search(program);
      if (from < 0) continue;
      for (const match of command.slice(from).matchAll(before)) hideWord(start + from + match.index + match[0].length);
    }
    const here = command.indexOf('<<');
    const input = here >= 0 && passwordReader.test(command) && matchAt(hereInput, text, start + here);
    if (input) hideWord(input.index + input[0].length);
    start = end + 1;
  }
  return spans;
}

function writesSecretFile(command: string): boolean {
  const [, folder = '', name = ''] = plainFile.exec(command) ?? [];
  return isSecretName(name) || /\bsecrets?\/$/.test(folder);
}

function findLiterals(text: string): readonly Span[] {
  const spans: Span[] = [];
  let isOfSecret = false;
  let hasName = false;
  let read = 0;
  for (const match of text.matchAll(literal)) {
    const [whole, kind, quote, name = '', sign = ''] = match;
    if (kind !== undefined) {
      isOfSecret = kind.startsWith('secret');
      hasName = matchAt(beforeObjectName, text, match.index + whole.length) !== undefined;
      continue;
    }
    if (!(isOfSecret || isSecretName(name)) || match.index < read) continue;
    const at = match.index + whole.length - (quote ? sign.length - sign.trimEnd().length : 0);
    const value = quote ? readUntilQuote(text, at, quote) : readWord(text, at);
    // If a literal is mistyped, or the shell has cut it, an error may quote a value that no Secret has.
    spans.push(...spansOf(value, !isSecretName(name) && sign === '=' && /^[\w./:-]*$/.test(value.content)));
    // A substitution has spaces of its own, and a backtick ends a command in a sentence.
    const strays = /\$\(|`/.test(value.content) ? [] : readStrayWords(text, value.next);
    if (!hasName && /^[a-z\d.-]+$/.test(strays.at(-1)?.content ?? '')) strays.pop();
    for (const { start, end, content } of strays)
      spans.push({ start, end, secrets: /^[a-z]*$/.test(content) ? [] : [content] });
    read = (strays.at(-1) ?? value).next;
  }
  return spans;
}

/** The words up to the next flag. After a literal, they are the rest of a value that has a space and no quotes. */
function readStrayWords(text: string, start: number): Value[] {
  const words: Value[] = [];
  for (let at = start; matchAt(beforeStrayWord, text, at); at = words.at(-1)?.next ?? at)
    words.push(readWord(text, skipAt(beforeStrayWord, text, at)));
  return words;
}
