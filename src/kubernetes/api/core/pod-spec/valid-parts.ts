import type { FieldError } from '../../field-error.ts';

/**
 * Valid parts of pod specs. They are frozen, so they stay valid. The pods of a template share their env, ports, probes,
 * …, and each of these is checked only once. Use this only for parts whose rules depend on nothing outside them.
 */
const validParts = new WeakSet<object>();

/** Checks a part if it exists and is not known to be valid. Most parts are absent, so their path is made only here. */
export function validatePart<T extends object>(
  part: T | null | undefined,
  parentPath: string,
  field: string,
  errors: FieldError[],
  check: (part: T, path: string, errors: FieldError[]) => void,
): void {
  if (part === undefined || part === null || validParts.has(part)) return;
  const countBefore = errors.length;
  check(part, `${parentPath}.${field}`, errors);
  if (errors.length === countBefore && Object.isFrozen(part)) validParts.add(part);
}
