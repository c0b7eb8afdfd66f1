import { addOnOfImage, closest, closestName, otherLanguage, otherLanguageText, serverText } from '../base/index.ts';
import { familiarName, type ImageReference, type MissingImage, parseImageReference } from '../formats/index.ts';
import type { TagList } from './tags.ts';

/** A short list, because learners read it in an event. */
const tagsShownMax = 4;
const repositoriesShownMax = 15;

const commonNames = /^(?:app|counter|echo|etcd|goproxy|hello|init|result|vote|worker)$/;
/** Public images whose names are as close to one of the lab's as a typo is. */
const otherPrograms = /(?:^|\/)(?:cython|httpie|jython|mssql|postgis|postgrest|redash|redict|kindest\/node)$/;

/**
 * containerd's error text for an image that the registry does not have, with a suggestion and a list of what exists.
 * The list has similar tags if the repository exists, and otherwise the repositories.
 */
export function notFoundText(
  reference: ImageReference,
  repositories: ReadonlyMap<string, TagList>,
  shown: readonly string[],
): string {
  const { name, repository, tag } = reference;
  const own = repositories.get(repository);
  const notFound = `failed to pull and unpack image "${name}": failed to resolve reference "${name}": ${name}: not found`;
  const language = own === undefined ? otherLanguage('image', familiarName(repository)) : undefined;
  if (language !== undefined) return `${otherLanguageText(language)}; ${notFound}`;
  const addOn = own === undefined ? addOnOfImage(repository) : undefined;
  if (addOn !== undefined) return serverText('{0}; this lab cannot run {1}. {2}', notFound, addOn.name, addOn.advice);
  let meant: string | undefined;
  let has: readonly string[];
  let hasMore = true;
  if (own === undefined) {
    meant = repositoryMeant(repository, tag, repositories, shown);
    has = [...new Set(shown.map(familiarName))].slice(-repositoriesShownMax).sort();
  } else {
    const near = tag === undefined ? [] : own.near(tag);
    const asNames = (tags: readonly string[]) => tags.map((known) => `${familiarName(repository)}:${known}`);
    meant = asNames(near)[0];
    has = asNames([...new Set([...near, ...own.newest()])].slice(0, tagsShownMax));
    hasMore = has.length === tagsShownMax;
  }
  return `${notFound}; ${registryHint(meant, has.join(', '), hasMore)}`;
}

/** Why the registry does not have an image. */
export function causeOfMissing(
  { repository, tag, digest }: ImageReference,
  repositories: ReadonlyMap<string, TagList>,
  shown: readonly string[],
): MissingImage['cause'] {
  const own = repositories.get(repository);
  if (own !== undefined && digest) return 'digest';
  if (own !== undefined) return own.mayBeNewer(tag ?? '') ? 'newer' : 'misspelt';
  const wanted = familiarName(repository);
  const meant = otherLanguage('image', wanted) ? undefined : repositoryMeant(repository, tag, repositories, shown);
  if (meant === undefined) return 'unknown';
  // With another owner, it may be an image of that owner.
  const isTypo = !wanted.includes('/') || closest(wanted, [familiarName(parseImageReference(meant).repository)]);
  return isTypo ? 'misspelt' : 'unknown';
}

function registryHint(meant: string | undefined, images: string, hasMore: boolean): string {
  if (meant === undefined)
    return hasMore
      ? serverText("this lab's registry has among others: {0}", images)
      : serverText("this lab's registry has: {0}", images);
  return hasMore
    ? serverText("did you mean {0}? This lab's registry has among others: {1}", meant, images)
    : serverText("did you mean {0}? This lab's registry has: {1}", meant, images);
}

/** Guesses which repository was meant by one that does not exist. Adds an existing tag. */
function repositoryMeant(
  repository: string,
  tag: string | undefined,
  repositories: ReadonlyMap<string, TagList>,
  shown: readonly string[],
): string | undefined {
  const wanted = familiarName(repository);
  const known = [...repositories.keys()];
  for (const candidate of known) {
    // The colon before the tag may be missing: node-alpine, nginx1.25.
    const name = familiarName(candidate);
    const rest = wanted.startsWith(name) ? wanted.slice(name.length).replace(/^[-_./]/, '') : '';
    if (rest !== '' && repositories.get(candidate)?.has(rest) === true) return `${name}:${rest}`;
  }
  // Compares the last part first, because people forget or confuse the owner: kubia is luksa/kubia.
  const similar = known.filter((candidate) => mayBeSameProgram(wanted, familiarName(candidate)));
  const last = closest(lastPart(repository), similar.map(lastPart));
  // A learner's own image with a common name is not a mistake for a course's.
  const isMeant = (candidate: string) =>
    !commonNames.test(last ?? '') ||
    shown.includes(candidate) ||
    closest(wanted, [familiarName(candidate)]) !== undefined;
  const same = similar.filter((candidate) => lastPart(candidate) === last && isMeant(candidate));
  const found =
    same.find((candidate) => !familiarName(candidate).includes('/')) ??
    same.find((candidate) => shown.includes(familiarName(candidate))) ??
    closest(repository, same) ??
    same[0];
  const tags = found === undefined ? undefined : repositories.get(found);
  if (found === undefined || tags === undefined) return undefined;
  const mended = tag === undefined || tags.has(tag) ? tag : (tags.near(tag)[0] ?? tags.newest()[0]);
  return familiarName(found) + (mended === undefined || mended === 'latest' ? '' : `:${mended}`);
}

/** A whole other word makes another program, as in nginx-exporter or mynginx. So does another letter under another owner. */
function mayBeSameProgram(wanted: string, candidate: string): boolean {
  if (otherPrograms.test(wanted)) return false;
  const name = lastPart(wanted);
  const right = lastPart(candidate);
  if (lettersOf(name) === lettersOf(right)) return true;
  if (name.slice(2).endsWith(right)) return false;
  const owner = ownerOf(wanted);
  if (owner !== undefined && closest(owner, [ownerOf(candidate) ?? 'library']) === undefined) return false;
  return right.startsWith(name) || closestName(name, [right]) !== undefined;
}

/** Equal for names with swapped or doubled letters, and for mongo and mongodb. */
const lettersOf = (name: string): string => [...new Set(name.replace(/[-_.]|(?:db|ql|js)$/g, ''))].sort().join('');
const ownerOf = (name: string): string | undefined => name.split('/').at(-2);

function lastPart(repository: string): string {
  return repository.slice(repository.lastIndexOf('/') + 1);
}
