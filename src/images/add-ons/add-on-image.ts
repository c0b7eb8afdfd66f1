import type { ImageSpec, LayerEntry } from '../image.ts';
import { script } from '../catalog/base-layers.ts';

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

/** What `placeholderScript` needs in an image, besides a shell. */
export const placeholderLayer = { '/usr/bin/add-on-placeholder': { program: 'add-on-placeholder' } };

/**
 * An executable for a part that has nothing to do in the lab. It says so, with the reason, in its log and on `ports`.
 * Without ports it only waits, and with 'once' it ends at once.
 */
export function placeholderScript(name: string, reason: string, ports: readonly number[] | 'once' = []): LayerEntry {
  const notice = `This is a placeholder for ${name}. ${reason}`.replaceAll("'", "'\\''");
  return script(`exec /usr/bin/add-on-placeholder '${notice}' ${[ports].flat().join(' ')}`);
}
