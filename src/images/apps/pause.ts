import { serverText } from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { handleStop } from './stop-handlers.ts';

/**
 * registry.k8s.io/pause: keeps the pod's namespaces and waits for a signal. Like the original, it ends with 0 on TERM
 * and INT.
 */
export function pause(process: Process): 'resident' {
  handleStop(process, 'clean');
  return 'resident';
}

/** Runs in place of an image that the lab does not have, and says so in its log. */
export const placeholder: Program = (process) => {
  const image = process.variable('DRYDOCK_PLACEHOLDER_IMAGE') ?? 'this image';
  process.post(
    1,
    serverText(
      "This is a placeholder. The lab's registry does not have {0}, so nothing of it runs here: the container only waits to be stopped.\n",
      image,
    ),
  );
  return pause(process);
};
