import { placeholderNamed, placeholderPrefix } from '../base/index.ts';
import {
  familiarName,
  ImageError,
  type ImageReference,
  type MissingImage,
  parseImageReference,
} from '../formats/index.ts';
import { type ImageFamily, openFamily } from './family.ts';
import { type Image, type ImageSpec, buildImage } from './image.ts';
import { causeOfMissing, notFoundText } from './not-found.ts';
import { type TagList, listTags } from './tags.ts';

/** The lab's image registry, one for the whole cluster. It replaces docker.io and all others. */
export interface ImageRegistry {
  /**
   * Adds an image and returns it (docker push). If a name exists already, it now means the new image. Throws ImageError
   * InvalidName.
   */
  add(spec: ImageSpec): Image;
  /** Finds an image by its name or digest. Throws ImageError NotFound, with a suggestion and a list of what exists. */
  resolve(name: string): Image;
  /** Why `resolve` does not find an image. */
  explainMissing(reference: ImageReference): MissingImage['cause'];
  /** The reference under the address that a mirror or an old address stands for. Undefined for all others. */
  originalOf(reference: ImageReference): ImageReference | undefined;
  /** True if a user may push to this repository: it is neither official, nor a mirror, nor another owner's. */
  takesPush(reference: ImageReference): boolean;
  /** The tags of each repository. */
  repositories(): ReadonlyMap<string, TagList>;
}

/** The images that a registry starts with. */
export interface Catalog {
  /** The few repositories that an error names. */
  readonly listed?: readonly string[];
  /** Beginnings of names that mean the same as another: an old address of a registry, or its mirror. */
  readonly mirrors?: Readonly<Record<string, string>>;
  /** Beginnings of repositories that users may push to, although the catalog has images there. */
  readonly openToPush?: readonly string[];
  /** The image for a name that follows `placeholderPrefix`. */
  readonly placeholder?: (name: string) => Pick<ImageSpec, 'config' | 'layers'>;
  /** Finds an add-on's repository. Any version and any digest can be pulled from it, and users may push to it. */
  readonly addOn?: (repository: string) => AddOnImage | undefined;
  readonly families: readonly ImageFamily[];
  readonly images: readonly ImageSpec[];
}

/** An image of an add-on, in all its versions. */
export interface AddOnImage {
  /** Its repositories, with spaces between them. */
  readonly repositories: string;
  /** The tag that `latest` and a digest alone stand for. */
  readonly newest: string;
  /** Which versions exist. Default: all. */
  readonly tags?: RegExp;
  readonly image: (tag: string) => Pick<ImageSpec, 'config' | 'layers'>;
}

/** Makes a registry with these images. Each image is built when it is first requested. */
export function createRegistry(catalog: Catalog): ImageRegistry {
  let registry: ImageRegistry | undefined;
  const opened = () => (registry ??= readCatalog(catalog)); // a cluster starts without any image
  return {
    add: (spec) => opened().add(spec),
    resolve: (name) => opened().resolve(name),
    explainMissing: (reference) => opened().explainMissing(reference),
    originalOf: (reference) => opened().originalOf(reference),
    takesPush: (reference) => opened().takesPush(reference),
    repositories: () => opened().repositories(),
  };
}

/** Add-ons release often, so their tags are not listed. Undefined for a tag that is no version. */
function buildAddOnImage({ newest, tags, image }: AddOnImage, { tag = 'latest' }: ImageReference): Image | undefined {
  const version = /^(?:latest|stable|main|master)$/.test(tag) ? newest : tag;
  if (tags?.test(version) === false) return undefined;
  return /^v?\d+(?:\.\d+){0,3}(?:-|$)/.test(version) ? buildImage(image(version)) : undefined;
}

function readCatalog(catalog: Catalog): ImageRegistry {
  const { listed, mirrors = {}, openToPush = [], placeholder, families, images } = catalog;
  const open = new Map(
    families.map((family) => [parseImageReference(family.repository).repository, openFamily(family)]),
  );
  /** Images that were registered by name, by repository and tag. */
  const named = new Map<string, Map<string, () => Image>>();
  /** Images of the catalog that manifests name by the digest of the original. */
  const pinned = new Map<string, () => Image>();
  const addNames = (names: readonly string[], get: () => Image) => {
    for (const name of names) {
      const { repository, tag = 'latest', digest } = parseImageReference(name);
      if (digest !== undefined) pinned.set(`${repository}@${digest}`, get);
      else named.set(repository, (named.get(repository) ?? new Map<string, () => Image>()).set(tag, get));
    }
  };
  /** The repositories that error messages list. */
  const shown = new Set(listed);
  for (const spec of images) {
    let image: Image | undefined;
    addNames(spec.names, () => (image ??= buildImage(spec)));
  }
  /** Pushed images by digest. The digest still works after the tag has moved to another image. */
  const byDigest = new Map<string, Image>();

  const find = ({ repository, tag, digest }: ImageReference): Image | undefined => {
    if (digest === undefined) return named.get(repository)?.get(tag ?? '')?.() ?? open.get(repository)?.find(tag ?? '');
    const own =
      pinned.get(`${repository}@${digest}`) ??
      [...(named.get(repository)?.values() ?? [])].find((get) => get().digest === digest);
    return byDigest.get(`${repository}@${digest}`) ?? own?.() ?? open.get(repository)?.findDigest(digest);
  };
  const originalOf = ({ name }: ImageReference): ImageReference | undefined => {
    const mirror = Object.entries(mirrors).find(([start]) => name.startsWith(start));
    return mirror && parseImageReference(name.replace(...mirror));
  };
  /** A placeholder has no versions, so it stands for each tag. */
  const findPlaceholder = ({ repository }: ImageReference): Image | undefined =>
    placeholderNamed(familiarName(repository)) ? named.get(repository)?.values().next().value?.() : undefined;
  return {
    originalOf,
    explainMissing(reference) {
      return causeOfMissing(originalOf(reference) ?? reference, this.repositories(), [...shown]);
    },
    takesPush(reference) {
      const { repository } = reference;
      if (originalOf(reference) !== undefined || repository.startsWith('docker.io/library/')) return false;
      if (repository.startsWith(placeholderPrefix)) return false;
      return (
        openToPush.some((start) => repository.startsWith(start)) || !(named.has(repository) || open.has(repository))
      );
    },
    add(spec) {
      const image = { ...buildImage(spec), isPushed: true };
      addNames(spec.names, () => image);
      for (const name of spec.names) {
        const { repository } = parseImageReference(name);
        shown.add(repository);
        byDigest.set(`${repository}@${image.digest}`, image);
      }
      return image;
    },
    resolve(name) {
      const reference = parseImageReference(name);
      if (placeholder !== undefined && name.startsWith(placeholderPrefix))
        return buildImage(placeholder(reference.name.slice(placeholderPrefix.length)));
      const original = originalOf(reference) ?? reference;
      const image = find(reference) ?? find(original) ?? findPlaceholder(original);
      if (image !== undefined) return image;
      const addOn = catalog.addOn?.(original.repository);
      const addOnImage = addOn && buildAddOnImage(addOn, original);
      if (addOnImage !== undefined) return addOnImage;
      const repositories = addOn ? new Map([[original.repository, listTags([addOn.newest])]]) : this.repositories();
      throw new ImageError('NotFound', notFoundText({ ...original, name: reference.name }, repositories, [...shown]));
    },
    repositories() {
      const repositories = new Map<string, TagList>();
      for (const [repository, tags] of named) repositories.set(repository, listTags([...tags.keys()]));
      for (const [repository, { tags }] of open) repositories.set(repository, tags);
      return repositories;
    },
  };
}
