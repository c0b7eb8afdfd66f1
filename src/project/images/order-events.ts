import type { RunEvent } from '../../formats/messages/index.ts';

/** A build that waits for its turn keeps only its step and its latest output. */
const waitingEventsMax = 2000;

/** The events of one piece of work. */
export interface EventChannel {
  tell(event: RunEvent): void;
  close(): void;
  /** Tells this channel's events now, and drops those that others have not told yet. */
  closeAsLast(): void;
}

interface Waiting {
  readonly events: RunEvent[];
  isClosed: boolean;
}

/** Tells the events of work that runs side by side as if it ran in order. The oldest open channel is told at once. */
export function orderEvents(onEvent: (event: RunEvent) => void): { open(): EventChannel } {
  let queue: Waiting[] = [];
  const flush = (): void => {
    for (let first = queue[0]; first !== undefined; first = queue[0]) {
      for (const event of first.events.splice(0)) onEvent(event);
      if (!first.isClosed) return;
      queue.shift();
    }
  };
  return {
    open() {
      const own: Waiting = { events: [], isClosed: false };
      queue.push(own);
      const close = (): void => {
        own.isClosed = true;
        flush();
      };
      return {
        tell(event) {
          if (own.events.push(event) > waitingEventsMax) own.events.splice(1, 1);
          flush();
        },
        close,
        closeAsLast() {
          queue = [own];
          close();
        },
      };
    },
  };
}
