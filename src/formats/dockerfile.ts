import { closest, serverText } from '../base/index.ts';
import { DamagedTextError, lineComments, refuseDamagedScript, refuseDamagedText } from './damaged-text.ts';

/** The length of a Dockerfile, and of a line after its variables were replaced. */
export const dockerfileBytesMax = 64 * 1024;
const instructionsMax = 200;
const mountsMax = 16;

/** The instructions, each with its flags. */
const known = new Map<string, readonly string[]>([
  ['FROM', ['platform']],
  ['RUN', ['mount', 'network']],
  ['COPY', ['from', 'chown', 'chmod', 'link']],
  ['ADD', ['chown', 'chmod', 'link']],
  ['HEALTHCHECK', ['interval', 'timeout', 'start-period', 'start-interval', 'retries']],
  ...'CMD ENTRYPOINT ENV ARG LABEL WORKDIR USER EXPOSE VOLUME STOPSIGNAL SHELL MAINTAINER'
    .split(' ')
    .map((name) => [name, []] as const),
]);

/** A Dockerfile can't be read. The message has Docker's own words. */
export class DockerfileError extends Error {
  /** Set for a mistake of the syntax. */
  readonly line: number | undefined;
  constructor(problem: string, line?: number) {
    super(line === undefined ? problem : `dockerfile parse error on line ${line}: ${problem}`);
    this.line = line;
  }
}

/** The lines after `<<NAME`, up to the line NAME. */
export interface HereDocument {
  /** As it was written, e.g. <<-"EOF". */
  readonly mark: string;
  readonly name: string;
  readonly text: string;
  /** True if the name is in quotes, so that variables stay as they are. */
  readonly isLiteral: boolean;
}

/** One instruction of a Dockerfile. */
export interface Instruction {
  readonly name: string;
  readonly flags: ReadonlyMap<string, string>;
  /** The value of each --mount. */
  readonly mounts: readonly string[];
  /** What follows the flags. */
  readonly rest: string;
  readonly documents: readonly HereDocument[];
  /** As it was written, in one line. */
  readonly text: string;
  /** The number of its first line. */
  readonly line: number;
}

/** Reads a Dockerfile whose lines end with \n. Throws DockerfileError with the number of the line. */
export function parseDockerfile(source: string): readonly Instruction[] {
  const instructions: Instruction[] = [];
  let [text, firstLine] = ['', 0];
  const written = source.split('\n');
  const lines = written.entries();
  /** Reads the instruction that ends before this line. */
  const finish = (end: number): Instruction => {
    refuseDamagedInstruction(written.slice(firstLine - 1, end).join('\n'), firstLine);
    return parseInstruction(text.trim(), firstLine, lines);
  };
  for (const [index, whole] of lines) {
    const line = whole.trimEnd();
    if (line === '' || line.trimStart().startsWith('#')) continue;
    if (text === '') firstLine = index + 1;
    // A no-break space after the backslash ends the instruction.
    const goesOn = line.endsWith('\\') && !/[^ \t]/.test(whole.slice(line.length));
    text += goesOn ? line.slice(0, -1) : line;
    if (goesOn) continue;
    if (instructions.push(finish(index + 1)) > instructionsMax)
      throw new DockerfileError(
        serverText('a Dockerfile may have at most {0} instructions in the lab', instructionsMax),
      );
    text = '';
  }
  return text === '' ? instructions : [...instructions, finish(written.length)];
}

/** A comment after an instruction is a part of it, unless a shell gets the instruction. */
function refuseDamagedInstruction(written: string, line: number): void {
  const isForShell = /^\s*(?:RUN|CMD|ENTRYPOINT|HEALTHCHECK)\s/i.test(written);
  const place = { linesBefore: line - 1 };
  if (isForShell) asParseError(() => refuseDamagedScript(written.replace(lineComments, ''), place));
  else asParseError(() => refuseDamagedText(written, { ...place, comments: lineComments }));
}

function asParseError(check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof DamagedTextError)) throw error;
    throw new DockerfileError(error.problem, error.mark.line + 1);
  }
}

type Lines = Iterator<[number, string], undefined>;

/** Takes the lines of its here-documents from `following`. */
function parseInstruction(text: string, line: number, following: Lines): Instruction {
  const wrong = (words: string): never => {
    throw new DockerfileError(words, line);
  };
  let [word, rest] = firstWord(text);
  const name = word.toUpperCase();
  if (name === 'ONBUILD') wrong(serverText('the lab does not have ONBUILD'));
  if (!known.has(name)) {
    const meant = closest(name.slice(0, 20), [...known.keys()]);
    wrong(`unknown instruction: ${word}${meant === undefined ? '' : ` (did you mean ${meant}?)`}`);
  }
  const flags = new Map<string, string>();
  const mounts: string[] = [];
  while (rest.startsWith('--')) {
    [word, rest] = firstWord(rest);
    const [flag = '', ...value] = word.slice(2).split('=');
    if (!known.get(name)?.includes(flag)) wrong(`unknown flag: ${flag}`);
    if (flag === 'mount') mounts.push(value.join('='));
    else flags.set(flag, value.join('='));
  }
  if (rest === '') wrong(`${name} requires at least one argument`);
  if (mounts.length > mountsMax) wrong(serverText('a RUN may have at most {0} mounts in the lab', mountsMax));
  // The first two choices skip what is in quotes.
  const marks = /^(?:RUN|COPY|ADD)$/.test(name)
    ? rest.matchAll(/"[^"]*"|'[^']*'|(?<!\S)<<(-?)(["']?)([a-z_][\w.-]*)\2/gi)
    : [];
  const documents = [...marks].flatMap(([mark, dash, quote, end]) => {
    if (end === undefined) return [];
    let body = '';
    while (true) {
      const [linesBefore, next] = following.next().value ?? wrong('unterminated heredoc');
      asParseError(() => refuseDamagedText(next, { linesBefore }));
      const content = dash === '' ? next : next.replace(/^\t+/, '');
      if (content === end) return { mark, name: end, text: body, isLiteral: quote !== '' };
      body += `${content}\n`;
    }
  });
  return { name, flags, mounts, rest, documents, text, line };
}

/** Splits a text after its first word. */
export function firstWord(text: string): [string, string] {
  const end = text.search(/[ \t\v\f]|$/);
  return [text.slice(0, end), text.slice(end).trimStart()];
}

/** Reads the form ["node", "app.js"]. Undefined for everything else, which Docker gives to a shell. */
export function jsonForm(rest: string): readonly string[] | undefined {
  try {
    const list: unknown = JSON.parse(rest);
    return Array.isArray(list) && list.every((item) => typeof item === 'string') ? list : undefined;
  } catch {
    return undefined;
  }
}

/** Replaces the variables in a here-document. Its quotes and spaces stay. */
export function withVariables(text: string, variables: ReadonlyMap<string, string>): string {
  return wordsOf(
    `"${text.replace(/\\.|"/g, (piece) => (piece.endsWith('"') ? piece.replace(/./g, '\\$&') : piece))}"`,
    variables,
  ).join('');
}

/** The words of ENV, LABEL or ARG. Only between `name=value` pairs does Docker take a no-break space as a blank. */
export function pairWordsOf(text: string, variables: ReadonlyMap<string, string>): readonly string[] {
  return wordsOf(text, variables, firstWord(text)[0].includes('=') ? /^\p{White_Space}$/u : undefined);
}

/** Splits a text into words, removes quotes, and replaces $NAME, ${NAME}, ${NAME:-default} and ${NAME:+other}. */
export function wordsOf(
  text: string,
  variables: ReadonlyMap<string, string>,
  blank = /^[ \t\v\f]$/,
): readonly string[] {
  const words: string[] = [];
  let word: string | undefined;
  let [quote, length] = ['', 0];
  const pieces = /\\[^']|\$(\w+)|\$\{(\w{1,200})(?:(:?[-+])([^}]{0,200}))?\}|\w+|[\s\S]/g;
  for (const [piece, plain, braced, operator = '', other = ''] of text.matchAll(pieces)) {
    const name = plain ?? braced;
    let value = piece;
    if (quote === '' && blank.test(piece)) {
      if (word !== undefined) words.push(word);
      word = undefined;
      continue;
    }
    if (quote === '' ? piece === '"' || piece === "'" : piece === quote)
      [quote, value] = [quote === '' ? piece : '', ''];
    else if (quote !== "'" && name !== undefined) {
      const isSet = operator.startsWith(':') ? Boolean(variables.get(name)) : variables.has(name);
      const usesOther = operator.endsWith(isSet ? '+' : '-');
      value = usesOther ? wordsOf(other, variables).join(' ') : (variables.get(name) ?? '');
    } else if (quote === '' ? /^\\./.test(piece) : quote === '"' && /^\\["$\\]/.test(piece)) value = piece.slice(1);
    length += value.length;
    if (length > dockerfileBytesMax)
      throw new DockerfileError(`a line has grown beyond ${dockerfileBytesMax / 1024} KiB`);
    word = (word ?? '') + value;
  }
  if (quote !== '')
    throw new DockerfileError(
      `failed to process ${JSON.stringify(text)}: unexpected end of statement while looking for matching ${quote === '"' ? 'double' : 'single'}-quote`,
    );
  return word === undefined ? words : [...words, word];
}
