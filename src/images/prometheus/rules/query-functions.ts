import { type GoFunction, type GoMap, GoObject, type GoValue, goFunction } from '../../../formats/template/index.ts';
import type { ResultSeries } from '../promql/index.ts';
import type { Labels } from '../storage/index.ts';

/** A template can't be paused, so it sees only this many series of a result. */
const seriesMax = 100;

/** The template function `query`, and those that read its result. */
export function queryFunctions(resultOf: (query: string) => readonly ResultSeries[]): Record<string, GoFunction> {
  return {
    query: goFunction(['string'], (query) => resultOf(query).slice(0, seriesMax).map(toSample)),
    first: goFunction(['any'], (vector) => {
      const [first] = asVector(vector);
      if (first === undefined) throw new Error('first() called on vector with no elements');
      return first;
    }),
    value: goFunction(['any'], (sample) => asSample(sample).fields['Value']),
    label: goFunction(['string', 'any'], labelOf),
    sortByLabel: goFunction(['string', 'any'], (name, vector) =>
      [...asVector(vector)].sort((a, b) => (labelOf(name, a) < labelOf(name, b) ? -1 : 1)),
    ),
  };
}

function toSample({ id, values }: ResultSeries): GoObject {
  return new GoObject('*template.sample', 'struct', { Labels: textMap(id.labels), Value: values[0] });
}

function asVector(value: GoValue): readonly GoValue[] {
  if (!Array.isArray(value)) throw new Error('wrong type for value; expected template.queryResult');
  return value;
}

function asSample(value: GoValue): GoObject {
  if (!(value instanceof GoObject)) throw new Error('wrong type for value; expected *template.sample');
  return value;
}

function labelOf(name: string, sample: GoValue): string {
  return String((asSample(sample).fields['Labels'] as GoMap)[name]);
}

/** Like Go's map[string]string: a missing key gives an empty text. */
export function textMap(labels: Labels): GoMap {
  return new Proxy(Object.fromEntries(labels), {
    get: (_, key) => (typeof key === 'string' ? (labels.get(key) ?? '') : undefined),
    getOwnPropertyDescriptor: (_, key) => ({
      value: labels.get(String(key)) ?? '',
      configurable: true,
      enumerable: true,
      writable: true,
    }),
  });
}
