import { type Disposable, toDisposable } from '../../../../base/index.ts';
import { createClient, type Transport } from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { isApiDown, isApiOutage } from '../../../lessons/index.ts';

const probePeriodMs = 1000;

/**
 * Holds back the watches that a lab refuses while its API server is down, and starts them when one shared probe gets
 * an answer. Otherwise each would log its failures, and notice the repair up to 30 s late.
 */
export function withPatientWatches(transport: Transport, clock: Pick<Clock, 'sleep'>): Transport {
  const waiting = new Set<() => void>();
  let isProbing = false;
  const probe = async (): Promise<void> => {
    isProbing = true;
    do await clock.sleep(probePeriodMs);
    while (waiting.size > 0 && (await isApiDown(createClient(transport))));
    isProbing = false;
    for (const start of [...waiting]) start();
  };
  return {
    request: (request) => transport.request(request),
    watch(request, sink) {
      let watch: Disposable | undefined;
      let hasEvents = false;
      const start = (): void => {
        waiting.delete(start);
        watch = transport.watch(request, {
          onEvents(events) {
            hasEvents = true;
            return sink.onEvents(events);
          },
          onClose(error) {
            if (!isApiOutage(error)) return sink.onClose(error);
            if (hasEvents) return sink.onClose(undefined); // its owner knows the revision to continue at
            waiting.add(start);
            if (!isProbing) void probe();
          },
        });
      };
      start();
      return toDisposable(() => {
        waiting.delete(start);
        watch?.dispose();
      });
    },
  };
}
