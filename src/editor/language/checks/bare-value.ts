import type { Scalar } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { lineStartOf } from '../documents/lines.ts';
import { errorAt, rangeOf } from '../documents/nodes.ts';
import { stringifyObject } from '../documents/stringify.ts';
import { nestValue } from '../fixes/nest-value.ts';
import type { Problem } from '../problem.ts';
import type { FieldType, SchemaField, SchemaSource } from '../schema/schema.ts';

/** In a type with more fields, it is chance if only one of them takes a value. */
const fewFieldsMax = 4;
/** Options of volumes, which nobody means by `emptyDir: cache` or `secret: 1`. */
const sideFields: ReadonlySet<string> = new Set(['medium', 'defaultMode']);

/** Finds a scalar in place of an object with one obvious field for it: `port: 8080` for `port: {number: 8080}`. */
export function checkBareValue(
  node: Scalar,
  type: FieldType,
  name: string,
  {
    document,
    schema,
    translate,
  }: { readonly document: ManifestDocument; readonly schema: SchemaSource; readonly translate: Translate },
): Problem | undefined {
  const wanted = type.kind === 'array' ? type.items : type;
  if (wanted.kind !== 'object' || typeof node.value === 'boolean') return undefined;
  const word = String(node.value);
  const fields = [...(schema.type(wanted.type)?.fields.values() ?? [])];
  const { start } = rangeOf(node);
  const before = document.text.slice(lineStartOf(document.text, start), start).trim();
  const mayBeKey = before === '' || (before === '-' && fields.some((field) => field.name.startsWith(word)));
  if (mayBeKey || !/^[\w./-]{1,253}$/.test(word)) return undefined;
  const value = /^\d{1,9}$/.test(word) ? Number(word) : word;
  const field = obviousField(fields, value);
  if (field === undefined) return undefined;
  const nested = type.kind === 'array' ? [{ [field.name]: value }] : { [field.name]: value };
  const line = stringifyObject(nested).trimEnd();
  const message = translate('{0} needs the name of a field here. Write “{1}” below {2}.', word, line, name);
  const fix = { title: translate('Change to {0}', line), edits: [nestValue(document, node, nested)] };
  return errorAt(node, 'wrong-type', message, fix);
}

function obviousField(fields: readonly SchemaField[], value: string | number): SchemaField | undefined {
  const fitting = fields.filter(({ name, type: { kind }, values }) =>
    typeof value === 'number'
      ? kind === 'integer' || kind === 'intOrString'
      : kind === 'string' && (values?.includes(value) ?? value.startsWith('/') === /path$/i.test(name)),
  );
  const isTelling = fields.length <= fewFieldsMax || String(value).startsWith('/');
  return [
    fitting.filter(({ values }) => values !== undefined),
    fitting.filter(({ required }) => required),
    fitting.filter(({ name }) => name === 'name'),
    isTelling ? fitting.filter(({ name }) => !sideFields.has(name)) : [],
  ].find(({ length }) => length === 1)?.[0];
}
