import { catalogPlaceholders, decodeText, placeholderNamed } from '../base/index.ts';
import { fileBytes, nodeBelow } from '../linux/kernel/index.ts';
import { catalog } from './catalog/catalog.ts';
import type { Image, ImageSpec } from './image.ts';

type Content = Pick<Image, 'config' | 'root'>;

let courseImages: readonly { readonly program: string; readonly spec: ImageSpec }[] | undefined;

/**
 * The program for which an image is only a placeholder. It goes by the content, which stays when an image is built on,
 * renamed or loaded. A label would change the digests that users have pinned.
 */
export function findPlaceholder(image: Content): string | undefined {
  const { entrypoint, environment } = image.config;
  if (entrypoint[0] === '/placeholder') return environment.DRYDOCK_PLACEHOLDER_IMAGE ?? entrypoint[1];
  const server = catalogPlaceholders.find(({ file }) => file !== undefined && nodeBelow(image.root, file));
  if (server !== undefined) return server.program;

  courseImages ??= catalog.images.flatMap((spec) => {
    const program = placeholderNamed(spec.names[0]?.split(':')[0] ?? '');
    return program === undefined ? [] : { program, spec };
  });
  return courseImages.find(({ spec }) => isBasedOn(image, spec))?.program;
}

/** True if an image has the entrypoint of another one, and the texts of its last layer. */
function isBasedOn({ config, root }: Content, base: ImageSpec): boolean {
  if (String(config.entrypoint) !== String(base.config.entrypoint ?? [])) return false;
  return Object.entries(base.layers.at(-1) ?? {}).every(([path, entry]) => {
    if (typeof entry !== 'string' || path.endsWith('/')) return true;
    const node = nodeBelow(root, path);
    return node?.kind === 'file' && decodeText(fileBytes(node)) === entry;
  });
}
