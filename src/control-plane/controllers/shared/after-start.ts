import { DisposableStore } from '../../../base/index.ts';
import type { StartController } from './context.ts';

/** A start that never ends must not keep a controller from running. */
const delayMsMax = 2000;

/** Delays a controller that the cluster's start does not need, until `started` resolves. Without it, nothing waits. */
export function afterStart(started: Promise<void> | undefined, start: StartController): StartController {
  if (started === undefined) return start;
  return (context) => {
    const disposables = new DisposableStore();
    const waiting = disposables.add(new DisposableStore());
    const run = (): void => {
      if (waiting.isDisposed) return;
      waiting.dispose();
      disposables.add(start(context));
    };
    waiting.add(context.clock.schedule(delayMsMax, run));
    void started.then(run);
    return disposables;
  };
}
