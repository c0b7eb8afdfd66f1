import { createMutex, serverText } from '../../../base/index.ts';
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { refuse } from '../docker-error.ts';
import type { Pause, Surroundings } from '../engine-options.ts';
import { type Chunks, slicesOf } from './file-tree.ts';

/** The size of all images on disk. */
const blobsBytesMax = 2 * 1024 ** 3;
/** A new blob is kept for so long, because the image that it belongs to may not be complete yet. */
const newBlobMs = 5 * 60_000;

/** Names bytes by their checksum. */
export interface Descriptor {
  readonly digest: string;
  readonly size: number;
}

/** A blob that is not on disk yet. */
export interface NewBlob {
  readonly descriptor: Descriptor;
  readonly parts: readonly Uint8Array[];
}

/** Layers, configs and manifests on disk. Docker's images and the registry share them. */
export interface Blobs {
  put(chunks: Chunks): Promise<Descriptor>;
  /** Writes blobs at the same time, so that they wait for the disk only once. */
  putAll(blobs: readonly NewBlob[]): Promise<void>;
  /** Throws DockerError if the blob is missing or damaged. */
  get(digest: string): Promise<Uint8Array>;
  sizeOf(digest: string): number | undefined;
  digests(): readonly string[];
  /** Lets `keepOnly` remove these blobs although they are new, until they are put again. */
  release(digests: readonly string[]): void;
  /** Removes all other blobs. */
  keepOnly(digests: ReadonlySet<string>): Promise<void>;
}

/** Opens the folder `blobs`. */
export async function openBlobs({ world: { disk, clock }, pause }: Surroundings): Promise<Blobs> {
  const known = new Map<string, { readonly size: number; readonly keptUntilMs: number }>();
  // The size is part of the name, so that the start needs only a list of names.
  const fileOf = ({ digest, size }: Descriptor) => `blobs/${digest.slice('sha256:'.length)}-${size}`;
  for (const name of await disk.list('blobs')) {
    const [hash, size] = name.split('-');
    if (name.endsWith('.tmp')) await disk.remove(`blobs/${name}`);
    else known.set(`sha256:${hash}`, { size: Number(size), keptUntilMs: 0 });
  }
  const inTurn = createMutex();
  const write = async ({ descriptor, parts }: NewBlob) => {
    if (!known.has(descriptor.digest)) await disk.writeAtomic(fileOf(descriptor), Readable.from(parts));
    known.set(descriptor.digest, { size: descriptor.size, keptUntilMs: clock.nowMs() + newBlobMs });
  };
  const putAll = (blobs: readonly NewBlob[]) =>
    inTurn(async () => {
      const added = blobs.map(({ descriptor }) => descriptor).filter(({ digest }) => !known.has(digest));
      if (added.length > 0 && [...known.values(), ...added].reduce((sum, { size }) => sum + size, 0) > blobsBytesMax)
        refuse(
          507,
          serverText(
            'no space left on device: the lab keeps 2 GiB of images. Make room with: docker image prune -a. Images of the last five minutes take room until a later prune',
          ),
        );
      const writes = blobs.map(write);
      await Promise.allSettled(writes); // after a failure too, the next turn must not meet a write of this one
      await Promise.all(writes);
    });
  return {
    putAll,
    async put(chunks) {
      const blob = await toNewBlob(chunks, pause);
      await putAll([blob]);
      return blob.descriptor;
    },
    async get(digest) {
      const size = known.get(digest)?.size;
      const bytes = size === undefined ? undefined : await disk.read(fileOf({ digest, size }));
      if (bytes !== undefined && (await digestOf(slicesOf(bytes), pause)) === digest) return bytes;
      known.delete(digest); // so that it is written again
      return refuse(
        404,
        serverText('blob {0} is missing or damaged. Remove its image, and build or pull it again', digest),
      );
    },
    sizeOf: (digest) => known.get(digest)?.size,
    digests: () => [...known.keys()],
    release(digests) {
      for (const digest of digests) {
        const blob = known.get(digest);
        if (blob !== undefined) known.set(digest, { ...blob, keptUntilMs: 0 });
      }
    },
    keepOnly: (digests) =>
      inTurn(async () => {
        for (const [digest, { size, keptUntilMs }] of known)
          if (!digests.has(digest) && keptUntilMs < clock.nowMs() && known.delete(digest))
            await disk.remove(fileOf({ digest, size }));
      }),
  };
}

/** Collects bytes, and names them. */
export async function toNewBlob(chunks: Chunks, pause: Pause): Promise<NewBlob> {
  const parts: Uint8Array[] = await Readable.from(chunks).toArray();
  const size = parts.reduce((sum, { length }) => sum + length, 0);
  return { descriptor: { digest: await digestOf(parts, pause), size }, parts };
}

/** The checksum of small parts, as sha256:… */
export async function digestOf(parts: Iterable<Uint8Array | string>, pause: Pause): Promise<string> {
  const hash = createHash('sha256');
  for (const part of parts) {
    hash.update(part);
    await pause();
  }
  return `sha256:${hash.digest('hex')}`;
}
