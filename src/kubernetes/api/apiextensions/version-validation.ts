import { allOf, type Check, fields, must, needed, unlessEmpty, validateFields } from '../field-checks.ts';
import { duplicate, type FieldError, invalid, required, tooMany } from '../field-error.ts';
import type { SelectableField } from '../types.ts';
import { validFieldPath } from './field-path.ts';
import type { CustomResourceColumnDefinition, CustomResourceSubresources, JsonSchemaProps } from './types.ts';
import { selectableFieldsMax } from './validation-options.ts';

const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

/** Kubernetes: apiextensions validation, validateDeprecationWarning. */
export function validateDeprecationWarning(deprecated: boolean, warning: string | undefined): readonly string[] {
  if (warning === undefined) return [];
  if (!deprecated) return ['can only be set for deprecated versions'];
  const texts: string[] = [];
  if (warning.length > 256) texts.push('must be <= 256 characters long');
  if (warning === '') texts.push('must not be an empty string');
  const unprintable = warning.search(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u);
  if (unprintable >= 0)
    texts.push(`must only contain printable UTF-8 characters; non-printable character found at index ${unprintable}`);
  return texts;
}

/** Kubernetes: apiextensions validation, ValidateCustomResourceColumnDefinition. */
export function validateColumn(column: CustomResourceColumnDefinition, path: string, errors: FieldError[]): void {
  const among = (values: readonly string[]) =>
    must((value: string) => values.includes(value), `must be one of ${values.join(',')}`);
  validateFields(column, path, errors, {
    name: needed(),
    type: needed(among(columnTypes), `must be one of ${columnTypes.join(',')}`),
    format: unlessEmpty(among(columnFormats)),
  });
  needed(validateSimplePath)(column.jsonPath, `${path}.JSONPath`, errors);
}

/** Kubernetes: apiextensions validation, validateSimpleJSONPath. */
const validateSimplePath = must((text: string) => text.startsWith('.'), 'must be a simple json path starting with .');

function pathUnder(prefixes: readonly string[], where: string): Check<string> {
  const isBelow = (text: string) => !text.startsWith('.') || prefixes.some((prefix) => text.startsWith(prefix));
  return allOf(validateSimplePath, must(isBelow, `should be a json path under ${where}`));
}

/** Kubernetes: apiextensions validation, ValidateCustomResourceDefinitionSubresources. */
export const validateSubresources = fields<CustomResourceSubresources>({
  scale: fields({
    specReplicasPath: needed(pathUnder(['.spec.'], '.spec')),
    statusReplicasPath: needed(pathUnder(['.status.'], '.status')),
    labelSelectorPath: unlessEmpty(pathUnder(['.spec.', '.status.'], 'either .spec or .status')),
  }),
});

/** Kubernetes: apiextensions validation, ValidateCustomResourceSelectableFields. */
export function selectableFieldsCheck(
  schema: JsonSchemaProps,
  mayBeTooMany: boolean,
): Check<readonly SelectableField[] | undefined> {
  return (list, path, errors) => {
    const seen = new Set<string>();
    list?.forEach(({ jsonPath }, index) => {
      const at = `${path}[${index}].jsonPath`;
      if (jsonPath === '') {
        errors.push(required(at));
        return;
      }
      const found = validFieldPath(jsonPath, schema, false);
      if ('error' in found) {
        errors.push(invalid(at, jsonPath, `is an invalid path: ${found.error}`));
        return;
      }
      if (found.steps[0] === 'metadata') errors.push(invalid(at, jsonPath, 'must not point to fields in metadata'));
      const typeText =
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.';
      if (!['string', 'boolean', 'integer'].includes(found.schema.type ?? ''))
        errors.push(invalid(at, jsonPath, typeText));
      const text = found.steps.join('.');
      if (seen.has(text)) errors.push(duplicate(at, jsonPath));
      seen.add(text);
    });
    if (seen.size > selectableFieldsMax && !mayBeTooMany) errors.push(tooMany(path, seen.size, selectableFieldsMax));
  };
}
