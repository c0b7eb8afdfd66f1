import type { DisposableStore } from '../../../base/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';

/** As a shell reports a command that Ctrl-C has ended. */
export const interruptedExitCode: number = 130;
/** One Ctrl-C may arrive twice. A later one ends the process at once. */
const sameInterruptMs = 1000;

/** A signal that the user's first Ctrl-C aborts. */
export function abortAtInterrupt(machine: Machine, disposables: DisposableStore): AbortSignal {
  const interrupt = new AbortController();
  const listener = disposables.add(
    machine.onInterrupt(() => {
      interrupt.abort();
      disposables.add(machine.clock.schedule(sameInterruptMs, () => listener.dispose()));
    }),
  );
  return interrupt.signal;
}
