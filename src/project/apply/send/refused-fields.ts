import { messageOf } from '../../../base/index.ts';
import { hasReason, StatusError } from '../../../kubernetes/api/index.ts';
import { ClashingItems, listItems } from './clashing-items.ts';

/** What the server has found wrong with one field. */
interface FieldProblem {
  readonly field: string;
  readonly message: string;
  /** The list items that cause the error, and that only the live object has. */
  readonly foreignItems?: string;
}

/** An error as problems of a manifest. There is at least one. */
export function problemsIn(error: unknown): readonly FieldProblem[] {
  if (error instanceof ClashingItems)
    return [{ field: error.items[0]?.field ?? '', message: error.message, foreignItems: listItems(error.items) }];
  const fields = fieldsOf(error);
  return fields.length > 0 ? fields : [{ field: '', message: messageOf(error) }];
}

/** What a dry run has found wrong with a manifest. An error that says nothing about the manifest gives an empty list. */
export function refusalsOf(error: StatusError): readonly FieldProblem[] {
  if (error.message.includes('does not support dry run')) return []; // a webhook with side effects is not called
  const { code } = error;
  return code >= 500 || code === 401 || code === 429 ? [] : problemsIn(error);
}

/** Strict decoding and validation name fields. Admission does not. */
export const isMistakeInField = (error: unknown): boolean =>
  hasReason(error, 'BadRequest', 'Invalid') && refusalsOf(error).some(({ field }) => field !== '');

/** The fields that caused an error, as paths, each with its text. Empty if the error names no fields. */
export function fieldsOf(error: unknown): readonly { readonly field: string; readonly message: string }[] {
  if (!(error instanceof StatusError)) return [];
  const causes = error.status.details?.causes ?? [];
  const named = causes.flatMap((cause) =>
    cause.field === undefined || cause.field === ''
      ? []
      : [{ field: cause.field, message: cause.message ?? error.message }],
  );
  if (named.length > 0) return named;
  const { message } = error;
  // Kubernetes: strict decoding names unknown and duplicate fields only in its text
  const strict = [...message.matchAll(/(unknown|duplicate) field "([^"]+)"/g)].map((match) => ({
    field: match[2] ?? '',
    message: match[0],
  }));
  if (strict.length > 0) return strict;
  const decoded = /Go struct field \w+\.([\w.]+) of type/.exec(message)?.[1];
  if (decoded !== undefined) return [{ field: decoded, message }];
  if (error.reason === 'NotFound' && error.status.details?.kind === 'namespaces')
    return [{ field: 'metadata.namespace', message }];
  return [];
}
