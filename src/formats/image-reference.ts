import { registryMirrors, shortText } from '../base/index.ts';

/** A pull failed. The message of `NotFound` lists what the registry has. */
export class ImageError extends Error {
  readonly code: 'NotFound' | 'InvalidName' | 'Unavailable';
  constructor(code: ImageError['code'], message: string) {
    super(message);
    this.name = 'ImageError';
    this.code = code;
  }
}

/** A Docker image name in its long form, split into parts. */
export interface ImageReference {
  /** For example docker.io/library/nginx. */
  readonly repository: string;
  readonly tag: string | undefined;
  /** sha256:… */
  readonly digest: string | undefined;
  /** The repository with the tag or digest: repository:tag or repository@digest. */
  readonly name: string;
}

// distribution/reference: regexp.go
const domainComponent = /^(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])$/;
const pathComponent = /^[a-z0-9]+(?:(?:[._]|__|[-]+)[a-z0-9]+)*$/;
const tagPattern = /^[\w][\w.-]{0,127}$/;
const digestPattern = /^[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}$/;

/** The maximum length of a repository's name. distribution/reference: RepositoryNameTotalLengthMax. */
export const imageNameLengthMax = 255;

/**
 * Converts a name to its long form, as Docker does: nginx becomes docker.io/library/nginx:latest. Throws ImageError
 * InvalidName.
 */
export function parseImageReference(image: string): ImageReference {
  const at = image.indexOf('@');
  const digest = at < 0 ? undefined : image.slice(at + 1);
  const named = at < 0 ? image : image.slice(0, at);
  const slash = named.lastIndexOf('/');
  const colon = named.indexOf(':', slash + 1);
  const tag = colon < 0 ? undefined : named.slice(colon + 1);
  const repository = withDomain(colon < 0 ? named : named.slice(0, colon));
  const [domain = '', ...path] = repository.split('/');
  const [host = '', port] = domain.split(':');
  const isValid =
    image.length > 0 &&
    repository.length <= imageNameLengthMax &&
    host.split('.').every((part) => domainComponent.test(part)) &&
    (port === undefined || /^\d+$/.test(port)) &&
    path.length > 0 &&
    path.every((part) => pathComponent.test(part)) &&
    (tag === undefined || tagPattern.test(tag)) &&
    (digest === undefined || (digest.length <= imageNameLengthMax && digestPattern.test(digest)));
  if (!isValid) throw invalidName(image, repository);
  const finalTag = tag ?? (digest === undefined ? 'latest' : undefined);
  return {
    repository,
    tag: finalTag,
    digest,
    name: digest === undefined ? `${repository}:${finalTag}` : `${repository}@${digest}`,
  };
}

/** True if `parseImageReference` takes this name. */
export function isValidImageName(image: string): boolean {
  try {
    parseImageReference(image);
    return true;
  } catch (error) {
    if (error instanceof ImageError) return false;
    throw error;
  }
}

/** The short form of a name, as Docker shows it. */
export function familiarName(name: string): string {
  return name.replace(/^docker\.io\/(?:library\/)?/, '');
}

/** The names that mean the same in a registry, this one first. Only localhost and 127.0.0.1 have two. */
export function spellingsOf(name: string): readonly string[] {
  const host = /^(?:localhost|127\.0\.0\.1)(?=(?::\d+)?\/)/.exec(name)?.[0];
  return host === undefined ? [name] : [name, name.replace(host, host === 'localhost' ? '127.0.0.1' : 'localhost')];
}

/** True if the registry of this name is localhost or 127.0.0.1. */
export const isInLocalRegistry = (name: string): boolean => spellingsOf(name).length > 1;

/** True for a registry that somebody runs for themselves, such as `localhost`, `10.0.0.5` or `registry.local:5000`. */
export const isInOwnRegistry = (name: string): boolean => /^(?:localhost|[\d.]+|[^/]*:\d+)\//.test(name);

function withDomain(name: string): string {
  const slash = name.indexOf('/');
  const first = slash < 0 ? '' : name.slice(0, slash);
  const hasDomain =
    slash >= 0 &&
    (first.includes('.') || first.includes(':') || first === 'localhost' || first.toLowerCase() !== first);
  const domain = hasDomain ? (first === 'index.docker.io' ? 'docker.io' : first) : 'docker.io';
  const path = hasDomain ? name.slice(slash + 1) : name;
  return domain === 'docker.io' && !path.includes('/') ? `docker.io/library/${path}` : `${domain}/${path}`;
}

/**
 * The kubelet's error text, which contains Docker's. Kubernetes: pkg/util/parsers; distribution/reference:
 * ParseNormalizedNamed.
 */
function invalidName(image: string, repository: string): ImageError {
  const remote = repository.slice(repository.indexOf('/') + 1);
  const isUpper =
    repository.length <= imageNameLengthMax &&
    /[A-Z]/.test(remote) &&
    remote
      .toLowerCase()
      .split('/')
      .every((part) => pathComponent.test(part));
  return new ImageError(
    'InvalidName',
    `couldn't parse image name "${shortText(image, imageNameLengthMax)}": invalid reference format${isUpper ? `: repository name (${remote}) must be lowercase` : ''}`,
  );
}

/** An image's name as Docker lists it, such as `nginx:latest`. An invalid name stays as it is. */
export function dockerNameOf(image: string): string {
  try {
    return familiarName(parseImageReference(image).name);
  } catch (error) {
    if (error instanceof ImageError) return image;
    throw error;
  }
}

/** The short name of an image's repository, without a mirror. The tag may be a variable. */
export function originalRepositoryOf(image: string): string {
  const withoutTag = (name: string) => name.replace(/@.*/, '').replace(/:[^/]*$/, '');
  const mirror = Object.entries(registryMirrors).find(([start]) => image.startsWith(start));
  return withoutTag(dockerNameOf(withoutTag(mirror ? image.replace(...mirror) : image)));
}
