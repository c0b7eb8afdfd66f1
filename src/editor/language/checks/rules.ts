import type { Translate } from '../../../base/index.ts';
import { fieldErrorBody } from '../../../kubernetes/api/index.ts';
import { type ManifestDocument, toObject } from '../documents/document.ts';
import { locateField } from '../documents/locate-field.ts';
import { inPlainWords } from './plain-words.ts';
import type { Problem } from '../problem.ts';
import { fixRule } from '../fixes/rule-fixes.ts';
import type { SchemaSource } from '../schema/schema.ts';

/** Larger documents are only checked by the API server: reading them as JSON takes too long for every key. */
const charactersMax = 64 * 1024;

/** Checks a manifest with the rules for its kind. The schema must have no complaints about it. */
export function findRuleProblems(
  document: ManifestDocument,
  schema: SchemaSource,
  translate: Translate,
): readonly Problem[] {
  const { fieldErrors } = schema;
  if (fieldErrors === undefined || document.text.length > charactersMax) return [];
  return manifestsIn(document).flatMap(({ body, path }) =>
    fieldErrors(body).map((error): Problem => {
      const field = path + error.field;
      return {
        range: locateField(document, field),
        severity: 'error',
        code: 'rule',
        message: inPlainWords(fieldErrorBody(error), error.field, translate),
        missingField: error.type === 'Required' ? field.slice(field.lastIndexOf('.') + 1) : undefined,
        fix: fixRule(document, field, error, translate),
      };
    }),
  );
}

function manifestsIn(document: ManifestDocument): readonly { readonly body: unknown; readonly path: string }[] {
  const body = toObject(document);
  if (body === undefined) return [];
  if (document.header.kind !== 'List') return [{ body, path: '' }];
  return Array.isArray(body['items'])
    ? body['items'].map((item: unknown, index) => ({ body: item ?? {}, path: `items[${index}].` }))
    : [];
}
