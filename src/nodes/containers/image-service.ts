import { placeholderFor } from '../../base/index.ts';
import {
  familiarName,
  ImageError,
  type ImageReference,
  type OwnImage,
  parseImageReference,
  withOwnImage,
} from '../../formats/index.ts';
import { parseSignal, type SignalName } from '../../linux/kernel/index.ts';
import type { ImageService, ImageState } from './cri.ts';
import { buildImage, findPlaceholder, type Image, type ImageRegistry, nameOfDigest } from '../../images/index.ts';

/** The images that one node has pulled, by long name. They stay when the runtime restarts. */
export type ImageStore = Map<string, StoredImage>;

export interface StoredImage {
  readonly image: Image;
  readonly state: ImageState;
  /** True if the lab has no image with this name. */
  readonly isPlaceholder: boolean;
  /** True if the user has loaded it into the nodes. */
  readonly isLoaded?: boolean;
}

/** Makes the service that pulls from the lab's registry into a node's store. */
export function createImageService(options: {
  readonly registry: ImageRegistry;
  readonly store: ImageStore;
  readonly pushedImage?: ((reference: ImageReference) => Promise<Image | undefined>) | undefined;
  readonly loadedImage?: ((reference: ImageReference) => Promise<Image | undefined>) | undefined;
  readonly pinnedName?: ((reference: ImageReference) => Promise<ImageReference | undefined>) | undefined;
  readonly ownImages?: (() => Promise<readonly OwnImage[]>) | undefined;
  readonly unknownImages: 'error' | 'placeholder' | 'named-placeholder';
  /** Fetches the Node.js that an image names. */
  readonly fetchNode: (reference: ImageReference, version: string) => Promise<void>;
}): ImageService {
  const { registry, store, ownImages } = options;
  return {
    async pullImage(name) {
      const reference = parseImageReference(name);
      const pushed = options.pushedImage && (await options.pushedImage(reference));
      const tagged = reference.digest && !pushed && (await taggedName(registry.originalOf(reference) ?? reference));
      const { image, isPlaceholder } = pushed ? { image: pushed, isPlaceholder: false } : resolve(tagged || reference);
      return keep(reference, toStored(reference, image, isPlaceholder));
    },
    ...(options.loadedImage && { syncLoadedImage }),
    ...(ownImages && { withSuggestion: async (error, name) => withOwnImage(error, name, await ownImages()) }),
    imageStatus(name) {
      try {
        return findStoredImage(store, name)?.state;
      } catch {
        return undefined; // no image has an invalid name
      }
    },
    listImages() {
      return [...store.values()].map((stored) => stored.state);
    },
    removeImage(imageId) {
      for (const [name, { state }] of store) if (state.id === imageId) store.delete(name);
    },
  };

  async function taggedName(reference: ImageReference): Promise<ImageReference | undefined> {
    return (await nameOfDigest(reference)) ?? options.pinnedName?.(reference);
  }

  async function syncLoadedImage(name: string): Promise<boolean> {
    const reference = parseImageReference(name);
    const image = await options.loadedImage?.(reference);
    const before = store.get(reference.name);
    if (image !== undefined) await keep(reference, { ...toStored(reference, image, false), isLoaded: true });
    else if (store.get(reference.name)?.isLoaded) store.delete(reference.name);
    return store.get(reference.name) !== before;
  }

  async function keep(reference: ImageReference, stored: StoredImage): Promise<ImageState> {
    const present = store.get(reference.name);
    if (present?.image.digest === stored.image.digest) return present.state;
    const nodeVersion = stored.image.config.environment.NODE_VERSION;
    if (nodeVersion !== undefined) await options.fetchNode(reference, nodeVersion);
    store.set(reference.name, stored);
    return stored.state;
  }

  function resolve(reference: ImageReference): { image: Image; isPlaceholder: boolean } {
    try {
      return { image: registry.resolve(reference.name), isPlaceholder: false };
    } catch (error) {
      if (options.unknownImages === 'error' || !(error instanceof ImageError) || error.code !== 'NotFound') throw error;
      if (options.unknownImages === 'named-placeholder')
        return { image: registry.resolve(placeholderFor(familiarName(reference.name))), isPlaceholder: false };
      return { image: placeholderImage(reference.name), isPlaceholder: true };
    }
  }
}

/** Finds an image in a node's store by any form of its name. Throws ImageError InvalidName. */
export function findStoredImage(store: ImageStore, name: string): StoredImage | undefined {
  return store.get(name) ?? store.get(parseImageReference(name).name);
}

const placeholders = new Map<string, Image>();

/** An image with only one program, whose log says that it is a placeholder. */
function placeholderImage(name: string): Image {
  let image = placeholders.get(name);
  if (image === undefined) {
    image = buildImage({
      config: { entrypoint: ['/placeholder'], environment: { DRYDOCK_PLACEHOLDER_IMAGE: name } },
      layers: [{ '/placeholder': { program: 'placeholder' } }],
    });
    placeholders.set(name, image);
  }
  return image;
}

function toStored(reference: ImageReference, image: Image, isPlaceholder: boolean): StoredImage {
  const signal = stopSignalOf(image);
  return {
    image,
    isPlaceholder,
    state: Object.freeze({
      id: `${reference.repository}@${reference.digest ?? image.digest}`,
      tags: Object.freeze(reference.tag === undefined ? [] : [`${reference.repository}:${reference.tag}`]),
      sizeBytes: image.sizeBytes,
      placeholder: findPlaceholder(image),
      ...(image.config.user === 'root' ? {} : { user: image.config.user }),
      config: image.config,
      ...(signal !== 'TERM' && { stopSignal: `SIG${signal}` }),
      ...(image.builtFiles && { builtFiles: image.builtFiles }),
    }),
  };
}

/** The signal that asks a container of this image to stop. */
export const stopSignalOf = ({ config }: Image): SignalName => parseSignal(config.stopSignal) ?? 'TERM';
