import { type GoMap, goFunction, typeOf, withType } from '../../../formats/template/index.ts';
import type { Values } from '../chart/chart.ts';
import { isTable, valueAt } from '../chart/tables.ts';

/**
 * A view of a table with the type of `.Values`, which has methods. The table itself stays a plain map: a subchart's
 * `.Values` is also a part of its parent's.
 */
export function valuesObject(values: Values): Values {
  const find = (what: 'table' | 'value') =>
    goFunction(['string'], (path) => {
      const value = valueAt(values, path);
      if (value !== undefined && isTable(value) === (what === 'table')) return value;
      throw new Error(`"${path.split('.').at(-1)}" is not a ${what}`);
    });
  const methods = { AsMap: goFunction([], () => values), Table: find('table'), PathValue: find('value') };
  return withType(new Proxy(values, {}), { name: 'common.Values', methods });
}

/** The table behind a view. Any other map is returned as it is. */
export function plainTable(map: GoMap): GoMap {
  return (typeOf(map)?.methods?.AsMap?.call([]) as GoMap | undefined) ?? map;
}
