import { messageOf, shortText } from '../../base/index.ts';
import { formatDuration, ImageError, imageNameLengthMax, ownImageIn } from '../../formats/index.ts';
import type { Container, Pod } from '../../kubernetes/api/index.ts';
import type { ImageService, ImageState } from '../containers/index.ts';
import type { Clock } from '../../platform/index.ts';
import { type Backoff, backoffEndMs, nextBackoff, relistMs, syncBackoffMs } from './pod/crash-and-pull-backoff.ts';

export type ImageOutcome =
  | { readonly type: 'present'; readonly image: ImageState }
  | { readonly type: 'failed'; readonly reason: string; readonly message: string; readonly retryAtMs: number };

export type TellEvent = (type: 'Normal' | 'Warning', reason: string, message: string) => void;

/**
 * Pulls images to the node as the container's pull policy says. Each pod and image has its own back-off.
 * Kubernetes: kubelet/images, imageManager.
 */
export interface ImageManager {
  /** Makes sure that the image is on the node. Reports the events of the pull. Never rejects. */
  ensure(pod: Pod, container: Container, tell: TellEvent): Promise<ImageOutcome>;
  /** Call this when the pod is deleted. */
  forget(uid: string): void;
}

interface Failure {
  readonly backoff: Backoff;
  readonly message: string;
}

/** The image manager of one node. onLoad: the user has loaded an image, which the Node's status should list. */
export function createImageManager(
  images: ImageService,
  clock: Clock,
  onUse: (imageId: string) => void,
  onLoad: () => void,
): ImageManager {
  const failures = new Map<string, Map<string, Failure>>();

  const fail = (tell: TellEvent, reason: string, message: string, retryAtMs: number): ImageOutcome => {
    tell('Warning', 'Failed', `Error: ${reason}`);
    return { type: 'failed', reason, message, retryAtMs };
  };
  const pull = async (pod: Pod, image: string, tell: TellEvent): Promise<ImageOutcome> => {
    const { uid } = pod.metadata;
    const old = failures.get(uid)?.get(image);
    const nowMs = clock.nowMs();
    const endMs = old === undefined ? undefined : backoffEndMs(old.backoff, old.backoff.lastUpdateMs);
    if (old !== undefined && endMs !== undefined && nowMs < endMs) {
      tell('Normal', 'BackOff', `Back-off pulling image "${image}"`);
      // Upstream syncs during the back-off too. That matters only for an image that the user may load meanwhile.
      const syncMs = ownImageIn(old.message) === undefined ? endMs : Math.min(endMs, nowMs + syncBackoffMs);
      return fail(tell, 'ImagePullBackOff', `Back-off pulling image "${image}": ErrImagePull: ${old.message}`, syncMs);
    }
    tell('Normal', 'Pulling', `Pulling image "${image}"`);
    try {
      const state = await images.pullImage(image);
      failures.get(uid)?.delete(image);
      const took = formatDuration(Math.max(0, Math.round(clock.nowMs() - nowMs)));
      const size = `Image size: ${state.sizeBytes} bytes.`;
      tell('Normal', 'Pulled', `Successfully pulled image "${image}" in ${took} (${took} including waiting). ${size}`);
      onUse(state.id);
      return { type: 'present', image: state };
    } catch (error) {
      let message = messageOf(error);
      if (error instanceof ImageError && error.code === 'InvalidName') return invalidName(image, message, tell);
      if (error instanceof ImageError && error.code === 'NotFound' && images.withSuggestion !== undefined)
        message = await images.withSuggestion(message, image);
      const failedMs = clock.nowMs();
      const backoff = nextBackoff(old?.backoff, failedMs, failedMs);
      failures.set(uid, (failures.get(uid) ?? new Map()).set(image, { backoff, message }));
      tell('Warning', 'Failed', `Failed to pull image "${image}": ${message}`);
      return fail(tell, 'ErrImagePull', message, failedMs + relistMs);
    }
  };
  const invalidName = (image: string, detail: string, tell: TellEvent): ImageOutcome => {
    const message = `Failed to apply default image tag "${shortText(image, imageNameLengthMax)}": ${detail}`;
    tell('Warning', 'InspectFailed', message);
    return fail(tell, 'InvalidImageName', message, clock.nowMs() + syncBackoffMs);
  };
  return {
    async ensure(pod, container, tell) {
      const image = container.image ?? '';
      try {
        if (images.syncLoadedImage !== undefined && (await images.syncLoadedImage(image))) onLoad();
      } catch (error) {
        if (error instanceof ImageError && error.code === 'InvalidName') return invalidName(image, error.message, tell);
        const message = `Failed to inspect image "${image}": ${messageOf(error)}`;
        return fail(tell, 'ImageInspectError', message, clock.nowMs() + syncBackoffMs);
      }
      let present: ImageState | undefined;
      try {
        present = images.imageStatus(image);
      } catch (error) {
        return invalidName(image, messageOf(error), tell);
      }
      const policy =
        container.imagePullPolicy ??
        (/^[^:@]+(:latest)?$/.test(image.slice(image.lastIndexOf('/') + 1)) ? 'Always' : 'IfNotPresent');
      if (policy !== 'Always' && present !== undefined) {
        const message = `Container image "${image}" already present on machine and can be accessed by the pod`;
        tell('Normal', 'Pulled', message);
        onUse(present.id);
        return { type: 'present', image: present };
      }
      if (policy === 'Never') {
        const error = `Container image "${image}" is not present with pull policy of Never`;
        const message = images.withSuggestion ? await images.withSuggestion(error, image) : error;
        tell('Warning', 'ErrImageNeverPull', message);
        return fail(tell, 'ErrImageNeverPull', message, clock.nowMs() + syncBackoffMs);
      }
      return pull(pod, image, tell);
    },
    forget: (uid) => void failures.delete(uid),
  };
}
