import type { Translate } from '../../../../base/index.ts';
import type { StatusError } from '../../../../kubernetes/api/index.ts';

/** Says in the user's language which fields of an apply belong to other managers, and what forcing it does. */
export function conflictDetail({ status }: StatusError, t: Translate): string {
  const fields = (status.details?.causes ?? []).map(({ field = '', message = '' }) =>
    t('{0}: last set by {1}', field.replace(/^\./, ''), /"([^"]*)"/.exec(message)?.[1] ?? message),
  );
  return [...fields, t('Force overwrites these fields with the values in this file.')].join('\n');
}
