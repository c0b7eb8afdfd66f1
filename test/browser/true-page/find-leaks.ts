import type { Thing } from './read-everything.ts';
import type { Tables } from './record-hidden.ts';
import { isStatePhrase } from './state-phrases.ts';

/** The page and kubectl's tables at one moment. */
export interface Moment {
  readonly things: readonly Thing[];
  readonly tables: Tables;
}

/** What chance decides: the ends of the names that controllers make, addresses, nodes and colours. */
const generatedPattern = /-[b-df-hj-np-tv-z2-9]{6,10}(?:-[b-df-hj-np-tv-z2-9]{5}|-\*)?(?![\w-])/g;
const otherChancePattern = /\b\d+\.\d+\.\d+\.\d+\b|\bnode-\d\b|^\.colour-\w+$/g;

/**
 * Finds what tells a broken app from the solved one, although `kubectl get` does not.
 * The box of an object whose row is the same must be the same. Any other phrase that only one side has must consist of
 * words of that side's tables, or be listed in state-phrases.ts.
 */
export function findLeaks(broken: Moment, solved: Moment, isPuzzle: boolean): readonly string[] {
  // A lesson hides less, so its solved app has more to show: calls, and the lines of a kind that was broken.
  const ofSolved = isPuzzle ? findOwnPhrases(solved, broken, 'solved', isPuzzle) : [];
  return [...findOwnPhrases(broken, solved, 'broken', isPuzzle), ...ofSolved];
}

/** Finds the pods that are not drawn with kubectl's READY and STATUS, or that only one of the two calls ready. */
export function findFalseStates({ things, tables }: Moment): readonly string[] {
  return Object.entries(tables).flatMap(([id, { Ready = '', Status = '' }]) => {
    if (!id.startsWith('Pod ')) return [];
    const [ready, all] = Ready.split('/');
    const isReady = ready === all && Status === 'Running';
    return ['close', 'card', 'objects'].flatMap((view) => {
      const { phrases = [] } = things.find((each) => each.view === view && objectOf(each) === id) ?? {};
      const looksReady = phrases.includes('.ready') || phrases.includes('.ob-ok');
      const hasWords = [Ready, Status].flatMap(wordsOf).every((word) => phrases.flatMap(wordsOf).includes(word));
      return hasWords && looksReady === isReady ? [] : `${view}: ${id} is ${Ready} ${Status}, but is not drawn so`;
    });
  });
}

function findOwnPhrases(own: Moment, other: Moment, side: string, isPuzzle: boolean): readonly string[] {
  const [ownPhrases, otherPhrases] = [phrasesBySubject(own), phrasesBySubject(other)];
  const cells = Object.entries(own.tables).flatMap(([id, row]) => [id, ...Object.values(row)]);
  // Both apps have the same containers, but one may have no pod that names them.
  const containers = [...own.things, ...other.things].flatMap(
    ({ phrases }) => phrases.join().match(/(?<=container (?:init: |sidecar: )?)[\w-]+/g) ?? [],
  );
  const printed = new Set(
    [...cells, ...cells.flatMap((cell) => cell.split('/')), ...containers]
      .map((cell) => withoutChance(cell, own))
      .flatMap(wordsOf),
  );
  return [...ownPhrases].flatMap(([key, { object, phrases }]) => {
    const rows = object === undefined ? '' : rowsOf(own, object);
    const isSame = rows !== '' && rows === rowsOf(other, object ?? '');
    const known = [...otherPhrases].filter(([each]) => each === key || !otherPhrases.has(key));
    return [...phrases]
      .filter((phrase) => !known.some(([, each]) => each.phrases.has(phrase)) || (isSame && !otherPhrases.has(key)))
      .flatMap((phrase) =>
        isSame
          ? phrase
          : findUnexplained(
              phrase,
              printed,
              known.flatMap(([, each]) => [...each.phrases]),
            ),
      )
      .filter((phrase) => isSame || !isStatePhrase(phrase, isPuzzle))
      .map((phrase) => `only ${side}${isSame ? ', with the same row' : ''}: ${key}: ${phrase}`);
  });
}

/** Sentences list facts with commas and dots, so each of their parts is explained by itself. */
function findUnexplained(phrase: string, printed: ReadonlySet<string>, known: readonly string[]): readonly string[] {
  const partsOf = (text: string): readonly string[] =>
    text.split(/, | · |: /).map((part) => part.replace(/^ ?· | $/g, ''));
  const isPrinted = (part: string): boolean =>
    !part.startsWith('.') && wordsOf(part).every((word) => printed.has(word));
  const knownParts = new Set(known.flatMap(partsOf));
  return partsOf(phrase).filter((part) => !knownParts.has(part) && !isPrinted(part));
}

interface Subject {
  /** `Pod web-*`, if the thing stands for one object. */
  readonly object: string | undefined;
  readonly phrases: Set<string>;
}

function phrasesBySubject(moment: Moment): ReadonlyMap<string, Subject> {
  const subjects = new Map<string, Subject>();
  for (const thing of moment.things) {
    const { view, title, phrases } = thing;
    const id = objectOf(thing);
    const object = id && withoutChance(id, moment);
    const hasName = view === 'text' || phrases.includes('.row');
    const key = `${view} ${object ?? (hasName ? withoutChance(title.replace(/,.*/, ''), moment) : 'page')}`;
    const subject = subjects.get(key) ?? { object, phrases: new Set() };
    subjects.set(key, subject);
    for (const phrase of phrases) subject.phrases.add(withoutChance(phrase, moment).trim());
  }
  return subjects;
}

/** `Pod web-0` for the box of an object. */
function objectOf({ title, phrases }: Thing): string | undefined {
  const [first, second] = title.split(/[\s,]+/);
  return phrases.includes('.ob-box') ? `${first} ${second}` : phrases.includes('.pod') ? `Pod ${first}` : undefined;
}

/** The rows of an object. Those of a Deployment's pods count too, because they show that its rollout goes on. */
function rowsOf(moment: Moment, object: string): string {
  const ids = [object, object.replace(/^Deployment (.*)/, 'Pod $1-*')];
  const rows = Object.entries(moment.tables).filter(([id]) => ids.includes(withoutChance(id, moment)));
  return rows
    .map(([, row]) => withoutChance(Object.values(row).join(' '), moment))
    .sort()
    .join();
}

function withoutChance(text: string, { tables }: Moment): string {
  const podEnds = Object.keys(tables).flatMap((id) => /^Pod .*-(\w{5})$/.exec(id)?.[1] ?? []);
  const general = text.replace(generatedPattern, '-*').replace(otherChancePattern, '*');
  return podEnds.reduce((rest, end) => rest.replaceAll(end, '*'), general);
}

const wordsOf = (text: string): readonly string[] => text.match(/[\w*]+(?:[-/.][\w*]+)*/g) ?? [];
