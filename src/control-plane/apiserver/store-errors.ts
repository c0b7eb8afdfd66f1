import { newStatusError, StatusError } from '../../kubernetes/api/index.ts';
import { DiskFailedError, StoreError } from '../etcd/index.ts';
import { newTooLarge } from './registry/object-size.ts';

/** The members of etcd can't agree now. Clients get it as an ordinary 500. */
class NoQuorumError extends StatusError {}

/** The client's error message if the store fails. Kubernetes: storeerr.InterpretUpdateError and etcd's own texts. */
export function storeFailure(error: unknown): unknown {
  if (!(error instanceof StoreError)) return error;
  if (error.code === 'too-large') return newTooLarge();
  if (error.code === 'no-leader' || error.code === 'timed-out' || error.code === 'leader-changed')
    return new NoQuorumError({ status: 'Failure', message: error.message, code: 500 });
  if (error.code === 'compacted')
    return newStatusError(410, 'Expired', 'etcdserver: mvcc: required revision has been compacted');
  if (error.code === 'future-revision')
    return newStatusError(504, 'Timeout', 'etcdserver: mvcc: required revision is a future revision');
  if (error instanceof DiskFailedError) {
    const text = `etcdserver: ${error.message}: nothing can be written until the cause is gone and the cluster is started again; all that was acknowledged is safe and can be read`;
    return newStatusError(503, 'ServiceUnavailable', text, { causes: [{ message: error.message }] });
  }
  // A member of several has stopped. It does not serve reads either, but the others go on.
  if (error.code === 'unavailable') return newStatusError(503, 'ServiceUnavailable', error.message);
  return newStatusError(500, '', error.message);
}

/** True if the store has no leader, is late or can't be reached. A full or broken store does not get well by waiting. */
export function isWorthWaiting(error: unknown): boolean {
  const failure = storeFailure(error);
  return failure instanceof NoQuorumError || (failure instanceof StatusError && [429, 504].includes(failure.code));
}

/** Kubernetes: storage.NewTooLargeResourceVersionError. */
export function newTooLargeRevision(wanted: number, current: number): StatusError {
  return newStatusError(504, 'Timeout', `Timeout: Too large resource version: ${wanted}, current: ${current}`, {
    causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
    retryAfterSeconds: 1,
  });
}
