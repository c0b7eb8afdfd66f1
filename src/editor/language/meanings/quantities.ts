import type { Translate } from '../../../base/index.ts';
import { isQuantity, parseQuantity, quantityMilliValue } from '../../../kubernetes/api/index.ts';
import { scalarAt } from '../links/follow-path.ts';
import { inlineCode, type Paragraphs, type Subject } from './subject.ts';

/** An amount of CPU in cores, and one of memory or storage in bytes. */
export function explainQuantity({ manifest: { facts }, path, translate }: Subject): Paragraphs {
  const value = scalarAt(facts.root, ...path);
  if (value === undefined || !isQuantity(value)) return [];
  const amount = Number(parseQuantity(value).nanos) / 1e9;
  if (amount <= 0 || amount > Number.MAX_SAFE_INTEGER) return [];
  // An autoscaler names the resource beside its target.
  const resource = path.at(-1) === 'averageValue' ? scalarAt(facts.root, ...path.slice(0, -2), 'name') : path.at(-1);
  if (/(^|\.)cpu$/.test(String(resource))) return [inCores(value, translate)];
  const isBytes = /(^|\.)(memory|(ephemeral-)?storage|sizeLimit|hugepages-\w+)$/.test(String(resource));
  return isBytes ? [inBytes(value, amount, translate)] : [];
}

function inCores(value: string, translate: Translate): string {
  const millis = quantityMilliValue(value);
  const code = inlineCode(value);
  if (millis === 500) return translate('{0} is half a CPU core.', code);
  if (millis === 1000) return translate('{0} is one CPU core.', code);
  return millis < 1000
    ? translate('{0} is {1}% of one CPU core.', code, millis / 10)
    : translate('{0} is {1} CPU cores.', code, withCommas(millis / 1000));
}

function inBytes(value: string, bytes: number, translate: Translate): string {
  const exact = translate('{0} is {1} bytes.', inlineCode(value), withCommas(bytes));
  if (value.endsWith('m')) return `${exact} ${translate('A small m means a thousandth. For mebibytes, write Mi.')}`;
  if (bytes < 1024) return exact;
  const [base, suffix] = value.endsWith('i') ? [1000, 'B'] : [1024, 'iB'];
  const power = [5, 4, 3, 2].find((each) => bytes >= base ** each) ?? 1;
  const other = `${Number((bytes / base ** power).toPrecision(3))} ${'KMGTP'[power - 1]}${suffix}`;
  return translate('{0} is {1} bytes, about {2}.', inlineCode(value), withCommas(bytes), other);
}

const withCommas = (amount: number): string => amount.toLocaleString('en-US', { maximumFractionDigits: 9 });
