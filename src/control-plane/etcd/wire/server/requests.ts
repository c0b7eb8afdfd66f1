import { Code, ConnectError } from '@connectrpc/connect';
import type { Condition, Delete, KeyRange, Put, Read, Step, Transaction } from '../../commands.ts';
import { afterAllKeys, StoreError } from '../../store.ts';
import { keyFromBytes } from '../keys.ts';
import { enums, type Received } from '../messages.ts';
import { copyValue } from './copy-value.ts';

/* Turns requests into commands. What a command can't express is refused here, the rest by the store. */

/** No end means one key. An end of one zero byte means all keys from the first on. */
export function toKeyRange(request: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): KeyRange {
  const key = keyFromBytes(request.key);
  if (request.rangeEnd.length === 0) return { key };
  const rangeEnd = keyFromBytes(request.rangeEnd);
  return { key, rangeEnd: rangeEnd === '\0' ? afterAllKeys : rangeEnd };
}

/** The command of a request for a range. */
export function toRead(request: Received<'RangeRequest'>): Read {
  const [by, order] = [enums.sortTarget[request.sortTarget], enums.sortOrder[request.sortOrder]];
  if (by === undefined || order === undefined) throw invalid('invalid sort option');
  const bounds = {
    modRevisionMin: Number(request.minModRevision),
    modRevisionMax: Number(request.maxModRevision),
    createRevisionMin: Number(request.minCreateRevision),
    createRevisionMax: Number(request.maxCreateRevision),
  };
  return {
    type: 'read',
    ...toKeyRange(request),
    revision: Number(request.revision),
    limit: Number(request.limit),
    countOnly: request.countOnly,
    sort: { by, isDescending: order === 'descend' },
    ...(Object.values(bounds).some((bound) => bound !== 0) ? { bounds } : {}),
  };
}

/** The command of a put. Its value is a copy, because the request's bytes are a part of a much larger buffer. */
export function toPut({ key, value, lease, ignoreValue, ignoreLease }: Received<'PutRequest'>): Put {
  if (key.length === 0) throw new StoreError('empty-key');
  if (ignoreValue && value.length > 0) throw invalid('value is provided');
  if (ignoreLease && lease !== 0n) throw invalid('lease is provided');
  const put = { type: 'put', key: keyFromBytes(key), value: ignoreValue ? undefined : copyValue(value) } as const;
  return ignoreLease ? { ...put, lease: 'keep' } : lease === 0n ? put : { ...put, lease };
}

/** The command of a deletion. */
export function toDelete(request: Received<'DeleteRangeRequest'>): Delete {
  return { type: 'delete', ...toKeyRange(request) };
}

/** The command of a transaction. */
export function toTransaction({ compare, success, failure }: Received<'TxnRequest'>): Transaction {
  return {
    type: 'transaction',
    conditions: compare.map(toCondition),
    success: success.map(toStep),
    failure: failure.map(toStep),
  };
}

function toStep({ range, put, deleteRange, txn }: Received<'RequestOp'>): Step {
  if (range !== undefined) return toRead(range);
  if (put !== undefined) return toPut(put);
  if (deleteRange !== undefined) return toDelete(deleteRange);
  if (txn !== undefined) return toTransaction(txn);
  throw new StoreError('key-not-found'); // etcd's answer to an empty operation
}

function toCondition(compare: Received<'Compare'>): Condition {
  const [relation, target] = [enums.compareResult[compare.result], enums.compareTarget[compare.target]];
  if (relation === undefined || target === undefined) throw invalid('invalid compare option');
  const common = { ...toKeyRange(compare), relation };
  if (target === 'value') return { ...common, target, operand: new Uint8Array(compare.value) };
  if (target === 'lease') return { ...common, target, operand: compare.lease };
  return { ...common, target, operand: Number(compare[target]) };
}

function invalid(reason: string): ConnectError {
  return new ConnectError(`etcdserver: ${reason}`, Code.InvalidArgument);
}
