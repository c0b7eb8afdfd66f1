import { messageOf, shortText } from '../base/index.ts';
import type { Container, Pod } from '../api/index.ts';
import { ImageError, imageNameLengthMax, type ImageService, type ImageState } from '../containers/index.ts';
import type { Clock } from '../world/index.ts';
import { type Backoff, backoffEndMs, nextBackoff } from './pod/backoff.ts';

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

/** How long ErrImagePull is shown before ImagePullBackOff replaces it. */
const relistMs = 1_000;
/** How often a container without its image looks for it again. Kubernetes: kubelet's backOffPeriod. */
const syncBackoffMs = 10_000;

interface Failure {
  readonly backoff: Backoff;
  readonly reason: string;
  readonly message: string;
}

/** The image manager of one node. */
export function createImageManager({
  images,
  clock,
  onUse,
}: {
  readonly images: ImageService;
  readonly clock: Clock;
  readonly onUse: (imageId: string) => void;
}): ImageManager {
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
      return fail(tell, 'ImagePullBackOff', `Back-off pulling image "${image}": ${old.reason}: ${old.message}`, endMs);
    }
    tell('Normal', 'Pulling', `Pulling image "${image}"`);
    try {
      const state = await images.pullImage(image);
      failures.get(uid)?.delete(image);
      const took = formatDuration(clock.nowMs() - nowMs);
      tell(
        'Normal',
        'Pulled',
        `Successfully pulled image "${image}" in ${took} (${took} including waiting). Image size: ${state.sizeBytes} bytes.`,
      );
      onUse(state.id);
      return { type: 'present', image: state };
    } catch (error) {
      const message = messageOf(error);
      if (error instanceof ImageError && error.code === 'InvalidName') return invalidName(image, message, tell);
      const failedMs = clock.nowMs();
      const backoff = nextBackoff(old?.backoff, failedMs, failedMs);
      let ofPod = failures.get(uid);
      if (ofPod === undefined) failures.set(uid, (ofPod = new Map()));
      ofPod.set(image, { backoff, reason: 'ErrImagePull', message });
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
        tell(
          'Normal',
          'Pulled',
          `Container image "${image}" already present on machine and can be accessed by the pod`,
        );
        onUse(present.id);
        return { type: 'present', image: present };
      }
      if (policy === 'Never') {
        const message = `Container image "${image}" is not present with pull policy of Never`;
        tell('Warning', 'ErrImageNeverPull', message);
        return fail(tell, 'ErrImageNeverPull', message, clock.nowMs() + syncBackoffMs);
      }
      return pull(pod, image, tell);
    },
    forget: (uid) => void failures.delete(uid),
  };
}

/** Formats a duration in milliseconds as events show it: 0s, 7ms, 1.234s, 1m2.5s. */
export function formatDuration(durationMs: number): string {
  const ms = Math.round(durationMs);
  if (ms <= 0) return '0s';
  if (ms < 1_000) return `${ms}ms`;
  const seconds = ms / 1_000;
  if (seconds < 60) return `${seconds}s`;
  return `${Math.floor(seconds / 60)}m${Math.round((seconds % 60) * 1_000) / 1_000}s`;
}
