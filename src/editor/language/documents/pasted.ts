import { findPastedCharacters, type PastedKind } from '../../../formats/index.ts';
import type { TextRange } from '../problem.ts';
import { readDocument } from './read-document.ts';
import { indexStartingAt, outlineOf, type Span } from './spans.ts';

/** A pasted character, or an HTML entity, that the writer did not mean. */
export interface PastedMistake extends TextRange {
  readonly kind: PastedKind | 'entity';
  /** What was meant. */
  readonly plain: string;
  /** False in a command or a password, where it could be on purpose. */
  readonly isCertain: boolean;
}

type Pasted = Omit<PastedMistake, 'isCertain'>;

/** A pasted character with its offset in the outlined text, and the span that has it. Without a span, it is syntax. */
interface Placed {
  readonly pasted: Pasted;
  readonly at: number;
  readonly span: Span | undefined;
}

const entities: Readonly<Record<string, string>> = {
  ...{ nbsp: ' ', '#160': ' ', lt: '<', gt: '>', amp: '&', ndash: '-', '#8211': '-' },
  ...{ quot: '"', '#34': '"', ldquo: '"', rdquo: '"', '#8220': '"', '#8221': '"' },
  ...{ apos: "'", '#39': "'", '#039': "'", '#x27': "'", lsquo: "'", rsquo: "'", '#8216': "'", '#8217': "'" },
};
const entity = new RegExp(`&(${Object.keys(entities).join('|')});`, 'g');

/**
 * Finds the pasted characters that break a document or change what it means. Those in prose are left alone: in comments,
 * in sentences, and in the files of a ConfigMap.
 */
export function findPastedMistakes(text: string): readonly PastedMistake[] {
  const all = findAll(text);
  if (all.length === 0) return [];
  const { outlined, offsets } = withStandIns(text, all);
  const { spans } = outlineOf(outlined);
  const found = all.map((pasted, index): Placed => {
    const at = offsets[index] ?? 0;
    return { pasted, at, span: spanOf(spans, at, pasted.plain === '') };
  });
  const placed = withoutParagraphIndents(text, spans, found);
  const judge = createJudge(outlined, placed);
  const singleQuotes = quotesAroundBackslashes(outlined, spans, placed);
  return widenDashes(
    text,
    placed.flatMap((one) => {
      const verdict = judge(one);
      if (verdict === 'prose') return [];
      const needsSpace = one.pasted.plain === ':' && !one.span && /\S/.test(outlined.charAt(one.at + 1));
      const plain = needsSpace ? ': ' : singleQuotes.has(one.at) ? "'" : inString(one);
      return [{ ...one.pasted, plain, isCertain: verdict === 'wrong' }];
    }),
  );
}

/** What was meant, written so that it does not end the string around it. */
function inString({ pasted: { plain }, span }: Placed): string {
  return plain === '' || plain !== span?.quote ? plain : plain === '"' ? '\\"' : "''";
}

/** The offsets of the curly quotes around a string such as “\d+”. In double quotes, its backslash would be an error. */
function quotesAroundBackslashes(
  outlined: string,
  spans: readonly Span[],
  placed: readonly Placed[],
): ReadonlySet<number> {
  const curly = new Set(placed.filter(({ pasted }) => pasted.kind === 'curly quote').map(({ at }) => at));
  const quoted = spans.filter(({ start, end, quote }) => {
    if (quote !== '"' || !curly.has(start - 1) || !curly.has(end)) return false;
    const content = outlined.slice(start, end);
    return content.includes('\\') && !/['"\u2018-\u201f]/.test(content) && 'error' in readDocument(`"${content}"`);
  });
  return new Set(quoted.flatMap(({ start, end }) => [start - 1, end]));
}

/** A character without width at the edge of a key or a plain value is outside of it. */
function spanOf(spans: readonly Span[], at: number, hasNoWidth: boolean): Span | undefined {
  const span = spans[indexStartingAt(spans, at)];
  if (span === undefined || !hasNoWidth) return span !== undefined && at < span.end ? span : undefined;
  if (span.kind === 'plain' || span.kind === 'key') return at > span.start && at < span.end ? span : undefined;
  return at <= span.end && (at > span.start || span.kind === 'quoted') ? span : undefined;
}

/**
 * A pasted space after the indentation of a block scalar is content, such as the indent of a paragraph. That holds for a
 * valid document that has pasted spaces in no other part of its syntax.
 */
function withoutParagraphIndents(text: string, spans: readonly Span[], placed: readonly Placed[]): readonly Placed[] {
  const isSpace = ({ span, pasted }: Placed): boolean => span === undefined && pasted.plain === ' ';
  const isInBlock = ({ at }: Placed): boolean => {
    const index = indexStartingAt(spans, at);
    return spans[index + 1]?.kind === 'block' || (spans[index]?.kind === 'block' && index === spans.length - 1);
  };
  const spaces = placed.filter(isSpace);
  if (spaces.length === 0 || !spaces.every(isInBlock) || 'error' in readDocument(text)) return placed;
  // After the colon before a block scalar, such a space makes plain text of the block.
  const isIndent = ({ pasted }: Placed): boolean => /\s/.test(text.charAt(pasted.start - 1));
  return spaces.every(isIndent) ? placed.filter((one) => !isSpace(one)) : placed;
}

function findAll(text: string): readonly Pasted[] {
  const characters = [...findPastedCharacters(text)].map(
    ({ offset, kind, plain }): Pasted => ({ start: offset, end: offset + 1, kind, plain }),
  );
  const escaped = [...text.matchAll(entity)].map(
    ({ 0: { length }, 1: name = '', index }): Pasted => ({
      start: index,
      end: index + length,
      kind: 'entity',
      plain: entities[name] ?? '',
    }),
  );
  // A document may start with a byte order mark.
  const first = text.startsWith('\ufeff') ? 1 : 0;
  return [...characters.slice(first), ...escaped].sort((a, b) => a.start - b.start);
}

/** The text with plain spaces and without entities. Quotes, dashes and colons stay: their place says what they are. */
function withStandIns(text: string, all: readonly Pasted[]): { outlined: string; offsets: readonly number[] } {
  let outlined = '';
  let done = 0;
  const offsets = all.map(({ start, end, kind, plain }) => {
    outlined += text.slice(done, start);
    const at = outlined.length;
    outlined += kind === 'entity' || plain.trim() === '' ? plain : text.slice(start, end);
    done = end;
    return at;
  });
  return { outlined: outlined + text.slice(done), offsets };
}

type Verdict = 'wrong' | 'doubtful' | 'prose';

/** Returns the function that decides on each character. It looks at the character's span and at the whole document. */
function createJudge(outlined: string, placed: readonly Placed[]): (one: Placed) => Verdict {
  const kindsInSyntax = new Set(placed.filter(({ span }) => span === undefined).map(({ pasted }) => pasted.kind));
  const pastedAt = new Set(placed.filter(({ pasted }) => pasted.plain !== '').map(({ at }) => at));
  // A page that has replaced most spaces after a colon has also replaced those between words.
  const separators = [...outlined.matchAll(/: /g)].map(({ index }) => pastedAt.has(index + 1));
  const areSpacesReplaced = separators.filter(Boolean).length * 2 > separators.length;
  const known = new Map<Span, SpanFacts>();
  return ({ pasted: { kind, plain }, at, span }) => {
    if (span === undefined) return 'wrong';
    if (kind !== 'entity' && plain === span.quote && plain !== '' && span.holds !== 'command') return 'prose';
    const facts = known.get(span) ?? describeSpan(outlined, span, pastedAt);
    known.set(span, facts);
    if (kind === 'entity' && (kindsInSyntax.has(kind) || (at === span.start && span.kind === 'plain')))
      return plain === span.quote ? 'prose' : 'wrong';
    if (kind === 'entity' && facts.hasTag) return 'prose';
    if (kind === 'no-break space' && areSpacesReplaced && !facts.hasPlainSpace) return 'wrong';
    if (span.holds === 'name') return facts.isWord && kind !== 'curly quote' ? 'wrong' : 'prose';
    if (span.holds === 'prose') return plain === '' && facts.isWord && span.kind !== 'comment' ? 'doubtful' : 'prose';
    if (!facts.isAscii || isPunctuation(outlined, at, kind, span)) return 'prose';
    return kindsInSyntax.has(kind) || (kind === 'long dash' && facts.isWord) ? 'wrong' : 'doubtful';
  };
}

interface SpanFacts {
  /** True if it has only ASCII besides its pasted characters. */
  readonly isAscii: boolean;
  /** True if it is also one word with a letter, such as a name. */
  readonly isWord: boolean;
  readonly hasPlainSpace: boolean;
  /** True if it has HTML, in which entities are meant. */
  readonly hasTag: boolean;
}

function describeSpan(outlined: string, { start, end }: Span, pastedAt: ReadonlySet<number>): SpanFacts {
  let isAscii = true;
  let hasPlainSpace = false;
  for (let at = start; at < end; at++) {
    if (pastedAt.has(at)) continue;
    isAscii &&= outlined.charCodeAt(at) < 0x80;
    hasPlainSpace ||= outlined[at] === ' ';
  }
  const content = outlined.slice(start, end).trim();
  const hasTag = /<\/[a-z]\w*>/i.test(content);
  return { isAscii, hasPlainSpace, hasTag, isWord: isAscii && !/\s/.test(content) && /[a-z]/i.test(content) };
}

/** True for an apostrophe, and for a dash that does not start a flag. A command may print them. */
function isPunctuation(outlined: string, at: number, kind: Pasted['kind'], span: Span): boolean {
  const before = at === span.start ? ' ' : outlined.charAt(at - 1);
  const after = outlined.charAt(at + 1);
  if (kind === 'curly quote') return outlined[at] === '\u2019' && /[a-z]/i.test(before) && /[a-z]/i.test(after);
  return kind === 'long dash' && (/\w/.test(before) || /^[\s\d]?$/.test(after));
}

/** Blogs turn `---` and the `--` of a flag into one long dash. */
function widenDashes(text: string, mistakes: readonly PastedMistake[]): readonly PastedMistake[] {
  return mistakes.map((mistake) => {
    const { kind, start, end } = mistake;
    if (kind !== 'long dash') return mistake;
    const [before, after] = [text.charAt(start - 1), text.slice(end, end + 8)];
    const others = /^([-\u2010-\u2015]?)[^\S\n]*(?:\n|$)/.exec(after)?.[1];
    if (others !== undefined && /^\n?$/.test(before)) return { ...mistake, plain: '---'.slice(others.length) };
    const isLongFlag = /^[\s"'\u201c\u2018[,]$/.test(before) && /^[a-z][a-z-]{3}/.test(after);
    return isLongFlag ? { ...mistake, plain: '--' } : mistake;
  });
}
