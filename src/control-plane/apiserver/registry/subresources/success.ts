import type { Status } from '../../../../kubernetes/api/index.ts';

/** The answer to a request if there is no object to return. */
export function successStatus(code: number): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code };
}
