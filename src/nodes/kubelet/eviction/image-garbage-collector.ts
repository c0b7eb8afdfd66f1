import type { Disposable } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import type { ImageService } from '../../containers/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { containersOf } from '../pod/pod-facts.ts';

/** Images have a small disk of their own, because they are in this machine's memory. */
const imageDiskBytes = 1024 ** 3;
/** Kubernetes: imageGCHighThresholdPercent, imageGCLowThresholdPercent and ImageGCPeriod. */
const highBytes = 0.85 * imageDiskBytes;
const lowBytes = 0.8 * imageDiskBytes;
const periodMs = 300_000;

/** Removes the images that no pod has used for longest. Kubernetes: kubelet/images, image_gc_manager.go. */
export interface ImageCollector extends Disposable {
  /** Call this when a container needs an image. It has a timer only while the disk is too full. */
  noteUse(imageId: string): void;
  removeUnused(): void;
}

/**
 * Creates the image collector of one node. `pods` are those that have a place on it. onChange: an image may have
 * come or gone.
 */
export function createImageCollector(
  images: ImageService,
  clock: Clock,
  pods: Iterable<{ readonly pod: Pod }>,
  onChange: () => void,
): ImageCollector {
  const usedAtMs = new Map<string, number>();
  let timer: Disposable | undefined;
  /** An image with two names is listed twice. */
  const sizes = () => new Map(images.listImages().map(({ id, sizeBytes }) => [id, sizeBytes]));
  const totalBytes = () => [...sizes().values()].reduce((sum, bytes) => sum + bytes, 0);
  const shrinkTo = (bytesMax: number) => {
    const needed = new Set(
      [...pods].flatMap(({ pod }) => containersOf(pod).map(({ spec }) => images.imageStatus(spec.image ?? '')?.id)),
    );
    const unused = [...sizes()].filter(([id]) => !needed.has(id));
    let leftBytes = totalBytes();
    for (const [id, bytes] of unused.sort(([a], [b]) => (usedAtMs.get(a) ?? 0) - (usedAtMs.get(b) ?? 0))) {
      if (leftBytes <= bytesMax) return;
      images.removeImage(id);
      onChange();
      usedAtMs.delete(id);
      leftBytes -= bytes;
    }
  };
  const watch = () => {
    if (timer !== undefined || totalBytes() <= highBytes) return;
    timer = clock.schedule(periodMs, () => {
      timer = undefined;
      shrinkTo(lowBytes);
      watch();
    });
  };
  return {
    noteUse(imageId) {
      const isNew = !usedAtMs.has(imageId);
      usedAtMs.set(imageId, clock.nowMs());
      onChange();
      if (!isNew) return;
      const present = sizes();
      for (const id of usedAtMs.keys()) if (!present.has(id)) usedAtMs.delete(id);
      watch();
    },
    removeUnused: () => shrinkTo(0),
    dispose: () => timer?.dispose(),
  };
}
