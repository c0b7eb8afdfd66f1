import type { Disposable } from '../../../../base/index.ts';
import type { RunEvent } from '../../../../formats/messages/index.ts';
import type { Clock } from '../../../../platform/index.ts';

/** An event waits at most so long. */
const batchMs = 100;

/** The events of a run that are not shown yet. */
export interface EventBatch {
  add(event: RunEvent): void;
  /** Shows them at once. Call it before a question, and at the end of the run. */
  flush(): void;
}

/** Shows a run's events in batches. Otherwise the window is drawn for each line, and takes the processor from the run. */
export function batchEvents(clock: Pick<Clock, 'schedule'>, show: (event: RunEvent) => void): EventBatch {
  const waiting: RunEvent[] = [];
  let timer: Disposable | undefined;
  const flush = (): void => {
    timer?.dispose();
    timer = undefined;
    for (const event of waiting.splice(0)) show(event);
  };
  return {
    add(event) {
      waiting.push(event);
      timer ??= clock.schedule(batchMs, flush);
    },
    flush,
  };
}
