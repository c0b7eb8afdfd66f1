import type { ObjectMeta } from '../../../kubernetes/api/index.ts';

/** The options of a strategic merge patch, and of one for the status. */
export const strategic = { type: 'application/strategic-merge-patch+json' } as const;
export const strategicStatus = { ...strategic, subresource: 'status' } as const;

/** The object with these annotations besides its own. */
export function annotated<T extends { readonly metadata: Partial<ObjectMeta> }>(
  object: T,
  added: Readonly<Record<string, string>>,
): T {
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...added } } };
}

/** Leaves out 0, '' and [], as Go's omitempty does. */
export function withoutEmpty<T extends Record<string, number | string | readonly unknown[]>>(fields: T): Partial<T> {
  const present = Object.entries(fields).filter(([, value]) => (typeof value === 'number' ? value : value.length) > 0);
  return Object.fromEntries(present) as Partial<T>;
}
