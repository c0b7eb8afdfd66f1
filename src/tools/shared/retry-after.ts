import type { Clock } from '../../platform/index.ts';
import type { HttpAnswer } from './machine.ts';

/** How a request waits between its tries. */
export interface RetryOptions {
  readonly clock: Pick<Clock, 'sleep'>;
  /** The longest sum of all waits. If the server asks for more, its answer is returned at once. */
  readonly waitMsMax: number;
  /** Ends a wait. The request then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

const retriesMax = 10;
/** A timer can't wait much longer: Node.js would fire it at once. */
const delayMsMax = 24 * 24 * 3600 * 1000;

/**
 * Sends a request, and sends it again while the server answers 429 or 5xx with a Retry-After in seconds. The server
 * thereby says that it has not done the work, so writes are repeated too. Resolves with the last answer. Kubernetes:
 * client-go/rest, checkWait.
 */
export async function withRetryAfter(send: () => Promise<HttpAnswer>, options: RetryOptions): Promise<HttpAnswer> {
  const { clock, signal, waitMsMax } = options;
  let waitedMs = 0;
  for (let retries = 0; ; retries++) {
    const answer = await send();
    const delayMs = retryDelayMs(answer);
    if (delayMs === undefined || retries === retriesMax || waitedMs + delayMs > Math.min(waitMsMax, delayMsMax))
      return answer;
    await discardBody(answer);
    waitedMs += delayMs;
    await clock.sleep(delayMs, signal);
    signal?.throwIfAborted();
  }
}

function retryDelayMs({ status, headers }: HttpAnswer): number | undefined {
  const seconds = headers['retry-after'] ?? '';
  return (status === 429 || status >= 500) && /^\d+$/.test(seconds) ? Number(seconds) * 1000 : undefined;
}

/** Frees the connection for the next try. */
async function discardBody({ body }: HttpAnswer): Promise<void> {
  try {
    for await (const _ of body);
  } catch {
    // the next try opens another connection
  }
}
