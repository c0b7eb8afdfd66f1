import { closest, closestName, serverText } from '../base/index.ts';
import { familiarName, parseImageReference } from './image-reference.ts';

/** An image that the user has built, tagged, loaded or pushed. */
export interface OwnImage {
  /** With its tag. */
  readonly name: string;
  readonly place: 'in the registry' | 'on the nodes' | 'only in Docker';
}

/**
 * Ends a node's error about a missing image with the user's image that was probably meant, in place of the registry's
 * own suggestion. Of several places of one name, the first in `images` counts. Throws ImageError InvalidName.
 */
export function withOwnImage(error: string, wanted: string, images: readonly OwnImage[]): string {
  const own = findOwnImage(wanted, images);
  if (own === undefined) return error;
  const name = familiarName(own.name);
  const [, official = '', repository] = /did you mean (([^\s?:]+)[^\s?]*)\?/.exec(error) ?? [];
  // ngnix means nginx, even for the owner of me/nginx:1.
  const isOwnRepository =
    name.includes('/') && parseImageReference(wanted).repository === parseImageReference(name).repository;
  const isCloser = isOwnRepository || closest(familiarName(wanted), [official, name]) === name;
  if (repository === baseNameOf(name) && !isCloser) return error;
  return `${error.replace(/; (?:did you mean|this lab's registry).*/, '')}; ${placeTexts(name)[own.place]}`;
}

const placeTexts = (name: string): Record<OwnImage['place'], string> => ({
  'in the registry': serverText('your image {0} is in the registry', name),
  'on the nodes': serverText('your image {0} is on the nodes', name),
  'only in Docker': serverText('your image {0} is only in Docker', name),
});

/** The image that `withOwnImage` has named in an error. */
export function ownImageIn(error: string): OwnImage | undefined {
  const [, name, place] = /; your image (\S+) is (in the registry|on the nodes|only in Docker)$/.exec(error) ?? [];
  return name === undefined ? undefined : { name, place: place as OwnImage['place'] };
}

function findOwnImage(wanted: string, images: readonly OwnImage[]): OwnImage | undefined {
  const { repository, tag = '', digest } = parseImageReference(wanted);
  if (digest !== undefined) return undefined;
  const known = images
    .map((image) => ({ ...parseImageReference(image.name), image, baseName: baseNameOf(image.name) }))
    .filter((each) => each.digest === undefined);
  const typed = baseNameOf(wanted);
  const near = closestName(
    typed,
    known.map(({ baseName }) => baseName),
  );
  const candidates =
    [
      known.filter((each) => each.repository === repository),
      known.filter(({ baseName }) => baseName === typed), // the owner is missing or wrong
      known.filter((each) => ['', '-', '.', '_'].some((colon) => each.baseName + colon + each.tag === typed)),
      known.filter(({ baseName }) => baseName === near),
    ].find(({ length }) => length > 0) ?? [];
  const newestFirst = candidates
    .map((each) => each.tag ?? '')
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .reverse();
  const meant = closest(tag, newestFirst) ?? newestFirst[0];
  return candidates.find((each) => each.tag === meant)?.image;
}

/** me/shop:1 → shop */
const baseNameOf = (name: string): string => name.replace(/^.*\/|[:@][^/]*$/g, '');
