import { toDisposable } from '../../base/index.ts';
import { newStatusError } from '../../api/index.ts';
import type { Transport } from '../../client/index.ts';
import { type Troubles, Way } from '../../network/index.ts';
import type { Damage } from './fault-effects.ts';

/** How long a component waits for a connection. Kubernetes: client-go's transport, net.Dialer. */
const dialMsMax = 30_000;
/** After this time without a sign of life, a connection counts as lost. Go: http2, ReadIdleTimeout and PingTimeout. */
const silenceMsMax = 45_000;

/** The connection of a node's component to the API server, which can be slow or cut. */
export function overControlWire(
  transport: Transport,
  nodeName: string,
  apiAddress: string,
  troubles: Troubles<Damage>,
): Transport {
  const delayOf = (damage: Damage) => damage.controlDelayMs(nodeName);
  const timeout = () =>
    newStatusError(500, 'InternalError', `Get "https://${apiAddress}": dial tcp ${apiAddress}: i/o timeout`);
  const pass = async () => {
    if (!(await troubles.arrival(delayOf, dialMsMax))) throw timeout();
  };
  const send: Transport['request'] = async (request) => {
    await pass();
    const answer = await transport.request(request);
    if (troubles.current !== undefined) await pass();
    return answer;
  };
  return {
    // A request that began before any fault also gets its answer.
    request: (request) => (troubles.current === undefined ? transport.request(request) : send(request)),
    watch(request, sink) {
      const way = new Way(troubles, delayOf);
      let isOpen = true;
      const end = () => {
        isOpen = false;
        inner.dispose();
      };
      const deliver = (run: () => void) => {
        if (way.isFree) return run();
        void way.send(0, () => isOpen && run());
        void troubles.arrival(delayOf, silenceMsMax).then((hasArrived) => {
          if (hasArrived || !isOpen) return;
          end();
          sink.onClose(newStatusError(500, 'InternalError', 'http2: client connection lost'));
        });
      };
      const inner = transport.watch(request, {
        onEvents: (events) => (way.isFree ? sink.onEvents(events) : deliver(() => sink.onEvents(events))),
        onClose: (error) => deliver(() => sink.onClose(error)),
      });
      return toDisposable(end);
    },
  };
}
