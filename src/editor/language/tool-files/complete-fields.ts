import type { Translate } from '../../../base/index.ts';
import type { Form } from '../../../tools/docker/index.ts';
import type { Completion, Suggestion } from '../completion/suggestion.ts';
import { type Cursor, findCursor } from '../completion/cursor.ts';
import { booleansAt, type ValueShape, writeKey, writeValue } from '../completion/written-form.ts';
import { splitDocuments } from '../documents/split.ts';
import { shiftRange } from '../problem.ts';
import { describeKinds, isScalarKind } from './check-fields.ts';
import { type FieldTable, formBelow } from './forms.ts';

/** The fields or fixed values that the tool's table has for an offset of the file. */
export function completeFields(
  text: string,
  offset: number,
  dialect: FieldTable,
  translate: Translate,
): readonly Completion[] {
  const chunk = splitDocuments(text).find(({ start, end }) => start <= offset && offset <= end);
  const cursor = chunk && findCursor(chunk.text, offset - chunk.start);
  const form = cursor?.path.reduce<Form | undefined>((outer, step) => formBelow(outer, step, dialect), dialect.form);
  if (!chunk || !cursor || !form) return [];
  const suggestions =
    cursor.position === 'key' ? suggestFields(cursor, form, dialect, translate) : suggestValues(cursor, form);
  return suggestions.map((suggestion) => ({ ...suggestion, replace: shiftRange(cursor.replace, chunk.start) }));
}

function suggestValues(cursor: Cursor, { choices = [], kinds, meaning }: Form): readonly Suggestion[] {
  const values = meaning === 'boolean' || kinds.join() === 'boolean' ? booleansAt(cursor) : choices;
  return values.map((value, index) => ({ ...writeValue(value, 'value', '', cursor), sort: String(index) }));
}

function suggestFields(cursor: Cursor, form: Form, dialect: FieldTable, translate: Translate): readonly Suggestion[] {
  const dash = form.items !== undefined && cursor.dashWidth === 0 && !cursor.isInFlow ? '- ' : '';
  const { fields = {}, required = [], kinds } = (dash && form.items) || form;
  const dashWidth = cursor.dashWidth + dash.length;
  // An item of `ports` or `volumes` is usually a string, which Enter must not turn into a field.
  const beginsItem = dashWidth > 0 && cursor.siblings.size === 0 && !cursor.hasColon;
  if (beginsItem && kinds.includes('string')) return [];
  return Object.entries(fields)
    .filter(([name]) => !cursor.siblings.has(name))
    .map(([name, field]) => ({
      ...writeKey(name, shapeOf(field), cursor, dash),
      detail: describeKinds(field.kinds, translate),
      sort: `${required.includes(name) || dialect.commonFields.includes(name) ? 0 : 1}${name}`,
    }));
}

function shapeOf({ kinds }: Form): ValueShape {
  if (kinds.length === 0 || kinds.some(isScalarKind)) return 'scalar';
  return kinds.includes('mapping') ? 'map' : 'list';
}
