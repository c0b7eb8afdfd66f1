import type { Command, Delete, Step } from '../commands.ts';
import { afterAllKeys, isInRange, StoreError } from '../store.ts';

/** etcd: --max-txn-ops. */
const operationsMax = 128;
/** etcd lets inner transactions multiply without end. Here all of them run in one turn of the event loop. */
const nestedOperationsMax = 1024;
/** etcd: --max-request-bytes. */
const requestBytesMax = 1.5 * 1024 * 1024;
/** About what etcd's encoding adds to a request, and to each key and value in it. */
const overheadBytes = { request: 16, field: 3 };

/** Throws StoreError if etcd refuses a command whatever it has stored. etcd: api/v3rpc/key.go. */
export function checkCommand(command: Command): void {
  if (!isStep(command)) return;
  if (checkShape(command, operationsMax) > nestedOperationsMax) throw new StoreError('too-many-operations');
  if (command.type === 'transaction') writesOf([command]);
  if (!isReadOnly(command) && overheadBytes.request + bytesOf(command) > requestBytesMax)
    throw new StoreError('too-large');
}

/** True if a command can't change anything. It needs no entry in a log. */
export function isReadOnly(command: Command): boolean {
  if (command.type !== 'transaction') return command.type === 'read';
  return command.success.every(isReadOnly) && command.failure.every(isReadOnly);
}

function isStep(command: Command): command is Step {
  return 'key' in command || command.type === 'transaction';
}

/** An inner transaction may only have as many operations as the outer ones have left. Returns how many there are in all. */
function checkShape(step: Step, operationsLeft: number): number {
  if (step.type !== 'transaction') {
    if (step.key === '') throw new StoreError('empty-key');
    return 1;
  }
  const { conditions, success, failure } = step;
  const count = Math.max(conditions.length, success.length, failure.length);
  if (count > operationsLeft) throw new StoreError('too-many-operations');
  if (conditions.some(({ key }) => key === '')) throw new StoreError('empty-key');
  let total = 1 + conditions.length;
  for (const inner of [...success, ...failure]) total += checkShape(inner, operationsLeft - count);
  return total;
}

/**
 * What the steps of one branch may write. Throws if they may put a key twice, or put and delete it. Like etcd, it
 * overlooks a deletion up to the last key, and one in an inner transaction that follows the inner one with the put.
 */
function writesOf(steps: readonly Step[]): { readonly puts: ReadonlySet<string>; readonly deletes: readonly Delete[] } {
  const puts = new Set<string>();
  const deletes = steps.filter((step): step is Delete => step.type === 'delete' && step.rangeEnd !== afterAllKeys);
  const add = (key: string) => {
    const isDeleted = deletes.some((range) => isInRange(range, key));
    if (isDeleted || puts.has(key)) throw new StoreError('duplicate-key');
    puts.add(key);
  };
  for (const step of steps) {
    if (step.type !== 'transaction') continue;
    const [success, failure] = [writesOf(step.success), writesOf(step.failure)];
    for (const key of new Set([...success.puts, ...failure.puts])) add(key); // only one of the two is taken
    deletes.push(...success.deletes, ...failure.deletes);
  }
  for (const step of steps) if (step.type === 'put') add(step.key);
  return { puts, deletes };
}

function bytesOf(step: Step): number {
  const field = (content: { readonly length: number } | undefined) =>
    content === undefined ? 0 : overheadBytes.field + content.length;
  if (step.type !== 'transaction') return field(step.key) + field(step.type === 'put' ? step.value : step.rangeEnd);
  let bytes = 0;
  for (const { key, rangeEnd, operand } of step.conditions)
    bytes += field(key) + field(rangeEnd) + field(typeof operand === 'object' ? operand : '');
  for (const inner of [...step.success, ...step.failure]) bytes += overheadBytes.field + bytesOf(inner);
  return bytes;
}
