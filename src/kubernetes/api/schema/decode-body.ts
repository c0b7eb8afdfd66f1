import { type KubernetesObject, newStatusError, type StatusError } from '../meta.ts';
import { DecodeError, decodeStrict } from './decode.ts';
import type { ObjectSchema } from './schema.ts';

/** How to treat fields that are not in the schema. */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict';

/**
 * Decodes the body of a request. Throws upstream's 400 BadRequest for wrong types. Unknown fields also throw with
 * Strict, and become warnings with Warn. Kubernetes: apiserver/pkg/endpoints/handlers, transformDecodeError.
 */
export function decodeBody(
  body: unknown,
  schema: ObjectSchema,
  fieldValidation: FieldValidation,
): { readonly object: KubernetesObject; readonly warnings: readonly string[] } {
  const kind = schema.kind?.kind ?? schema.shortName;
  const refuse = (why: string) => undecodableError(kind, schema.kind?.version ?? '', why);
  try {
    const { value, unknownFields } = decodeStrict(body, schema);
    const warnings = unknownFields.map((field) => `unknown field ${JSON.stringify(field)}`);
    if (fieldValidation === 'Strict' && warnings.length > 0)
      throw refuse(`strict decoding error: ${warnings.join(', ')}`);
    return { object: value as KubernetesObject, warnings: fieldValidation === 'Warn' ? warnings : [] };
  } catch (error) {
    throw error instanceof DecodeError ? refuse(error.message) : error;
  }
}

/** The error 400 for a body that does not fit the type of its kind. `givenKind` is what the body says it is. */
export function undecodableError(kind: string, version: string, why: string, givenKind = kind): StatusError {
  const text = `${givenKind} in version ${JSON.stringify(version)} cannot be handled as a ${kind}: ${why}`;
  return newStatusError(400, 'BadRequest', text);
}
