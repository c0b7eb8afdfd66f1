import { hasReason, type StatusReason } from '../api/index.ts';

/** Awaits a request. Returns undefined if it fails for one of these reasons. */
export async function ignoring<T>(reasons: readonly StatusReason[], request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (hasReason(error, ...reasons)) return undefined;
    throw error;
  }
}

/** Awaits a request. Returns undefined if the object does not exist. */
export function unlessGone<T>(request: Promise<T>): Promise<T | undefined> {
  return ignoring(['NotFound'], request);
}
