import { closest } from '../base/index.ts';
import type { PublishedVersions } from './catalog/published.ts';
import { words } from '../linux/lib/index.ts';

/** What a tag means: 18-alpine is the newest version of 18 that has the variant alpine. */
export interface TagMeaning {
  readonly version: string;
  /** For example alpine or slim. Empty for the normal image. */
  readonly variant: string;
}

/** Searches the tags of a repository. */
export interface TagList {
  has(tag: string): boolean;
  /** Existing tags that are similar to a wrong one, the most similar first. Empty if none is similar. */
  near(tag: string): readonly string[];
  /** True if a wrong tag is a version just after the known ones, so it may have been published since. */
  mayBeNewer(tag: string): boolean;
  /** A few tags to suggest: latest, if it exists, and then the newest ones. */
  newest(): readonly string[];
}

/** The tags of a repository whose versions are known. */
export interface Tags extends TagList {
  find(tag: string): TagMeaning | undefined;
  /** All versions that have a variant. */
  versions(variant: string): readonly string[];
}

/** How many tags a message suggests. */
const shownMax = 3;

/** The tags of a repository that has no versions behind its tags, only fixed tags such as v1 and v2. */
export function listTags(tags: readonly string[]): TagList {
  const sorted = [...tags].sort(new Intl.Collator('en', { numeric: true }).compare).reverse();
  return {
    has: (tag) => tags.includes(tag),
    mayBeNewer: () => false,
    near(tag) {
      const meant = closest(tag, sorted);
      return meant === undefined ? [] : [meant, ...sorted.filter((known) => known !== meant)].slice(0, shownMax);
    },
    newest: () =>
      (tags.includes('latest') ? ['latest', ...sorted.filter((tag) => tag !== 'latest')] : sorted).slice(
        0,
        shownMax + 1,
      ),
  };
}

/** Reads the short form of `publishedVersions`. */
export function createTags(published: PublishedVersions): Tags {
  const versions = words(published.versions).flatMap(expandRange);
  const names = new Map(words(published.names).map((word) => word.split(':') as [string, string]));
  const variants = new Map([['', versions]]);
  for (const [variantNames, ranges] of Object.entries(published.variants)) {
    const having = words(ranges).flatMap((range) => {
      const [from = '', to = from] = range.split('..');
      return versions.slice(versions.indexOf(from), to === '' ? undefined : versions.indexOf(to) + 1);
    });
    for (const variant of words(variantNames)) variants.set(variant, having);
  }

  const newestOf = (line: string, variant: string) => variants.get(variant)?.findLast((version) => isOf(version, line));
  const find = (tag: string): TagMeaning | undefined => {
    if (variants.has(tag) && published.hasNoBareVariants !== true) return meaning(newestOf('', tag), tag);
    const dash = names.has(tag) ? -1 : tag.indexOf('-'); // lts-iron is a name, not a version with a variant
    const line = dash < 0 ? tag : tag.slice(0, dash);
    const variant = dash < 0 ? '' : tag.slice(dash + 1);
    const named = names.get(line);
    if (named === undefined) {
      const isTag = published.isWhole !== true || versions.includes(line);
      return isTag && line !== '' ? meaning(newestOf(line, variant), variant) : undefined;
    }
    if (line === 'latest' && variant !== '') return undefined; // alpine is a tag, but latest-alpine is not
    // If a name's newest version does not have this variant, the tag still means the last version that has it:
    // stable-alpine3.17.
    return meaning(newestOf(named, variant) ?? newestOf('', variant), variant);
  };
  const join = (line: string, variant: string) => (variant === '' ? line : `${line}-${variant}`);
  /** Makes a tag of a version. If only complete versions are tags, uses the newest one. */
  const asTag = (line: string, variant: string) =>
    join(published.isWhole === true ? (newestOf(line, variant) ?? line) : line, variant);

  return {
    find,
    has: (tag) => find(tag) !== undefined,
    mayBeNewer: (tag) => followsVersions(/^\d+(?:\.\d+)*/.exec(tag)?.[0] ?? '', versions),
    near(tag) {
      const parts = /^v?(\d+(?:\.\d+)*)[-._]?(.*)$/.exec(tag);
      if (parts === null) {
        const bare = tag.replace(/^latest-/, '');
        const known = [...names.keys(), ...variants.keys()].filter((word) => word !== '' && find(word) !== undefined);
        const meant = closest(bare, known);
        return meant === undefined ? [] : [meant];
      }
      const [, line = '', rest = ''] = parts;
      const variant = variants.has(rest) ? rest : (closest(rest, variants.keys()) ?? '');
      const mended = join(line, variant); // corrects v1.25, 1.25alpine and 1.25-alpin
      if (find(mended) !== undefined) return [mended];
      return nearVersions(line, variants.get(variant) ?? []).map((near) => asTag(near, variant));
    },
    newest() {
      const lines = (length: number) => [...new Set(versions.map((version) => version.split('.', length).join('.')))];
      const found = lines(1).length > shownMax ? lines(1) : lines(2);
      return [
        ...(names.has('latest') ? ['latest'] : []),
        ...found
          .slice(-shownMax)
          .reverse()
          .map((line) => asTag(line, '')),
      ];
    },
    versions: (variant) => variants.get(variant) ?? [],
  };
}

function meaning(version: string | undefined, variant: string): TagMeaning | undefined {
  return version === undefined ? undefined : { version, variant };
}

/**
 * Finds the existing versions closest to one that does not exist. Keeps the part that exists and takes the nearest next
 * number: 1.25.99 gives 1.25.5, and 1.99 gives 1.31. 9.99 gives nothing. A digit too many is dropped: 1.288 gives 1.28.
 */
function nearVersions(wanted: string, versions: readonly string[]): readonly string[] {
  const numbers = wanted.split('.');
  let length = numbers.length;
  while (length > 0 && !versions.some((version) => isOf(version, numbers.slice(0, length).join('.')))) length--;
  if (length === 0) return [];
  const line = numbers.slice(0, length).join('.');
  const deeper = versions
    .filter((version) => isOf(version, line) && version !== line)
    .map((version) => version.split('.', length + 1).join('.'));
  if (deeper.length === 0) return [line];
  const typed = numbers[length] ?? '0';
  // Two digits are more likely a version that does not exist yet.
  const shorter = typed.length > 2 ? [typed.replace(/(\d)\1/, '$1'), typed.slice(0, -1)] : [];
  const next = Number(shorter.find((number) => deeper.includes(`${line}.${number}`)) ?? typed);
  const distance = (version: string) => Math.abs(Number(version.split('.')[length]) - next);
  return [...new Set(deeper)]
    .reverse()
    .sort((a, b) => distance(a) - distance(b))
    .slice(0, shownMax);
}

/** True for 24.14 or 25 after 24.13, but not for 24.99 or 99, which are mistakes. */
function followsVersions(wanted: string, versions: readonly string[]): boolean {
  const numbers = wanted.split('.');
  const at = numbers.findIndex(
    (_, index) => !versions.some((each) => isOf(each, numbers.slice(0, index + 1).join('.'))),
  );
  if (at < 0) return false;
  const line = numbers.slice(0, at).join('.');
  const last = Math.max(...versions.filter((each) => isOf(each, line)).map((each) => Number(each.split('.')[at] ?? 0)));
  const next = Number(numbers[at]);
  return next > last && next <= (at === 0 ? last + 2 : last * 2 + 10);
}

function isOf(version: string, line: string): boolean {
  return line === '' || version === line || version.startsWith(`${line}.`);
}

/** Expands 1.7.5-12 to 1.7.5, 1.7.6, … 1.7.12. */
function expandRange(range: string): readonly string[] {
  const [first = '', last] = range.split('-');
  if (last === undefined) return [first];
  const dot = first.lastIndexOf('.');
  const from = Number(first.slice(dot + 1));
  return Array.from({ length: Number(last) - from + 1 }, (_, index) => `${first.slice(0, dot)}.${from + index}`);
}
