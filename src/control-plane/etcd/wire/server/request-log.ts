import { decodeText, etcdRequestMark, shortText } from '../../../../base/index.ts';
import { prefixRangeEnd } from '../../store.ts';
import { keyFromBytes } from '../keys.ts';
import type { Received } from '../messages.ts';
import type { Call, Handlers, Served } from './served.ts';

/** Enough for people who type. A busy client must not pay for the log, nor fill it. */
const linesPerSecondMax = 20;
const keyLengthMax = 200;

/**
 * Adds a line to the member's log for what clients have read and changed, in etcdctl's words and without values. A real
 * etcd logs requests only at the level "debug". Here a learner sees them, and lessons check them.
 */
export function withRequestLog(handlers: Handlers, { clock, logRequest }: Served): Handlers {
  let [secondStartMs, lines] = [-Infinity, 0];
  const takeLine = () => {
    const nowMs = clock.elapsedMs();
    if (nowMs - secondStartMs >= 1000) [secondStartMs, lines] = [nowMs, 0];
    return ++lines <= linesPerSecondMax;
  };
  const log = (text: string) => logRequest(etcdRequestMark + text);
  const logged =
    <In, Out>(handle: (request: In, caller: Call) => Promise<Out>, textOf: (request: In, answer: Out) => string) =>
    (request: In, caller: Call) => {
      const answering = handle(request, caller);
      if (!takeLine()) return answering;
      return answering.then((answer) => {
        log(textOf(request, answer));
        return answer;
      });
    };
  async function* loggedWatches(requests: AsyncIterable<Received<'WatchRequest'>>) {
    for await (const request of requests) {
      yield request;
      if (request.createRequest !== undefined && takeLine()) log(`watch ${keysText(request.createRequest)}`);
    }
  }
  return {
    ...handlers,
    range: logged(handlers.range, (request, { count }) => `get ${keysText(request)} ${foundText(count)}`),
    put: logged(handlers.put, ({ key, lease }) => `put ${lease === 0n ? '' : '--lease '}${keyText(key)}`),
    deleteRange: logged(
      handlers.deleteRange,
      (request, { deleted }) => `del ${keysText(request)} ${foundText(deleted)}`,
    ),
    txn: logged(handlers.txn, () => 'txn'),
    compact: logged(handlers.compact, ({ revision }) => `compaction ${revision}`),
    leaseGrant: logged(handlers.leaseGrant, ({ ttl }) => `lease grant ${ttl}`),
    leaseRevoke: logged(handlers.leaseRevoke, () => 'lease revoke'),
    defragment: logged(handlers.defragment, () => 'defrag'),
    moveLeader: logged(handlers.moveLeader, () => 'move-leader'),
    watch: (requests, caller) => handlers.watch(loggedWatches(requests), caller),
    async *snapshot(request, caller) {
      yield* handlers.snapshot(request, caller);
      if (takeLine()) log('snapshot save');
    },
  };
}

const foundText = (keyCount: bigint | number | undefined): string => (keyCount ? '(found)' : '(not found)');

function keysText({ key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): string {
  if (rangeEnd.length === 0) return keyText(key);
  const isPrefix = keyFromBytes(rangeEnd) === prefixRangeEnd(keyFromBytes(key));
  return isPrefix ? `--prefix ${keyText(key)}` : `${keyText(key)} ${keyText(rangeEnd)}`;
}

/** Escaped, so that a key can't add lines or control a terminal. */
const keyText = (key: Uint8Array) =>
  JSON.stringify(shortText(decodeText(key.subarray(0, 4 * keyLengthMax)), keyLengthMax)).slice(1, -1);
