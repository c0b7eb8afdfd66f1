import { isMap, isScalar, isSeq, type Node, type Scalar } from 'yaml';
import { closest, type Translate } from '../../../base/index.ts';
import { errorAt, rangeOf } from '../documents/nodes.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { nestValue } from '../fixes/nest-value.ts';
import { changeTo, type Fix, type Problem, quote } from '../problem.ts';
import { type FieldType, formatType, type SchemaField } from '../schema/schema.ts';
import { mistyped } from '../fixes/mistyped.ts';

/** Kubernetes: apimachinery/pkg/api/resource, the form of a quantity. */
const quantityPattern = /^[+-]?(\d+(\.\d*)?|\.\d+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?\d+))?$/;

/** Checks a value that has no fields or items to check: its type, and what the field allows. name: the field's. */
export function checkValue(
  node: Node,
  type: FieldType,
  field: SchemaField | undefined,
  name: string,
  document: ManifestDocument,
  translate: Translate,
): Problem | undefined {
  if (type.kind === 'any') return undefined;
  if (!isScalar(node) || !hasType(node.value, type)) {
    const message = translate(
      '{0} must be {1}, not {2}',
      name,
      typeWords(type, translate),
      valueWords(node, translate),
    );
    if (isScalar(node)) return errorAt(node, 'wrong-type', message, fixType(node, type, document, translate));
    return { ...errorAt(node, 'wrong-type', message), hidesFields: true };
  }
  const { value } = node;
  if (typeof value !== 'string' || type.kind === 'intOrString') return undefined;
  if (type.kind === 'quantity') {
    if (quantityPattern.test(value)) return undefined;
    const message = translate('{0} is not a quantity such as 100m, 0.5, 64Mi or 1Gi', quote(value));
    return errorAt(node, 'bad-value', message, changeTo(rangeOf(node), quantityLike(value), translate));
  }
  if (field?.values === undefined || field.type.kind === 'map' || field.values.includes(value)) return undefined;
  const message = translate(
    '{0} cannot be {1}; it is one of {2}',
    name,
    quote(value),
    field.values.map(quote).join(', '),
  );
  return mistyped(node, 'bad-value', message, closest(value, field.values), translate);
}

function hasType(value: unknown, { kind }: FieldType): boolean {
  if (typeof value === 'string') return ['string', 'bytes', 'time', 'intOrString', 'quantity'].includes(kind);
  if (typeof value !== 'number') return typeof value === 'boolean' && kind === 'boolean';
  return (
    kind === 'number' ||
    kind === 'quantity' ||
    (Number.isInteger(value) && (kind === 'integer' || kind === 'intOrString'))
  );
}

/** Adds or removes quotes, or makes a list, if that gives the value the right type. */
function fixType(
  node: Scalar,
  fieldType: FieldType,
  document: ManifestDocument,
  translate: Translate,
): Fix | undefined {
  const { kind } = fieldType;
  const { value, type, source } = node;
  const fix = (title: string, newText: string) => ({ title, edits: [{ range: rangeOf(node), newText }] });
  // One word can only be one item. Several words could be one item or many.
  if (
    kind === 'array' &&
    type === 'PLAIN' &&
    fieldType.items.kind === 'string' &&
    /^[A-Za-z/][\w./-]*$/.test(source ?? '')
  )
    return { title: translate('Make it a list'), edits: [nestValue(document, node, [source])] };
  if (kind === 'string' && type === 'PLAIN' && (typeof value === 'number' || typeof value === 'boolean'))
    return fix(translate('Put it in quotes'), JSON.stringify(source ?? String(value)));
  if ((type !== 'QUOTE_DOUBLE' && type !== 'QUOTE_SINGLE') || typeof value !== 'string') return undefined;
  const fits = (kind === 'integer' && /^-?\d+$/.test(value)) || (kind === 'boolean' && /^(true|false)$/.test(value));
  return fits ? fix(translate('Remove the quotes'), value) : undefined;
}

/** What `64MB`, `1gb` or `512 mi` probably mean. */
function quantityLike(value: string): string | undefined {
  const [, amount = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]+)$/i.exec(value) ?? [];
  const [first = ''] = unit;
  if (!/^[kmgtpe]i?b?$/i.test(unit)) return undefined;
  const letter = first.toUpperCase();
  if (/i/i.test(unit.slice(1))) return `${amount}${letter}i`;
  return `${amount}${letter === 'K' ? 'k' : letter}`;
}

/** What a field wants, in words: `a list of Container`. */
function typeWords(type: FieldType, translate: Translate): string {
  switch (type.kind) {
    case 'array':
      return translate('a list of {0}', formatType(type.items));
    case 'map':
      return translate('a map of {0}', formatType(type.values));
    case 'object':
      return translate('an object ({0})', formatType(type));
    case 'string':
      return translate('a string');
    case 'integer':
      return translate('a whole number');
    case 'number':
      return translate('a number');
    case 'boolean':
      return translate('true or false');
    default:
      return formatType(type);
  }
}

/** What a field has, in words: `the number 3`. */
function valueWords(node: Node, translate: Translate): string {
  if (isSeq(node)) return translate('a list');
  if (isMap(node)) return translate('a map');
  const value = isScalar(node) ? node.value : undefined;
  const source = String((isScalar(node) && node.source) || value);
  if (typeof value === 'boolean') return translate('true or false ({0})', source);
  if (typeof value === 'number') return translate('the number {0}', source);
  return translate('the string {0}', quote(String(value)));
}
