import type { KubernetesObject, ResourceRef } from '../../../kubernetes/api/index.ts';
import { DisposableStore } from '../../../base/index.ts';
import type { StartController } from './context.ts';

/** A cluster that starts has more urgent things to do. From then on, the garbage collector watches every kind anyway. */
const watchDelayMs = 100;

/**
 * Starts a controller only when an object of this kind exists (and `matches`, if given). Until then the controller has
 * no queue and no handlers, so it costs nothing at the start of the cluster and nothing for each pod.
 */
export function whenNeeded<T extends KubernetesObject>(
  kind: ResourceRef<T>,
  start: StartController,
  matches: (object: T) => boolean = () => true,
): StartController {
  return (context) => {
    const disposables = new DisposableStore();
    const waiting = disposables.add(new DisposableStore());
    const onObject = (object: T): void => {
      if (waiting.isDisposed || !matches(object)) return;
      waiting.dispose();
      // Not inside the handler: the controller would see the object twice, in its first list and in this batch.
      disposables.add(context.clock.schedule(0, () => disposables.add(start(context))));
    };
    const handler = { onAdd: onObject, onUpdate: (_old: T, object: T) => onObject(object) };
    waiting.add(
      context.clock.schedule(watchDelayMs, () =>
        waiting.add(context.informers.informer(kind).addEventHandler(handler)),
      ),
    );
    return disposables;
  };
}
