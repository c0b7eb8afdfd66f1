import { StatusError } from '../../../../kubernetes/api/index.ts';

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
