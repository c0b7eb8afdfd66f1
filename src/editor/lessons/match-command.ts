import { plainToolName, readTypedLine } from '../../formats/index.ts';

/** Stands for the unknown value in a template. */
export const slot = '\0';

/** A longer line is a pasted script, not a step's command. */
const lineLengthMax = 2000;

const longNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    k: 'kubectl',
    bash: 'sh',
    cm: 'configmap',
    deploy: 'deployment',
    no: 'node',
    ns: 'namespace',
    po: 'pod',
    rc: 'replicationcontroller',
    rs: 'replicaset',
    sa: 'serviceaccount',
    sts: 'statefulset',
    svc: 'service',
  }),
);

/** What a text has in place of the template's slot. Undefined if the rest differs, or there is not exactly one slot. */
export function matchText(template: string, text: string): string | undefined {
  const [before = '', after, more] = template.split(slot);
  if (after === undefined || more !== undefined || text.length <= before.length + after.length) return undefined;
  return text.startsWith(before) && text.endsWith(after)
    ? text.slice(before.length, text.length - after.length)
    : undefined;
}

/**
 * What a typed line has in place of a command's slot. The order of flags, further flags, quotes, `=` and the short names
 * of kinds make no difference. Undefined if the line is another command, or has more than one word in that place.
 */
export function matchCommand(template: string, line: string): string | undefined {
  if (!hasWordsOf(template, line)) return undefined;
  const wanted = splitWords(splitCommands(template).find((command) => command.includes(slot)) ?? '');
  return splitCommands(line)
    .map((command) => matchWords(wanted, splitWords(command)))
    .findLast((value) => value !== undefined);
}

/** True if a typed line has all words of a command, apart from the names of flags. */
export function hasWordsOf(template: string, line: string): boolean {
  if (line.length > lineLengthMax || onlyShows(line) !== onlyShows(template)) return false;
  return extraWords(splitWords(template), splitWords(line)) !== undefined;
}

/** A shell word, or a part of one between `=` and `/`. */
interface Word {
  readonly text: string;
  /** The next one is a part of the same shell word. */
  readonly isJoined: boolean;
  /** It is the first of several in quotes. */
  readonly opensPhrase: boolean;
}

function matchWords(wanted: readonly Word[], typed: readonly Word[]): string | undefined {
  const extra = extraWords(wanted, typed);
  const slotAt = wanted.findIndex(({ text }) => text.includes(slot));
  const place = wanted[slotAt];
  if (extra === undefined || place === undefined) return undefined;
  const anchor = wanted[slotAt - 1]?.text ?? '';
  const followsAnchor = (at: number) =>
    isFlag(anchor) ? isSameFlag(textAt(typed, at - 1), anchor) : normalize(textAt(typed, at - 1)) === normalize(anchor);
  const matches = typed.flatMap(({ text, isJoined, opensPhrase }, at) => {
    const value = isFlag(text) ? undefined : matchText(place.text, text);
    const next = textAt(typed, at + 1);
    const goesOn = isJoined
      ? !place.isJoined || normalize(next) !== normalize(textAt(wanted, slotAt + 1))
      : !isFlag(anchor) && extra.has(at + 1) && !isFlag(next);
    const isFragment =
      (goesOn && !textAt(wanted, slotAt + 1).includes('…')) ||
      (opensPhrase && !place.opensPhrase) ||
      (typed[at - 1]?.isJoined === true && !followsAnchor(at));
    return value === undefined ? [] : { value: isFragment ? undefined : value, at };
  });
  if (isFlag(anchor)) return matches.findLast(({ at }) => followsAnchor(at))?.value;
  const isOtherFlag = (word: string) => isFlag(word) && !wanted.some(({ text }) => text === word);
  const free = matches.filter(({ at }) => extra.has(at) && !isOtherFlag(textAt(typed, at - 1)));
  return (free.length === 1 ? free[0] : free.find(({ at }) => followsAnchor(at)))?.value;
}

/** The indexes of the typed words that are not fixed words of the template. Undefined if one of those is missing. */
function extraWords(wanted: readonly Word[], typed: readonly Word[]): ReadonlySet<number> | undefined {
  const extra = new Set(typed.keys());
  for (const [place, { text }] of wanted.entries()) {
    if (isFlag(text) || text.includes(slot) || text.includes('…')) continue;
    const same = [...extra].filter((index) => normalize(textAt(typed, index)) === normalize(text));
    const at = same.find((index) => textAt(typed, index - 1) === textAt(wanted, place - 1)) ?? same[0];
    if (at === undefined) return undefined;
    extra.delete(at);
  }
  return extra;
}

const onlyShows = (line: string): boolean => /--(?:help|dry-run)\b| -h(?!\S)/.test(line);

/** The places where a value may be: each command, also in the script of `sh -c`, and each line of a here-document. */
const splitCommands = (line: string): readonly string[] =>
  readTypedLine(line).flatMap(({ text, words, input }) => {
    const script = words.find((word, at) => words[at - 1] === '-c' && word.includes(' ')) ?? '';
    return [text.replace(script, ''), ...splitCommands(script), ...input];
  });

/** Cuts a command into the parts that are compared with a template's, also within quotes. */
const splitWords = (line: string): readonly Word[] =>
  [...line.matchAll(/(["']?)([^\s="'/>;&|]+)(["']?)([=/]?)/g)].map(([, opening, text = '', closing, joint]) => ({
    text,
    isJoined: joint !== '',
    opensPhrase: opening !== '' && closing === '' && joint === '',
  }));

const textAt = (words: readonly Word[], index: number): string => words[index]?.text ?? '';

const isFlag = (word: string): boolean => word.startsWith('-');

function normalize(word: string): string {
  const plain = plainToolName(word);
  return (longNames.get(plain) ?? plain).replace(/s?(?:\.apps|:latest)?$/, '');
}

/** A short flag of the template also stands for a long one with its letter, as `-t` does for `--tag`. */
const isSameFlag = (typed: string, wanted: string): boolean =>
  typed === wanted || (wanted.length === 2 && typed.startsWith(`-${wanted}`));
