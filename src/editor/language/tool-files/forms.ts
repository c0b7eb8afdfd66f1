import type { GoType } from '../../../formats/index.ts';
import type { Form } from '../../../tools/docker/index.ts';

/** The fields of a tool's file. */
export interface FieldTable {
  readonly form: Form;
  /** These fields are suggested first. */
  readonly commonFields: readonly string[];
  readonly ignoresCase: boolean;
}

/** The form of any value of one kind. */
export const formOfKind = (kind: Form['kinds'][number]): Form => ({ kinds: [kind], expected: kind });

/** The form of what decodes into a Go type. */
export function formOfGoType(type: GoType): Form {
  if (type === 'any') return { kinds: ['string', 'number', 'boolean', 'array', 'mapping'], expected: type };
  if (typeof type === 'string')
    return formOfKind(({ string: 'string', bool: 'boolean', int64: 'integer' } as const)[type]);
  if ('items' in type) return { ...formOfKind('array'), items: formOfGoType(type.items) };
  if ('values' in type) return { ...formOfKind('mapping'), values: formOfGoType(type.values) };
  const fields = Object.entries(type.fields).map(([name, field]) => [name, formOfGoType(field)]);
  return { ...formOfKind('mapping'), fields: Object.fromEntries(fields) };
}

/** The form of a list's item or of a map's value. Undefined if the table does not have it. */
export function formBelow(
  form: Form | undefined,
  step: string | number,
  { ignoresCase }: FieldTable,
): Form | undefined {
  if (typeof step === 'number') return form?.items;
  if (form?.fields === undefined) return form?.values;
  if (Object.hasOwn(form.fields, step)) return form.fields[step];
  return Object.entries(form.fields).find(([name]) => ignoresCase && name.toLowerCase() === step.toLowerCase())?.[1];
}
