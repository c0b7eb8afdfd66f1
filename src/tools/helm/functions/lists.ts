import { compareText } from '../../../base/index.ts';
import { goFunction, type GoValue, isTrue, typeName, typeOf, withType } from '../../../formats/template/index.ts';
import { toText, toTexts, toWhole } from './convert.ts';
import { type Functions, kindOf, nilList, textList } from './go-types.ts';
import { identityOf } from './logic.ts';
import type { Spend } from '../chart/work-limit.ts';

/** The functions of lists. None of them changes a list. */
export function listFunctions(spend: Spend): Functions {
  /** The items of a list. refusal: sprig's words for another value, with % for its kind. */
  const itemsOf = (value: GoValue, refusal: string): readonly GoValue[] => {
    if (value === null) throw new Error('runtime error: invalid memory address or nil pointer dereference');
    if (!Array.isArray(value)) throw new Error(refusal.replace('%', kindOf(value)));
    spend(value.length / 2);
    return value;
  };
  const find = (name: string, pick: (items: readonly GoValue[]) => GoValue) =>
    goFunction(['any'], (list) => pick(itemsOf(list, `Cannot find ${name} on type %`)) ?? null);
  const identity = (value: GoValue) => identityOf(value, spend);
  return {
    list: goFunction(['...any'], (...items) => items),
    append: goFunction(['any', 'any'], (list, item) => [...itemsOf(list, 'Cannot push on type %'), item]),
    prepend: goFunction(['any', 'any'], (list, item) => [item, ...itemsOf(list, 'Cannot prepend on type %')]),
    concat: goFunction(['...any'], (...lists) => {
      const items = lists.map((list) => itemsOf(list, 'Cannot concat type % as list'));
      spend(items.reduce((sum, { length }) => sum + length, 0));
      return items.some(isTrue) ? ([] as GoValue[]).concat(...items) : nilList();
    }),
    first: find('first', (items) => items[0]),
    last: find('last', (items) => items.at(-1)),
    rest: find('rest', (items) => (items.length === 0 ? nilList() : items.slice(1))),
    initial: find('initial', (items) => (items.length === 0 ? nilList() : items.slice(0, -1))),
    reverse: find('reverse', (items) => items.toReversed()),
    uniq: find('uniq', (items) => [...new Map(items.map((item) => [identity(item), item])).values()]),
    compact: goFunction(['any'], (list) => itemsOf(list, 'Cannot compact on type %').filter(isTrue)),
    without: goFunction(['any', '...any'], (list, ...unwanted) => {
      const identities = new Set(unwanted.map(identity));
      return itemsOf(list, 'Cannot find without on type %').filter((item) => !identities.has(identity(item)));
    }),
    has: goFunction(['any', 'any'], (wanted, list) => {
      const items = itemsOf(list ?? [], 'Cannot find has on type %');
      return typeof wanted === 'string' ? items.includes(wanted) : items.map(identity).includes(identity(wanted));
    }),
    slice: goFunction(['any', '...any'], (list, ...places) => {
      const items = itemsOf(list, 'list should be type of slice or array but %');
      if (items.length === 0) return null;
      const [start = 0, end = items.length] = places.map((place) => Number(toWhole(place)));
      if (start < 0 || end < start || end > items.length)
        throw new Error('reflect.Value.Slice: slice index out of bounds');
      return withType(items.slice(start, end), typeOf(list) ?? { name: typeName(list) });
    }),
    chunk: goFunction(['int', 'any'], (whole, list) => {
      const [items, size] = [itemsOf(list, 'Cannot chunk type %'), Number(whole)];
      if (size < 1) throw new Error('runtime error: makeslice: len out of range');
      spend(items.length * 8);
      const chunks = Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
        items.slice(at * size, (at + 1) * size),
      );
      return withType(chunks, { name: '[][]interface {}' });
    }),
    sortAlpha: goFunction(['any'], (list) =>
      textList(Array.isArray(list) ? toTexts(list, spend).sort(compareText) : [toText(list)]),
    ),
  };
}
