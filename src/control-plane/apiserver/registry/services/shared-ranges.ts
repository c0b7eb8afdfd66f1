import { createMutex, encodeText } from '../../../../base/index.ts';
import { StatusError } from '../../../../kubernetes/api/index.ts';
import type { Operation, TxnRequest, TxnResult } from '../../../etcd/index.ts';

/** Each write that gives out a cluster IP or a node port also writes this key. Kubernetes: /registry/ranges. */
const key = '/registry/ranges/services';
const bytes = encodeText('{"kind":"RangeAllocation","apiVersion":"v1"}');
const touch: Operation = { type: 'put', key, value: () => ({ object: undefined, bytes: () => bytes }) };

/** Sends a transaction, and resolves when the caches have its revision. */
export type SendTxn = (request: TxnRequest) => Promise<TxnResult>;

/** A write has lost a number to another server. It must start again. */
export class NumberTakenError extends StatusError {
  constructor() {
    const message = 'another API server has just given out the same cluster IP or node port';
    super({ status: 'Failure', message, reason: 'Conflict', code: 409 });
  }
}

/**
 * Makes sure that servers on one store never give out a number twice. A write works only if no other one has given out
 * a number since this server looked into its cache.
 */
export function createSharedRanges(): (
  request: TxnRequest,
  isFree: () => boolean,
  send: SendTxn,
) => Promise<TxnResult> {
  const inTurn = createMutex();
  /** The caches have at least this revision of the key. */
  let modRevision = 0;
  return ({ compare, operations }, isFree, send) =>
    inTurn(async () => {
      for (;;) {
        if (!isFree()) throw new NumberTakenError();
        const result = await send({ compare: [...compare, { key, modRevision }], operations: [...operations, touch] });
        const expected = modRevision;
        modRevision = result.succeeded ? result.revision : (result.current.at(-1)?.modRevision ?? 0);
        if (result.succeeded || modRevision === expected) return result;
      }
    });
}
