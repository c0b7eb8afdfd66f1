import type { Answer, ReviveValue, Transaction } from '../commands.ts';
import { putEvent } from '../mvcc/history.ts';
import type { KeyValue, TxnRequest, TxnResult } from '../store.ts';

/** The command for a transaction of the API server. Its values don't learn their revision. */
export function toCommand({ compare, operations }: TxnRequest): Transaction {
  return {
    type: 'transaction',
    conditions: compare.map(({ key, modRevision }) => ({
      key,
      target: 'modRevision',
      relation: '=',
      operand: modRevision,
    })),
    success: operations.map((operation) =>
      operation.type === 'put'
        ? { type: 'put', key: operation.key, value: operation.value(0).bytes() }
        : { type: 'delete', key: operation.key },
    ),
    failure: compare.map(({ key }) => ({ type: 'read', key })),
  };
}

/** The result of a command that toCommand made. The answer to a put must have `written` or the previous state. */
export function toTxnResult(command: Transaction, answer: Answer<Transaction>, revive: ReviveValue): TxnResult {
  const { succeeded, revision, answers } = answer;
  if (!succeeded)
    return { succeeded, revision, current: answers.map((read) => (read.type === 'read' ? read.items[0] : undefined)) };
  const puts: KeyValue[] = [];
  for (const [index, step] of command.success.entries()) {
    const put = answers[index];
    if (step.type !== 'put' || step.value === undefined || put?.type !== 'put') continue;
    puts.push(put.written ?? putEvent(step.key, revive(step.value, revision), revision, put.previous).keyValue);
  }
  return { succeeded, revision, puts };
}
