import type { RE2JS } from 're2js';
import { compileRegex, isWordAt, literally, type Regex, RegexError } from '../../../base/index.ts';
import { MemoryLimitError, type Process } from '../../kernel/process/process.ts';
import { loaded } from '../lazy-program.ts';
import { TextBuilder } from '../long-text.ts';
import type { Work } from '../cpu-and-memory.ts';
import { BackReferenceSearch } from './back-reference.ts';
import { PatternError, type PosixNode, type PosixSyntax, parsePosix } from './posix.ts';

/**
 * Where a match and its groups start and end: [start, end, start of group 1, …]. -1 for a group that matched nothing.
 */
export type Match = readonly number[];

/**
 * A regular expression of the lab's programs. It never blocks the event loop, even with long texts or difficult
 * patterns.
 */
export interface Expression {
  /** Returns true if there is a match anywhere in the text. */
  test(text: string): Work<boolean>;
  /** Finds the leftmost match that starts at `from` or later. If there are several, the longest one. */
  find(text: string, from?: number): Work<Match | undefined>;
}

export interface ExpressionOptions {
  /**
   * perl: RE2's syntax, for programs with Perl's expressions (nginx, grep -P). fixed: no character has a special
   * meaning.
   */
  readonly syntax: PosixSyntax | 'perl' | 'fixed';
  readonly ignoresCase?: boolean;
  /** True if a backslash in [ ] is an escape, as in awk. */
  readonly escapesInSets?: boolean;
  /** True if \w, \b, whole words and classes such as [:alpha:] hold more than ASCII, as in a UTF-8 locale. */
  readonly unicodeClasses?: boolean;
  /**
   * line: the match must be the whole text. word: there must be no letter, digit or _ right before and after the match.
   */
  readonly whole?: 'line' | 'word' | undefined;
  /** What the patterns of one program may hold together. Give the same object for each pattern. */
  readonly memory?: PatternMemory;
}

/** Counts the memory of a program's compiled patterns. */
export class PatternMemory {
  private leftBytes = 32 * 1024 * 1024;

  /** Adds a pattern with this many instructions. Throws PatternError if there is no room. */
  add(size: number): void {
    this.leftBytes -= bytesPerPattern + size * bytesPerInstruction;
    if (this.leftBytes < 0) throw new PatternError('memory exhausted');
  }
}

/** Measured for both engines together. */
const bytesPerPattern = 7000;
const bytesPerInstruction = 130;

/** The maximum length of a pattern, in characters. */
export const patternLengthMax = 8192;
/** The maximum length of a text after replacing, in characters. */
const textLengthMax = 16 * 1024 * 1024;
/** RE2JS is used only for patterns up to this size, because it compiles larger ones slowly. */
const quickSizeMax = 2000;
/**
 * RE2JS is used only if the text's length times the pattern's size is below this. So it takes a few milliseconds at
 * most.
 */
const quickWorkMax = 100_000;
const stepsPerPart = 10_000;

/** Searches a short text at once. */
interface QuickSearch {
  test(text: string): boolean;
  find(text: string, from: number): Match | undefined;
}

let quickEngine: typeof RE2JS | undefined;

/** Compiles a pattern. Throws PatternError. */
export async function compileExpression(
  process: Process,
  pattern: string,
  options: ExpressionOptions,
): Promise<Expression> {
  return prepareExpression(pattern, options)(process);
}

/**
 * Checks a pattern now, and compiles it when the returned function is called. Throws PatternError. RE2JS matches short
 * texts, because it is quick, and JavaScript itself finds plain words. The engine of `base` matches long texts, because
 * it can pause. Patterns with back-references have their own search.
 */
export function prepareExpression(
  pattern: string,
  options: ExpressionOptions,
): (process: Process) => Promise<Expression> {
  if (pattern.length > patternLengthMax) throw new PatternError('Regular expression too big');
  const { syntax, whole } = options;
  const ignoresCase = options.ignoresCase === true;
  let source = syntax === 'fixed' ? literally(pattern) : pattern;
  const unicode = options.unicodeClasses === true && syntax !== 'perl';
  let asciiSource = source;
  let wordEdges = false;
  if (syntax !== 'perl' && syntax !== 'fixed') {
    const node = parsePosix(pattern, syntax, options.escapesInSets, unicode);
    const parts = partsOf(node);
    if (parts.some(({ kind }) => kind === 'reference')) {
      const expression = new BackReferenceExpression(node, parts, ignoresCase, whole, unicode);
      return async () => expression;
    }
    wordEdges = parts.some((part) => part.kind === 'assert' && /[<>]/.test(part.assertion));
    source = toSource(node);
    asciiSource = unicode ? toSource(parsePosix(pattern, syntax, options.escapesInSets)) : source;
  }
  const word = ignoresCase || wordEdges || whole !== undefined ? undefined : plainWord(source);
  if (word !== undefined) {
    const expression = new WordExpression(word);
    return async () => expression;
  }
  const complete = (inner: string, nonWord: string): string => {
    const bounded = { line: `^(?:${inner})$`, word: `(?:^|${nonWord})(${inner})(?:${nonWord}|$)` };
    return `(?${ignoresCase ? 'i' : ''}${syntax === 'perl' ? '' : 's'}:${whole === undefined ? inner : bounded[whole]})`;
  };
  source = complete(source, unicode ? '[^\\w\\p{L}]' : '\\W');
  asciiSource = complete(asciiSource, '\\W');
  const needsUnicode = unicode && (source !== asciiSource || /\\[bB<>]/.test(source));
  const patient = compilePatient(source, wordEdges);
  options.memory?.add(patient.size);
  const matchGroup = whole === 'word' ? 1 : 0;
  let compiled: Expression | undefined;
  return async (process) => {
    if (compiled !== undefined) return compiled;
    let quick: QuickSearch | undefined;
    if (!wordEdges && patient.size <= quickSizeMax && !hasSlowClass(asciiSource)) {
      quickEngine ??= (await loaded(process, import('re2js'))).RE2JS;
      try {
        quick = searchPattern(quickEngine.compile(asciiSource, quickEngine.LONGEST_MATCH), matchGroup);
      } catch {
        // It does not accept all patterns that the other engine accepts, which then works alone.
      }
    }
    compiled = new PausingExpression(patient, quick, matchGroup, needsUnicode);
    return compiled;
  };
}

/** RE2JS needs up to 5 ms to compile a class of Unicode, or a range that ends outside of ASCII if case is ignored. */
function hasSlowClass(source: string): boolean {
  return /\\[pP]/.test(source) || (/\(\?[msU]*i/.test(source) && /-(?:\\x\{|[^\x00-\x7F])/.test(source));
}

/** The text that a pattern in RE2's syntax means, if it has no operators. */
function plainWord(source: string): string | undefined {
  return /^(?:[^\\^$.*+?()[\]{}|]|\\[^\w\s])+$/.test(source) ? source.replace(/\\(.)/g, '$1') : undefined;
}

function searchPattern(pattern: RE2JS, matchGroup: number): QuickSearch {
  return {
    test: (text) => pattern.test(text),
    find(text, from) {
      const matcher = pattern.matcher(text);
      if (!matcher.find(from)) return undefined;
      const match: number[] = [];
      for (let group = matchGroup; group <= matcher.groupCount(); group++)
        match.push(matcher.start(group), matcher.end(group));
      return match;
    },
  };
}

function compilePatient(source: string, wordEdges: boolean): Regex {
  try {
    return compileRegex(source, { wordEdges });
  } catch (error) {
    if (!(error instanceof RegexError)) throw error;
    if (/repeat count|too large|too deeply/.test(error.message)) throw new PatternError('Regular expression too big');
    // PCRE's words. Only Perl's patterns come here with other errors.
    const isRepeat = error.message.includes('missing argument to repetition operator');
    throw new PatternError(isRepeat ? 'quantifier does not follow a repeatable item' : error.message);
  }
}

/** Finds a word without an engine, in parts of a text. */
class WordExpression implements Expression {
  private readonly word: string;
  /** How many places of a text are looked at before a possible pause. Each may cost a look at the whole word. */
  private readonly placesPerPart: number;

  constructor(word: string) {
    this.word = word;
    this.placesPerPart = Math.ceil(500_000 / word.length);
  }

  *test(text: string): Work<boolean> {
    if (text.length <= this.placesPerPart) return text.includes(this.word);
    return (yield* this.find(text)) !== undefined;
  }

  *find(text: string, from = 0): Work<Match | undefined> {
    const { word, placesPerPart } = this;
    for (let at = from; at < text.length; at += placesPerPart) {
      const start = text.slice(at, at + placesPerPart + word.length - 1).indexOf(word);
      if (start >= 0) return [at + start, at + start + word.length];
      yield;
    }
    return undefined;
  }
}

class PausingExpression implements Expression {
  private readonly patient: Regex;
  private readonly quick: QuickSearch | undefined;
  private readonly quickLengthMax: number;
  /** The group of the compiled pattern that contains the match. */
  private readonly matchGroup: number;
  /** True if the pattern has Unicode classes or word boundaries. The quick search is then right only for ASCII. */
  private readonly needsUnicode: boolean;

  constructor(patient: Regex, quick: QuickSearch | undefined, matchGroup: number, needsUnicode: boolean) {
    this.patient = patient;
    this.quick = quick;
    this.matchGroup = matchGroup;
    this.needsUnicode = needsUnicode;
    this.quickLengthMax = quickWorkMax / patient.size;
  }

  *test(text: string): Work<boolean> {
    if (this.quick !== undefined && this.suitsQuick(text)) return this.quick.test(text);
    return (yield* this.find(text)) !== undefined;
  }

  *find(text: string, from = 0): Work<Match | undefined> {
    if (this.quick !== undefined && this.suitsQuick(text)) return this.quick.find(text, from);
    const search = this.patient.searchLongest(text, from, this.needsUnicode);
    while (!search.run(stepsPerPart)) yield;
    return search.match?.slice(this.matchGroup * 2);
  }

  private suitsQuick(text: string): boolean {
    return text.length <= this.quickLengthMax && !(this.needsUnicode && /[^\x00-\x7F]/.test(text));
  }
}

class BackReferenceExpression implements Expression {
  private readonly search: BackReferenceSearch;
  private readonly whole: ExpressionOptions['whole'];
  private readonly unicode: boolean;

  constructor(
    node: PosixNode,
    parts: readonly PosixNode[],
    ignoresCase: boolean,
    whole: ExpressionOptions['whole'],
    unicode: boolean,
  ) {
    const nodes: readonly PosixNode[] = [{ kind: 'assert', assertion: '^' }, node, { kind: 'assert', assertion: '$' }];
    const groups = parts.filter(({ kind }) => kind === 'group').length;
    this.search = new BackReferenceSearch(
      whole === 'line' ? { kind: 'sequence', nodes } : node,
      groups,
      ignoresCase,
      unicode,
    );
    this.whole = whole;
    this.unicode = unicode;
  }

  *test(text: string): Work<boolean> {
    return (yield* this.find(text, 0, 'any')) !== undefined;
  }

  find(text: string, from = 0, wanted: 'any' | 'longest' = 'longest'): Work<Match | undefined> {
    return this.search.find(
      text,
      from,
      wanted,
      (start, end) =>
        this.whole !== 'word' || !(isWordAt(text, start - 1, this.unicode) || isWordAt(text, end, this.unicode)),
    );
  }
}

/** Calls `use` for each match, from left to right, until it returns false. Matches do not overlap. */
export function* forEachMatch(expression: Expression, text: string, use: (match: Match) => boolean | void): Work<void> {
  let previousEnd = -1;
  for (let from = 0; from <= text.length;) {
    const match = yield* expression.find(text, from);
    if (match === undefined) return;
    const [start = 0, end = 0] = match;
    // An empty match right after another match does not count.
    if ((end > start || start !== previousEnd) && use(match) === false) return;
    previousEnd = end;
    from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    yield;
  }
}

/**
 * Replaces the matches in a text, until `replace` says that one is the last. If its text is undefined, the match stays.
 */
export function* replaceMatches(
  expression: Expression,
  text: string,
  replace: (match: Match) => { readonly text: string | undefined; readonly isLast: boolean },
): Work<string> {
  const done = new TextBuilder();
  let length = text.length;
  let copied = 0;
  yield* forEachMatch(expression, text, (match) => {
    const [start = 0, end = 0] = match;
    const replacement = replace(match);
    if (replacement.text !== undefined) {
      done.add(text.slice(copied, start) + replacement.text);
      copied = end;
      length += replacement.text.length - (end - start);
      if (length > textLengthMax) throw new MemoryLimitError(textLengthMax);
    }
    return !replacement.isLast;
  });
  return done.text() + text.slice(copied);
}

function partsOf(node: PosixNode): readonly PosixNode[] {
  const parts: PosixNode[] = [];
  const open = [node];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    parts.push(next);
    if ('nodes' in next) open.push(...next.nodes);
    else if ('node' in next) open.push(next.node);
  }
  return parts;
}

/** Converts a pattern to RE2's syntax. */
function toSource(node: PosixNode): string {
  switch (node.kind) {
    case 'letter':
      return node.source;
    case 'assert':
      return node.assertion;
    case 'sequence':
      return node.nodes.map(toSource).join('');
    case 'choice':
      return `(?:${node.nodes.map(toSource).join('|')})`;
    case 'group':
      return `(${toSource(node.node)})`;
    case 'repeat': {
      const inner =
        node.node.kind === 'letter' || node.node.kind === 'group' ? toSource(node.node) : `(?:${toSource(node.node)})`;
      const { min, max } = node;
      if (max === Infinity && min < 2) return `${inner}${min === 0 ? '*' : '+'}`;
      return `${inner}{${min}${max === min ? '' : `,${max === Infinity ? '' : max}`}}`;
    }
    default:
      throw new PatternError('Invalid back reference');
  }
}
