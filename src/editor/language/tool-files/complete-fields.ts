import type { Translate } from '../../../base/index.ts';
import type { Form } from '../../../tools/docker/index.ts';
import type { Completion, Suggestion } from '../completion/suggestion.ts';
import { type Cursor, findCursor } from '../completion/cursor.ts';
import { splitDocuments } from '../documents/split.ts';
import { shiftRange } from '../problem.ts';
import { describeKinds, isScalarKind } from './check-fields.ts';
import { type Dialect, formBelow } from './dialects.ts';

/** The fields or fixed values that the tool's table has for an offset of the file. */
export function completeFields(
  text: string,
  offset: number,
  dialect: Dialect,
  translate: Translate,
): readonly Completion[] {
  const chunk = splitDocuments(text).find(({ start, end }) => start <= offset && offset <= end);
  const cursor = chunk && findCursor(chunk.text, offset - chunk.start);
  const form = cursor?.path.reduce<Form | undefined>((outer, step) => formBelow(outer, step, dialect), dialect.form);
  if (!chunk || !cursor || !form) return [];
  const suggestions = cursor.position === 'key' ? suggestFields(cursor, form, dialect, translate) : suggestValues(form);
  return suggestions.map((suggestion) => ({ ...suggestion, replace: shiftRange(cursor.replace, chunk.start) }));
}

function suggestValues({ choices = [], kinds, meaning }: Form): readonly Suggestion[] {
  const values = meaning === 'boolean' || kinds.join() === 'boolean' ? ['true', 'false'] : choices;
  return values.map((label, index) => ({ label, kind: 'value', detail: '', insert: label, sort: String(index) }));
}

function suggestFields(cursor: Cursor, form: Form, dialect: Dialect, translate: Translate): readonly Suggestion[] {
  const dash = form.items !== undefined && cursor.dashWidth === 0 ? '- ' : '';
  const { fields = {}, required = [], kinds } = (dash && form.items) || form;
  const dashWidth = cursor.dashWidth + dash.length;
  // An item of `ports` or `volumes` is usually a string, which Enter must not turn into a field.
  const beginsItem = dashWidth > 0 && cursor.siblings.size === 0 && !cursor.hasColon;
  if (beginsItem && kinds.includes('string')) return [];
  return Object.entries(fields)
    .filter(([name]) => !cursor.siblings.has(name))
    .map(([name, field]) => ({
      label: dash + name,
      kind: 'field',
      detail: describeKinds(field.kinds, translate),
      insert: dash + name + (cursor.hasColon ? '' : startOfValue(field, dashWidth)),
      sort: `${required.includes(name) || dialect.commonFields.includes(name) ? 0 : 1}${name}`,
    }));
}

function startOfValue({ kinds }: Form, dashWidth: number): string {
  if (kinds.some(isScalarKind)) return ': ';
  return `:\n${' '.repeat(dashWidth + 2)}${kinds.includes('mapping') ? '' : '- '}`;
}
