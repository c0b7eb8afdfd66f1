import type { Answer, Step } from '../../commands.ts';
import { StoreError } from '../../store.ts';
import type { Received } from '../messages.ts';
import { deleteResponse, putResponse, rangeResponse, txnResponse } from './answers.ts';
import { toDelete, toPut, toRead, toTransaction } from './requests.ts';
import { type Handlers, headerOf, type Served } from './served.ts';

/** About what the store needs for a put, besides its key and its value. */
const putBytes = 512;
/** The answer to a transaction is encoded without a pause, so it must be so many times smaller than others. */
const txnWeight = 8;

/** etcd's service KV. etcd: api/v3rpc/key.go. */
export function kvService(served: Served): Handlers<'range' | 'put' | 'deleteRange' | 'txn' | 'compact'> {
  const { room, member } = served;
  const execute = async <S extends Step>(step: S, isLocal = false): Promise<Answer<S>> => {
    let isSlow = false;
    for (const part of partsOf(step)) {
      if (part.type === 'put' && !room.mayGrowBy(putBytes + part.key.length + (part.value?.length ?? 0)))
        throw new StoreError('no-space');
      isSlow ||= part.type === 'transaction' ? part.conditions.some(hasRange) : hasRange(part);
    }
    if (isSlow) await room.turn();
    return member.etcd.execute(step, { isLocal });
  };
  return {
    async range(request, call) {
      const answer = await execute(toRead(request), request.serializable);
      return rangeResponse(request, answer, headerOf(served, answer.revision), call.weigh);
    },
    async put(request, call) {
      const answer = await execute(toPut(request));
      return putResponse(request, answer, headerOf(served, answer.revision), call.weigh);
    },
    async deleteRange(request, call) {
      const answer = await execute(toDelete(request));
      return deleteResponse(request, answer, headerOf(served, answer.revision), call.weigh);
    },
    async txn(request, call) {
      const answer = await execute(toTransaction(request), isSerializable(request));
      return txnResponse(request, answer, headerOf(served, answer.revision), (bytes) => call.weigh(txnWeight * bytes));
    },
    async compact({ revision }) {
      const answer = await member.etcd.execute({ type: 'compact', revision: Number(revision) });
      return { header: headerOf(served, answer.revision) };
    },
  };
}

/** A step and all steps in it. */
function partsOf(step: Step): readonly Step[] {
  return step.type === 'transaction' ? [step, ...[...step.success, ...step.failure].flatMap(partsOf)] : [step];
}

function hasRange(part: object): boolean {
  return 'rangeEnd' in part;
}

function isSerializable({ success, failure }: Received<'TxnRequest'>): boolean {
  return [...success, ...failure].every(({ range }) => range?.serializable === true);
}
