import type { Answer, Delete, Put, Read, Step, Transaction } from '../../commands.ts';
import type { KeyValue, StoreEvent } from '../../store.ts';
import { keyToBytes } from '../keys.ts';
import { enums, type Received, type Sent } from '../messages.ts';
import type { Weigh } from './served.ts';

/* Turns the store's answers into responses. */

/** About how much memory an item of a response needs besides its key and its value. */
export const itemBytes = 256;

type Header = Sent<'ResponseHeader'>;

/** The response to a request for a range. */
export function rangeResponse(
  { keysOnly }: Received<'RangeRequest'>,
  { items, more, count }: Answer<Read>,
  header: Header,
  weigh: Weigh,
): Sent<'RangeResponse'> {
  return { header, kvs: items.map((item) => toKv(item, weigh, keysOnly)), more, count: BigInt(count) };
}

/** The response to a put. */
export function putResponse(
  { prevKv }: Received<'PutRequest'>,
  { previous }: Answer<Put>,
  header: Header,
  weigh: Weigh,
): Sent<'PutResponse'> {
  return prevKv && previous !== undefined ? { header, prevKv: toKv(previous, weigh) } : { header };
}

/** The response to a deletion. */
export function deleteResponse(
  { prevKv }: Received<'DeleteRangeRequest'>,
  { previous }: Answer<Delete>,
  header: Header,
  weigh: Weigh,
): Sent<'DeleteRangeResponse'> {
  return { header, deleted: BigInt(previous.length), prevKvs: prevKv ? previous.map((item) => toKv(item, weigh)) : [] };
}

/** The response to a transaction. */
export function txnResponse(
  { success, failure }: Received<'TxnRequest'>,
  { succeeded, answers }: Answer<Transaction>,
  header: Header,
  weigh: Weigh,
): Sent<'TxnResponse'> {
  const operations = succeeded ? success : failure;
  return { header, succeeded, responses: answers.map((answer, index) => responseOp(operations[index], answer, weigh)) };
}

/** As in etcd, the header of a step has only the revision, and that of an inner transaction has nothing. */
function responseOp(
  request: Received<'RequestOp'> | undefined,
  answer: Answer<Step>,
  weigh: Weigh,
): Sent<'ResponseOp'> {
  const { range, put, deleteRange, txn } = request ?? {};
  const header = { revision: BigInt(answer.revision) };
  switch (answer.type) {
    case 'read':
      return { range: range && rangeResponse(range, answer, header, weigh) };
    case 'put':
      return { put: put && putResponse(put, answer, header, weigh) };
    case 'delete':
      return { deleteRange: deleteRange && deleteResponse(deleteRange, answer, header, weigh) };
    case 'transaction':
      return { txn: txn && txnResponse(txn, answer, {}, weigh) };
  }
}

/** An event of a watch. That of a deletion has only the key and the revision. */
export function toEvent({ type, key, keyValue, previous }: StoreEvent, hasPrevious: boolean): Sent<'Event'> {
  return {
    type: enums.eventType.indexOf(type),
    kv: type === 'put' ? toKv(keyValue) : { key: keyToBytes(key), modRevision: BigInt(keyValue.modRevision) },
    prevKv: hasPrevious && previous !== undefined ? toKv(previous) : undefined,
  };
}

/** About how much memory a key and its value need on their way to a client. */
export function weightOf({ key, value }: KeyValue, keysOnly = false): number {
  return itemBytes + key.length + (keysOnly ? 0 : value.bytes().length);
}

function toKv(item: KeyValue, weigh?: Weigh, keysOnly = false): Sent<'KeyValue'> {
  weigh?.(weightOf(item, keysOnly));
  return {
    key: keyToBytes(item.key),
    createRevision: BigInt(item.createRevision),
    modRevision: BigInt(item.modRevision),
    version: BigInt(item.version),
    value: keysOnly ? undefined : item.value.bytes(),
    lease: item.lease,
  };
}
