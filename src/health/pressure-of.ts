import type { Node, NodeCondition } from '../api/index.ts';

/** The condition which says that a node is short of memory, disk space or process numbers, if there is one. */
export function pressureOf({ status }: Node): NodeCondition | undefined {
  return status?.conditions?.find(({ type, status: value }) => value === 'True' && type.endsWith('Pressure'));
}
