import { decodeText } from '../../../base/index.ts';
import { type APIResource, apiPathOf, newStatusError } from '../../../kubernetes/api/index.ts';
import type { ApiRequest } from '../../../kubernetes/client/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { Outbound } from '../outbound-types.ts';
import { getFrom, type RemoteTarget } from './remote-caller.ts';

/** An aggregated server in this process, which can only be read. It needs no APIService, but one can replace it. */
export interface BuiltInServer {
  readonly resources: readonly APIResource[];
  /** Answers a request that is authorized already. Rejects with a StatusError. */
  read(request: ApiRequest): Promise<object>;
}

/** Reads from another server for a component in this process, as the autoscaler does. Rejects with a StatusError. */
export async function readRemote(
  outbound: Outbound,
  target: RemoteTarget | undefined,
  user: UserInfo,
  request: ApiRequest,
): Promise<object> {
  const { namespace, resource, name, subresource, query = {} } = request;
  const parts = [...(namespace === undefined ? [] : ['namespaces', namespace]), resource, name, subresource];
  const path = parts.flatMap((part) => (part === undefined ? [] : encodeURIComponent(part))).join('/');
  const parameters = Object.entries(query).map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  const answer =
    target && (await getFrom(outbound, target, `${apiPathOf(request)}/${path}?${parameters.join('&')}`, user));
  if (answer?.done === true && answer.code === 404)
    throw newStatusError(404, 'NotFound', 'the server could not find the requested resource');
  try {
    if (answer?.done === true && answer.code === 200) return Object(JSON.parse(decodeText(answer.body))) as object;
  } catch {
    // the answer is not JSON
  }
  throw newStatusError(503, 'ServiceUnavailable', 'the server is currently unable to handle the request');
}
