import { type Entry, isBelow } from '../documents/entries.ts';
import type { FieldType, SchemaSource } from '../schema/schema.ts';

/** A map or list, as its indentation shows it. Entries are given by their indices. */
export interface Collection {
  readonly type: FieldType;
  readonly column: number;
  readonly isList: boolean;
  readonly parent: Collection | undefined;
  readonly keys: Map<string, number>;
  readonly start: number;
  /** The first entry after it. */
  end: number;
}

export interface Fit {
  readonly collections: readonly Collection[];
  /** The entries for which YAML or the schema has no room where they are. What is below one is not judged. */
  readonly misfits: readonly number[];
  /** How many entries have no known type: the misfits, and all that they hide. */
  readonly unknownCount: number;
}

const anything: FieldType = { kind: 'any' };

/** Compares entries with a type. It is much quicker than parsing, and needs no valid YAML, but ignores values. */
export function fitEntries(entries: readonly Entry[], rootType: FieldType, schema: SchemaSource): Fit {
  const collections: Collection[] = [];
  const misfits: number[] = [];
  let open: Collection | undefined;
  let unknownCount = 0;
  let typeAbove = rootType;
  for (const [index, entry] of entries.entries()) {
    const { column, key } = entry;
    const isList = key === undefined;
    const above = entries[index - 1];
    const isFirst = above === undefined || (above.value === '' && isBelow(entry, above));
    for (; open && (open.column > column || (open.column === column && open.isList && !isList)); open = open.parent)
      open.end = index;
    const isAligned = isFirst || open?.column === column;
    if (open === undefined || isFirst || !isAligned) {
      const type = isFirst ? typeAbove : anything;
      open = { type, column, isList, parent: open, keys: new Map(), start: index, end: entries.length };
      collections.push(open);
    }
    // Labels and the like take any key, but one without a value starts a block.
    const lacksValue = open.type.kind === 'map' && open.type.values.kind === 'string' && entry.value === '';
    const type = lacksValue ? undefined : typeBelow(open.type, key, schema);
    if (!isAligned || type === undefined || (!isList && open.keys.has(key))) misfits.push(index);
    if (!isList) open.keys.set(key, index);
    typeAbove = type ?? anything;
    if (typeAbove === anything) unknownCount++;
    if (isEmpty(entry, entries[index + 1]))
      collections.push({
        type: typeAbove,
        column: column + 2,
        isList: typeAbove.kind === 'array',
        parent: open,
        keys: new Map(),
        start: index + 1,
        end: index + 1,
      });
  }
  return { collections, misfits, unknownCount };
}

/** True if an entry has no value and nothing below it. It counts as an empty collection. */
export const isEmpty = (entry: Entry, next: Entry | undefined): boolean =>
  entry.value === '' && (next === undefined || !isBelow(next, entry));

/** The type of a key's value, or without a key that of an item. Undefined if the type has no such entry. */
function typeBelow(type: FieldType, key: string | undefined, schema: SchemaSource): FieldType | undefined {
  if (type.kind === 'any' || key === '<<') return anything;
  if (key === undefined) return type.kind === 'array' ? type.items : undefined;
  if (type.kind !== 'object') return type.kind === 'map' ? type.values : undefined;
  // A pod may have resources of its own, but a block that has lost its place is nearly always a container's.
  if (key === 'resources' && type.type.endsWith('.PodSpec')) return undefined;
  const fields = schema.type(type.type)?.fields;
  return fields === undefined || fields.size === 0 ? anything : fields.get(key)?.type;
}
