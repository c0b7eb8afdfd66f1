import { Code, ConnectError } from '@connectrpc/connect';
import { messageOf } from '../../../../base/index.ts';
import { StoreError } from '../../store.ts';

/** etcd: api/v3rpc/rpctypes/error.go. */
const codes: Readonly<Record<StoreError['code'], Code>> = {
  compacted: Code.OutOfRange,
  'future-revision': Code.OutOfRange,
  'no-space': Code.ResourceExhausted,
  'too-many-requests': Code.ResourceExhausted,
  'too-large': Code.InvalidArgument,
  'empty-key': Code.InvalidArgument,
  'key-not-found': Code.InvalidArgument,
  'too-many-operations': Code.InvalidArgument,
  'duplicate-key': Code.InvalidArgument,
  'lease-not-found': Code.NotFound,
  'lease-exists': Code.FailedPrecondition,
  'ttl-too-large': Code.OutOfRange,
  'no-leader': Code.Unavailable,
  'timed-out': Code.Unavailable,
  'leader-changed': Code.Unavailable,
  unavailable: Code.Unavailable,
  closed: Code.Unavailable,
  refused: Code.FailedPrecondition,
  corrupt: Code.DataLoss,
};

/** What a client is told of an error. */
export function toGrpcError(error: unknown): ConnectError {
  if (error instanceof ConnectError) return error;
  if (!(error instanceof StoreError)) return new ConnectError(messageOf(error), Code.Unknown);
  // Clients know etcd's errors by their exact text.
  const { message } = error.code === 'no-space' ? new StoreError(error.code) : error;
  return new ConnectError(message, codes[error.code]);
}
