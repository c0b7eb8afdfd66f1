// Errors of the API server that a controller expects, and that another try would not mend.
import { hasReason, StatusError } from '../../../kubernetes/api/index.ts';

/** Awaits a creation. It is no error if the object exists already, or if its namespace is being deleted. */
export async function createUnlessThere(creation: Promise<unknown>): Promise<void> {
  try {
    await creation;
  } catch (error) {
    if (!hasReason(error, 'AlreadyExists') && !isNamespaceTerminating(error)) throw error;
  }
}

/** True if a write was refused because its namespace is being deleted. */
export function isNamespaceTerminating(error: unknown): boolean {
  return (
    error instanceof StatusError &&
    error.status.details?.causes?.some((cause) => cause.reason === 'NamespaceTerminating') === true
  );
}
