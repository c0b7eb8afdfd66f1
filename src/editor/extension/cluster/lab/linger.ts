import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { Cluster } from './cluster-lifecycle.ts';
import { isShown } from './shown-marks.ts';

const lingerMs = 10 * 60_000;
/** How often it checks whether another window shows the lab. */
const lookMs = 500;

interface LingerOptions {
  readonly clock: Clock;
  /** Called when the time is over, or the lab's process has ended. Nobody may start an unseen lab again. */
  onOver(): void;
  onError(error: unknown): void;
}

/** Watches a lab that this window runs and no longer shows. It has the computer's ports only while another window does. */
export function lingerUnseen(lab: Cluster, dataDir: string, { clock, onOver, onError }: LingerOptions): Disposable {
  const store = new DisposableStore();
  let isReleased = false;
  let nextLook: Disposable | undefined;
  const look = async (): Promise<void> => {
    const isUnseen = !(await isShown(dataDir).catch(onError));
    if (store.isDisposed) return;
    if (isUnseen !== isReleased) lab.ownProcess?.setPortsReleased(isUnseen);
    isReleased = isUnseen;
    nextLook = clock.schedule(lookMs, look);
  };
  store.add(clock.schedule(lingerMs, onOver));
  store.add(lab.onDidChange(onOver));
  store.add({ dispose: () => nextLook?.dispose() });
  void look();
  return store;
}
