import { type GoFunction, goFunction } from '../../template/index.ts';
import type { ChartHost } from '../chart/host.ts';
import { toFloat, toText, toTexts, toWhole, kindOf } from './convert.ts';
import { type Spend, spendOnAll } from './meter.ts';
import { yamlText } from './write.ts';

/** Sprig's functions, and those of Helm that don't depend on the chart. */
export function libraryFunctions(_host: ChartHost, spend: Spend): Record<string, GoFunction> {
  const indent = (width: bigint, text: string) => `\n${text}`.replaceAll('\n', `\n${' '.repeat(Number(width))}`);
  return {
    default: goFunction(['any', '...any'], (fallback, value) => value || fallback),
    trunc: goFunction(['int', 'string'], (length, text) => text.slice(0, Number(length))),
    trimSuffix: goFunction(['string', 'string'], (end, text) =>
      text.endsWith(end) ? text.slice(0, -end.length) : text,
    ),
    contains: goFunction(['string', 'string'], (part, text) => text.includes(part)),
    replace: goFunction(['string', 'string', 'string'], (old, fresh, text) => text.split(old).join(fresh)),
    quote: goFunction(['...any'], (...values) =>
      toTexts(values)
        .map((text) => JSON.stringify(text))
        .join(' '),
    ),
    nindent: goFunction(['int', 'string'], indent),
    indent: goFunction(['int', 'string'], (width, text) => indent(width, text).slice(1)),
    toString: goFunction(['any'], toText),
    int64: goFunction(['any'], toWhole),
    float64: goFunction(['any'], toFloat),
    kindOf: goFunction(['any'], kindOf),
    toYaml: goFunction(['any'], (value) => {
      spendOnAll(value, spend);
      return yamlText(value);
    }),
  };
}
