import { dockerNameOf } from './image-reference.ts';

/** A build for a real cluster is named by its time, and one for the lab by its fingerprint. */
const buildSuffix = /-drydock-(?:\d{17}|[\da-f]{12})$/;
const tagLengthMax = 128;

/** The name of one build of an image, such as shop:latest-drydock-3f9a1c0b7e52. */
export function builtImageName(
  image: string,
  build: { readonly fingerprint: string } | { readonly nowMs: number },
): string {
  const id = 'nowMs' in build ? new Date(build.nowMs).toISOString().replace(/\D/g, '') : build.fingerprint.slice(0, 12);
  const suffix = `-drydock-${id}`;
  return dockerNameOf(image).replace(/[^:]*$/, (tag) => tag.slice(0, tagLengthMax - suffix.length) + suffix);
}

/** True for a name that looks as if `builtImageName` had made it. */
export const hasBuildSuffix = (image: string): boolean => buildSuffix.test(image);

/** The image that a build stands for, as Docker names it. */
export const withoutBuildSuffix = (image: string): string => dockerNameOf(image.replace(buildSuffix, ''));

/** A build of *Run in the Lab*, as the lab's Docker has recorded it. */
export interface RecordedBuild {
  /** As Docker lists it. */
  readonly name: string;
  /** The image of the manifests, as Docker would list it. */
  readonly image: string;
  /** The folder of the project that has built it. */
  readonly project: string;
  /** The latest of the sources that have given this image. */
  readonly fingerprints: readonly string[];
}

/** The answer to GET /drydock/builds. */
export interface LabBuilds {
  readonly builds: readonly (RecordedBuild & { readonly isOnNodes: boolean })[];
  /** The names and ids of the other images that the user has built. */
  readonly userImages: readonly (readonly [name: string, id: string])[];
  /** Those images of the request whose repository is in the lab's catalog. */
  readonly publicImages: readonly string[];
}

/** An entry of the answer to GET /drydock/missing-images: an image that neither the registry, Docker nor a node has. */
export interface MissingImage {
  readonly image: string;
  /** misspelt: the lab has one with nearly that name. newer: its tag may have come after the lab's list. digest: the lab's images have their own. */
  readonly cause: 'misspelt' | 'newer' | 'digest' | 'unknown';
}

/** A line of the answer to POST /drydock/builds. Docker's own lines of progress come before it. */
export type BuildEnd = { readonly builtImage: string } | { readonly error: string; readonly line?: number | undefined };
