import { dockerNameOf } from '../../../../formats/index.ts';
import { containerImagesOf, withBuiltImages } from './portable-object.ts';

const buildSuffix = /-drydock-\d{17}$/;

/** The name of one build, such as shop:latest-drydock-20260102030405006. */
export function builtImageName(image: string, nowMs: number): string {
  return `${dockerNameOf(image)}-drydock-${new Date(nowMs).toISOString().replace(/\D/g, '')}`;
}

/** The image that a build stands for, as Docker names it. */
export const withoutBuildSuffix = (image: string): string => dockerNameOf(image.replace(buildSuffix, ''));

/** Gives a manifest the builds of its images that the live object runs. The cluster has them under no other name. */
export function keepBuiltImages<T>(manifest: T, live: unknown): T {
  const running = containerImagesOf(live).filter((image) => buildSuffix.test(image));
  const pairs = containerImagesOf(manifest).flatMap((image) =>
    running
      .filter((built) => withoutBuildSuffix(built) === dockerNameOf(image))
      .map((built) => [image, built] as const),
  );
  return pairs.length === 0 ? manifest : (withBuiltImages(manifest as object, new Map(pairs)) as T);
}
