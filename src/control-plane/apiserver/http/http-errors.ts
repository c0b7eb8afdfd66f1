import { newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';
import { newBadRequest } from '../errors.ts';
import { acceptsNone, mediaTypeOf } from './content-negotiation.ts';

/** The 405 error. Kubernetes: NewGenericServerResponse. */
export function methodNotAllowed(): StatusError {
  return newStatusError(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource', {});
}

const streams = ['application/json;stream=watch', 'application/vnd.kubernetes.protobuf;stream=watch'];

/** The 406 error. If no media type matches at all, upstream's router answers, with another message. */
export function notAcceptable(
  accept: string | undefined,
  path: 'collection' | 'other' = 'other',
  known: readonly string[] = Object.values(mediaTypeOf),
): StatusError {
  if (!acceptsNone(accept, known))
    return newStatusError(406, 'NotAcceptable', `only the following media types are accepted: ${known.join(', ')}`);
  return newStatusError(
    406,
    'NotAcceptable',
    `406: Not Acceptable\n\nAvailable representations: ${[...known, ...(path === 'collection' ? streams : [])].join(', ')}`,
    {},
  );
}

/** The 406 error for a watch, because YAML can't be streamed. */
export function streamNotAcceptable(): StatusError {
  return newStatusError(406, 'NotAcceptable', `only the following media types are accepted: ${streams.join(', ')}`);
}

/** The 500 error for failures that the client has not caused. */
export function internalError(message: string): StatusError {
  return newStatusError(500, 'InternalError', message);
}

/** The 503 error if the cluster can't do what the client wants. */
export function serviceUnavailable(message: string): StatusError {
  return newStatusError(503, 'ServiceUnavailable', message);
}

/** The 400 error if a client wants to switch to a protocol that is neither WebSocket nor SPDY. */
export function unknownProtocol(protocol: string): StatusError {
  return newBadRequest(
    `unable to upgrade: missing upgrade headers in request: protocol ${JSON.stringify(protocol)} is not known`,
  );
}
