import type { ReviveValue } from '../commands.ts';
import { putEvent } from '../mvcc/history.ts';
import {
  afterAllKeys,
  type KeyValue,
  type RangeRequest,
  type RangeResult,
  type TxnRequest,
  type TxnResult,
} from '../store.ts';
import { enums, keyFromBytes, keyToBytes, type Received, type Sent } from '../wire/index.ts';
import { type Endpoints, requestMsMax } from './endpoints.ts';

/** Kubernetes: storage/etcd3, the first size of a page. */
const pageKeys = 500;
const zero = Uint8Array.of(0);

/** All keys, as etcd's protocol says it. */
export const everyKey = { key: zero, rangeEnd: zero };

/** A key as the store gives it. The value is a copy, so that it does not keep the whole message in memory. */
export function keyValueOf(received: Received<'KeyValue'>, revive: ReviveValue): KeyValue {
  const modRevision = Number(received.modRevision);
  return {
    key: keyFromBytes(received.key),
    value: revive(new Uint8Array(received.value), modRevision),
    createRevision: Number(received.createRevision),
    modRevision,
    version: Number(received.version),
    ...(received.lease === 0n ? {} : { lease: received.lease }),
  };
}

/** The revision that an answer has. */
export function revisionOf({ header }: { readonly header: Received<'ResponseHeader'> | undefined }): number {
  return Number(header?.revision ?? 0);
}

/** Reads a range page by page, all at one revision. onPage may throw to end it. */
export async function readRange(
  endpoints: Endpoints,
  { key, rangeEnd, limit = 0, revision = 0 }: RangeRequest,
  revive: ReviveValue,
  onPage?: (items: readonly KeyValue[]) => void,
): Promise<RangeResult> {
  const items: KeyValue[] = [];
  const end = rangeEnd === undefined ? undefined : rangeEnd === afterAllKeys ? zero : keyToBytes(rangeEnd);
  let first: { readonly revision: number; readonly count: number } | undefined;
  for (let from = key || '\0'; ; from = `${items.at(-1)?.key}\0`) {
    const request = {
      key: keyToBytes(from),
      rangeEnd: end,
      revision: BigInt(revision || (first?.revision ?? 0)),
      limit: BigInt(Math.min(pageKeys, limit === 0 ? pageKeys : limit - items.length)),
    };
    const answer = await endpoints.read((client, options) => client.range(request, options), requestMsMax);
    first ??= { revision: revisionOf(answer), count: Number(answer.count) };
    const page = answer.kvs.map((each) => keyValueOf(each, revive));
    onPage?.(page);
    items.push(...page);
    if (!answer.more || items.length === limit) return { ...first, items, more: answer.more };
  }
}

/** Sends a transaction of the API server. Its values don't learn their revision. */
export async function sendTxn(
  endpoints: Endpoints,
  { compare, operations }: TxnRequest,
  revive: ReviveValue,
): Promise<TxnResult> {
  const values = operations.map((operation) => (operation.type === 'put' ? operation.value(0).bytes() : undefined));
  const request: Sent<'TxnRequest'> = {
    compare: compare.map(({ key, modRevision }) => ({
      key: keyToBytes(key),
      target: enums.compareTarget.indexOf('modRevision'),
      modRevision: BigInt(modRevision),
    })),
    success: operations.map(({ type, key }, index) =>
      type === 'put'
        ? { put: { key: keyToBytes(key), value: values[index], prevKv: true } }
        : { deleteRange: { key: keyToBytes(key) } },
    ),
    failure: compare.map(({ key }) => ({ range: { key: keyToBytes(key) } })),
  };
  const answer = await endpoints.write((client, options) => client.txn(request, options));
  const revision = revisionOf(answer);
  const read = (received: Received<'KeyValue'> | undefined) => received && keyValueOf(received, revive);
  if (!answer.succeeded)
    return { succeeded: false, revision, current: answer.responses.map(({ range }) => read(range?.kvs[0])) };
  const puts = operations.flatMap(({ key }, index) => {
    const bytes = values[index];
    const previous = read(answer.responses[index]?.put?.prevKv);
    return bytes === undefined ? [] : [putEvent(key, revive(bytes, revision), revision, previous).keyValue];
  });
  return { succeeded: true, revision, puts };
}
