/** Search runs in the thread of the labs, the shells and the storage. So no pattern may keep that thread for long. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { compileRegex, type Regex, RegexError, type Translate } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/clock.ts';

/** What the user has typed into the Search view. */
export interface TextQuery {
  readonly pattern: string;
  readonly isRegExp?: boolean;
  readonly isCaseSensitive?: boolean;
  readonly isWordMatch?: boolean;
}

/** Lets other work run, if the search has had its share. Resolves with false once the search is cancelled. */
export type Pace = () => Promise<boolean>;

const sliceMs = 10;
const stepsPerRun = 10_000;
const starsPerNameMax = 4;
const starsPerGlobMax = 8;

/** Creates the pace of one search. */
export function createPace(token: { readonly isCancellationRequested: boolean }): Pace {
  let startMs = realClock.elapsedMs();
  return async () => {
    if (realClock.elapsedMs() - startMs >= sliceMs) {
      await nextTurn();
      startMs = realClock.elapsedMs();
    }
    return !token.isCancellationRequested;
  };
}

/** Compiles a query for the engine of grep and sed. Throws a sentence for the user if that engine can't run it. */
export function compileQuery({ pattern, isRegExp, isCaseSensitive, isWordMatch }: TextQuery, t: Translate): Regex {
  const source = isRegExp ? pattern : pattern.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  try {
    return compileRegex(`(?m${isCaseSensitive ? '' : 'i'})${isWordMatch ? `\\b(?:${source})\\b` : source}`);
  } catch (cause) {
    if (!(cause instanceof RegexError)) throw cause;
    const text = t(
      'In a browser tab, Search takes the patterns of RE2, which has no lookahead, lookbehind or backreference. ({0})',
      cause.message,
    );
    throw new Error(text, { cause });
  }
}

/** Yields the start and the end of each match that is not empty. */
export async function* findMatches(text: string, regex: Regex, pace: Pace): AsyncIterable<readonly [number, number]> {
  for (let from = 0; from < text.length;) {
    const search = regex.searchFirst(text, from, true);
    do if (!(await pace())) return;
    while (!search.run(stepsPerRun));
    if (search.match === undefined) return;

    const [start = 0, end = 0] = search.match;
    if (end > start) yield [start, end];
    from = end > start ? end : end + String.fromCodePoint(text.codePointAt(end) ?? 0).length;
  }
}

/**
 * Throws a sentence for the user if a glob could take very long. VS Code tests each result against the globs itself, in
 * this thread, and each `*` multiplies the time. So another engine would not help.
 */
export function checkGlob(glob: string, t: Translate): void {
  const countStars = (text: string) => text.match(/\*+/g)?.length ?? 0;
  const worstOf = (choices: string) => choices.split(',').reduce((a, b) => (countStars(b) > countStars(a) ? b : a));
  const worst = glob.replace(/\{([^{}]*)\}/g, (_, choices: string) => `-${worstOf(choices)}-`);
  const hasTooManyStars =
    countStars(worst) > starsPerGlobMax || worst.split('/').some((name) => countStars(name) > starsPerNameMax);
  // Choices that overlap, as in {a,aa}{a,aa}, multiply the time too.
  if (hasTooManyStars || glob.split('{').length - 1 > starsPerGlobMax)
    throw new Error(t('This pattern of files has too many wildcards for a browser tab: {0}', glob));
}
