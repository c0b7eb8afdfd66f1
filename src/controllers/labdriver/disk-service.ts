import type { KubernetesObject } from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { type Informer, objectKey, onEveryChange, RateLimitedQueue, reconciled } from '../../client/index.ts';
import type { ControllerContext } from '../shared/context.ts';

/** What the driver asks of the lab's storage. A disk needs no making: it is empty until a pod writes to it. */
export interface DiskService {
  /** Deletes a disk with its files. */
  remove(volumeHandle: string): Promise<void>;
  /** Lets the nodes that have the disk notice its new size. */
  grow(volumeHandle: string): void;
}

/** Works on each object for which `needsWork` is true, whenever it changes. `look` asks for another pass, by key. */
export function workOn<T extends KubernetesObject>(
  { clock, runWorkers }: ControllerContext,
  informer: Informer<T>,
  needsWork: (object: T) => boolean,
  work: (object: T) => Promise<unknown>,
): { readonly disposables: DisposableStore; readonly look: (key: string) => void } {
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const reconcile = async (key: string) => {
    const object = informer.lister.getByKey(key);
    if (object !== undefined && needsWork(object)) await work(object);
    return reconciled;
  };
  disposables.add(onEveryChange(informer, (object) => needsWork(object) && queue.add(objectKey(object))));
  disposables.add(runWorkers({ queue, concurrency: 8, reconcile }));
  return { disposables, look: (key) => queue.add(key) };
}
