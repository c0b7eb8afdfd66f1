import type { Answer, Condition, Read } from '../commands.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import type { KeyValue } from '../store.ts';

/** Answers a read as if `current` were the newest revision. Throws StoreError compacted or future-revision. */
export function read(mvcc: Mvcc, request: Read, current: number): Answer<Read> {
  const { key, rangeEnd, sort, bounds, countOnly } = request;
  const limit = Math.max(0, request.limit ?? 0);
  const isPlain = bounds === undefined && (sort === undefined || (sort.by === 'key' && !sort.isDescending));
  const found = mvcc.range(
    {
      key,
      ...(rangeEnd === undefined ? {} : { rangeEnd }),
      revision: Math.max(0, request.revision ?? 0),
      limit: countOnly ? 1 : isPlain ? limit : 0,
    },
    current,
  );
  if (countOnly) return { type: 'read', ...found, items: [], more: false };
  if (isPlain) return { type: 'read', ...found };
  const items = found.items.filter(
    ({ modRevision, createRevision }) =>
      isWithin(modRevision, bounds?.modRevisionMin, bounds?.modRevisionMax) &&
      isWithin(createRevision, bounds?.createRevisionMin, bounds?.createRevisionMax),
  );
  if (sort !== undefined) {
    const { by, isDescending } = sort;
    items.sort((a, b) => (isDescending ? -1 : 1) * order(fieldOf(a, by), fieldOf(b, by)));
  }
  const more = limit > 0 && items.length > limit;
  // The count is that of the whole range, also if the bounds leave keys out.
  return { type: 'read', ...found, items: more ? items.slice(0, limit) : items, more };
}

/** True if a condition holds in the newest state. A missing key has no value, and all its numbers are 0. */
export function holds(mvcc: Mvcc, condition: Condition): boolean {
  const { target, relation, operand } = condition;
  const fits = (field: Field) => {
    const sign = order(field, operand);
    return relation === '!=' ? sign !== 0 : sign === signs[relation];
  };
  const { items } = mvcc.range(condition, mvcc.revision);
  return items.length === 0 ? target !== 'value' && fits(0) : items.every((item) => fits(fieldOf(item, target)));
}

type Field = string | number | bigint | Uint8Array;

const signs = { '<': -1, '=': 0, '>': 1 };

function fieldOf(item: KeyValue, name: keyof KeyValue): Field {
  return name === 'value' ? item.value.bytes() : (item[name] ?? 0);
}

function order(a: Field, b: Field): number {
  if (typeof a !== 'object' || typeof b !== 'object') return a < b ? -1 : a > b ? 1 : 0;
  let index = 0;
  while (index < a.length && a[index] === b[index]) index++;
  return Math.sign((a[index] ?? -1) - (b[index] ?? -1));
}

/** A bound of 0 is no bound. */
function isWithin(revision: number, min = 0, max = 0): boolean {
  return revision >= min && (max === 0 || revision <= max);
}
