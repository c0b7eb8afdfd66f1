import { drydockVersion } from '../../../base/index.ts';
import type { FileCache } from '../../../platform/index.ts';
import type { Pause } from '../engine-options.ts';
import { type Blobs, digestOf } from '../files/blobs.ts';
import type { OciImage } from '../images/oci-image.ts';

/**
 * Shares the layers of RUN instructions between temporary labs. Other steps are quick, so they are repeated. That gives
 * them new dates and ids, so a step is known here by its lineage: the instructions and the inputs up to it.
 */
export class StepCache {
  private readonly files: FileCache;
  private readonly blobs: Blobs;
  private readonly pause: Pause;
  /** By the id of each image that a step has made. A pulled image has the same id in every lab. */
  private readonly lineages = new Map<string, string>();

  constructor(files: FileCache, blobs: Blobs, pause: Pause) {
    this.files = files;
    this.blobs = blobs;
    this.pause = pause;
  }

  /** The key of a step. `description` has its instruction, its variables and the digests of its inputs. */
  keyOf(base: OciImage | undefined, description: readonly unknown[]): Promise<string> {
    const lineage = base && (this.lineages.get(base.id) ?? base.id);
    return digestOf([JSON.stringify([drydockVersion, lineage, ...description])], this.pause);
  }

  /** The layer that a RUN has given before, as a tar archive. */
  findLayer(key: string): Promise<Uint8Array | undefined> {
    return this.files.read(key);
  }

  /** Call it with the image of each step. `ran`: a RUN has just made its layer. `reused`: that is from `findLayer`. */
  async add(key: string, image: OciImage, how: 'ran' | 'reused' | 'other'): Promise<void> {
    const layer = how === 'other' ? undefined : image.layers.at(-1)?.digest;
    // A command that has to run again may give other files, on which the later layers don't fit.
    this.lineages.set(image.id, key + (layer ?? ''));
    if (how === 'ran' && layer !== undefined) await this.files.write(key, await this.blobs.get(layer));
  }
}
