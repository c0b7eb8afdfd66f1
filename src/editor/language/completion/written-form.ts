/** Writes keys and values in the style at the cursor: block or flow, plain or quoted. */
import { flowOf } from '../documents/stringify.ts';
import type { Cursor } from './cursor.ts';
import type { Suggestion } from './suggestion.ts';

type Written = Pick<Suggestion, 'label' | 'kind' | 'insert'>;

/** What a key holds. */
export type ValueShape = 'scalar' | 'map' | 'list';

/** A key and the start of its value. It brings no fields of its own, which the learner would type a second time. */
export function writeKey(name: string, shape: ValueShape, cursor: Cursor, dash: string = ''): Written {
  const label = dash + writeScalar(name, cursor);
  const below = `:\n${' '.repeat(cursor.dashWidth + dash.length + 2)}`;
  const starts = cursor.isInFlow ? { map: ': {$0}', list: ': [$0]' } : { map: below, list: `${below}- ` };
  const start = shape === 'scalar' ? ': ' : starts[shape];
  return { label, kind: 'field', insert: escapeSnippet(label) + (cursor.hasColon ? '' : start) };
}

/**
 * A value. In quotes or brackets it is always a `name`, because the list may still be open at the Enter that ends the
 * line. The detail of a `name` says to press Tab.
 */
export function writeValue(
  value: unknown,
  kind: 'value' | 'name' | 'kind',
  detail: string,
  cursor: Cursor,
): Written & Pick<Suggestion, 'detail'> {
  const label = writeScalar(value, cursor);
  const insert = escapeSnippet(label);
  if (kind !== 'name' && !cursor.isInFlow && cursor.quote === '') return { label, kind, detail, insert };
  return { label, kind: 'name', detail: detail === '' ? 'Tab' : `Tab · ${detail}`, insert };
}

/** The values of a boolean. In quotes, they would be strings. */
export const booleansAt = ({ quote }: Cursor): readonly boolean[] => (quote === '' ? [true, false] : []);

const writeScalar = (value: unknown, { quote }: Cursor): string =>
  quote !== '' && typeof value === 'string' && !/["'\\\n]/.test(value) ? quote + value + quote : flowOf(value);

const escapeSnippet = (text: string): string => text.replace(/[$}\\]/g, '\\$&');
