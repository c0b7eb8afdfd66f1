import { allOf, must, oneOf, optional, unlessEmpty, validateFields, validateNotBlank } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { validFieldPath } from './field-path.ts';
import type { JsonSchemaProps } from './types.ts';

const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const newLines = /[\n\r]+/;

/** Checks all fields of CEL rules except the expressions. Kubernetes: ValidateCustomResourceDefinitionOpenAPISchema. */
export function validateRuleTexts(schema: JsonSchemaProps, path: string, errors: FieldError[]): void {
  schema['x-kubernetes-validations']?.forEach((rule, index) => {
    const at = `${path}.x-kubernetes-validations[${index}]`;
    const { message = '', messageExpression = '' } = rule;
    const text = (rule.rule ?? '').trim();
    const trimmedMessage = message.trim();
    if (text === '') errors.push(required(`${at}.rule`, 'rule is not specified'));
    else if (message !== '' && trimmedMessage === '')
      errors.push(invalid(`${at}.message`, message, 'must be non-empty if specified'));
    else if (newLines.test(trimmedMessage))
      errors.push(invalid(`${at}.message`, message, 'must not contain line breaks'));
    else if (newLines.test(text) && trimmedMessage === '')
      errors.push(required(`${at}.message`, 'message must be specified if rule contains line breaks'));
    if (messageExpression !== '' && messageExpression.trim() === '')
      errors.push(required(`${at}.messageExpression`, 'messageExpression must be non-empty if specified'));
    validateFields(rule, at, errors, {
      reason: optional(oneOf(reasons)),
      fieldPath: unlessEmpty(
        allOf(
          validateNotBlank,
          must((fieldPath) => !newLines.test(fieldPath), 'must not contain line breaks'),
          must((fieldPath) => !('error' in validFieldPath(fieldPath, schema)), 'must be a valid path'),
        ),
      ),
    });
  });
}
