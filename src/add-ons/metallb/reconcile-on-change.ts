import { messageOf } from '../../base/index.ts';
import { hasReason, type KubernetesObject } from '../../kubernetes/api/index.ts';
import {
  type Informer,
  onEveryChange,
  RateLimitedQueue,
  reconciled,
  runWorkers,
} from '../../kubernetes/client/index.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';

const collectMs = 100;

/** Once the informers have synced, runs `pass` after their changes, one at a time. A failed pass is logged and repeated. */
export async function reconcileOnChange(
  { process, disposables, log }: AddOnContext,
  informers: readonly Informer<KubernetesObject>[],
  pass: () => Promise<void>,
): Promise<void> {
  const { clock } = process.system;
  await Promise.all(informers.map((informer) => informer.waitForSync()));
  const queue = new RateLimitedQueue<string>(clock);
  for (const informer of informers) disposables.add(onEveryChange(informer, () => queue.addAfter('', collectMs)));
  const onError = (_key: string, error: unknown): void => {
    if (!hasReason(error, 'Conflict')) log(`Failed to sync: ${messageOf(error)}`);
  };
  disposables.add(
    runWorkers({ clock, queue, concurrency: 1, onError, reconcile: () => pass().then(() => reconciled) }),
  );
}
