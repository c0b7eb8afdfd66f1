// The timeouts of a client that waits or is idle. The engine has no timers, so the container counts that time.
import type { Backend } from './engine-backend.ts';

// PostgreSQL: ProcessInterrupts
export const timeoutErrors = {
  statement_timeout: { code: '57014', text: 'canceling statement due to statement timeout' },
  lock_timeout: { code: '55P03', text: 'canceling statement due to lock timeout' },
  transaction_timeout: { code: '25P04', text: 'terminating connection due to transaction timeout' },
  idle_in_transaction_session_timeout: {
    code: '25P03',
    text: 'terminating connection due to idle-in-transaction timeout',
  },
  idle_session_timeout: { code: '57P05', text: 'terminating connection due to idle-session timeout' },
} as const;

type TimeoutName = keyof typeof timeoutErrors;

/** An error, and how long it takes until a client gets it. */
export interface Timeout {
  readonly code: string;
  readonly text: string;
  readonly afterMs: number;
}

/** What ends the running statement's wait for a lock, if anything. */
export const lockTimeout = (backend: Backend): Timeout | undefined =>
  earliest(backend, ['lock_timeout', 'statement_timeout']);

/** What ends the session if its client sends nothing more, if anything. */
export const idleTimeout = (backend: Backend, isInTransaction: boolean): Timeout | undefined =>
  earliest(
    backend,
    isInTransaction ? ['idle_in_transaction_session_timeout', 'transaction_timeout'] : ['idle_session_timeout'],
  );

function earliest({ internals, timer }: Backend, names: readonly TimeoutName[]): Timeout | undefined {
  const leftMs = (name: TimeoutName): number =>
    name === 'transaction_timeout' ? (timer.transactionLeftMs ?? 0) : Number(internals.setting(name));
  return names
    .map((name) => ({ ...timeoutErrors[name], afterMs: leftMs(name) }))
    .filter(({ afterMs }) => afterMs > 0)
    .sort((one, other) => one.afterMs - other.afterMs)[0];
}
