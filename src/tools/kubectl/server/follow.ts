import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { allowNotFound, CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { startDeadline } from './deadline.ts';
import { hintAtStoppingPods } from './stop-hints.ts';
import { type Place, placePath } from './write-objects.ts';
import { notFoundError, pathOf } from './mapping.ts';

/** A week. Used for waits without a limit. */
export const longestWaitMs = 168 * 3_600_000;

/**
 * Watches one object until isDone returns true. Resolves with the last state of the object. isDone gets undefined when
 * the object is deleted or missing. Rejects if the object is missing and isDone returns false, and at the time endMs.
 * Kubernetes: kubectl/pkg/cmd/wait.
 */
export async function followObject(
  kubectl: Kubectl,
  place: Place,
  endMs: number,
  isDone: (object: KubernetesObject | undefined) => boolean,
): Promise<KubernetesObject | undefined> {
  const { api, machine } = kubectl;
  const { mapping, namespace, name } = place;
  const { clock } = machine;
  const deadline = startDeadline(clock, endMs - clock.nowMs());
  const timedOut = () => new CommandError(`timed out waiting for the condition on ${mapping.resource}/${name}`);
  let object: KubernetesObject | undefined;
  const hints = hintAtStoppingPods(kubectl, () => object);
  try {
    for (;;) {
      object = await api.get(placePath(place)).catch(allowNotFound);
      if (isDone(object)) return object;
      if (object === undefined) throw notFoundError(mapping, name);
      const changes = api.watch(pathOf(mapping, namespace), {
        query: { fieldSelector: `metadata.name=${name}`, resourceVersion: object.metadata.resourceVersion },
        signal: deadline.signal,
      });
      for await (const { type, object: next } of changes) {
        if (type === 'ERROR') break; // the resourceVersion is too old: read the object again
        if (type === 'BOOKMARK') continue;
        object = next;
        if (isDone(type === 'DELETED' ? undefined : next)) return object;
      }
      if (deadline.signal.aborted) throw timedOut();
      await clock.sleep(1000, deadline.signal); // the server ended the watch
    }
  } catch (error) {
    throw deadline.signal.aborted ? timedOut() : error;
  } finally {
    hints.dispose();
    deadline.dispose();
  }
}

/** Throws the error of followObject, but without the object's name in the message about a timeout. */
export function withoutPlace(error: unknown): never {
  const isTimeout = error instanceof CommandError && error.message.startsWith('timed out waiting');
  throw isTimeout ? new CommandError('timed out waiting for the condition') : error;
}
