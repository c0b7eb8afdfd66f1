import type { Namespace } from '../../../kubernetes/api/index.ts';

/** True if new objects can be made in the namespace. */
export function isNamespaceActive({ metadata, status }: Namespace): boolean {
  return metadata.deletionTimestamp === undefined && status?.phase !== 'Terminating';
}
