import { type FieldError, required } from '../../field-error.ts';
import type { JsonSchemaProps } from '../types.ts';
import { itemsOf, propertyOf } from './schema-parts.ts';

/**
 * Checks that each field inside allOf, anyOf, oneOf or not is also specified outside of them. rulesPath is the path of
 * `rules`, path that of `specified`. Kubernetes: apiserver/schema, validateStructuralCompleteness.
 */
export function checkCompleteness(
  rules: JsonSchemaProps,
  specified: JsonSchemaProps,
  path: string,
  rulesPath: string,
  errors: FieldError[],
): void {
  if (rules.not !== undefined) checkNested(rules.not, specified, path, `${rulesPath}.not`, errors);
  for (const field of ['allOf', 'anyOf', 'oneOf'] as const)
    rules[field]?.forEach((each, index) =>
      checkNested(each, specified, path, `${rulesPath}.${field}[${index}]`, errors),
    );
}

function checkNested(
  rules: JsonSchemaProps,
  specified: JsonSchemaProps | undefined,
  path: string,
  rulesPath: string,
  errors: FieldError[],
): void {
  if (specified === undefined) {
    errors.push(required(path, `because it is defined in ${rulesPath}`));
    return;
  }
  checkCompleteness(rules, specified, path, rulesPath, errors);
  const items = itemsOf(rules);
  if (items !== undefined) checkNested(items, itemsOf(specified), `${path}.items`, `${rulesPath}.items`, errors);
  for (const [key, property] of Object.entries(rules.properties ?? {})) {
    const step = `.properties[${key}]`;
    checkNested(property, propertyOf(specified, key), path + step, rulesPath + step, errors);
  }
}
