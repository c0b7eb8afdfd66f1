import type { KubernetesObject } from '../../api/index.ts';
import type { UserInfo } from '../attributes.ts';
import { type Call, newCall } from '../call.ts';
import { newUnknownResource } from '../errors.ts';
import type { Endpoints } from '../resource-table.ts';
import type { ConnectionRequest } from '../server.ts';
import { RequestNote } from '../tracing/index.ts';
import { admitted, validated } from './admit.ts';
import type { RegistryDeps } from './deps.ts';

/** Runs admission for a connection. Undefined if no plugin has to wait. Kubernetes: handlers.ConnectResource. */
export function admitConnection(
  deps: RegistryDeps,
  endpoints: Endpoints,
  user: UserInfo,
  target: Omit<ConnectionRequest, 'options'>,
  options: object,
): Promise<void> | undefined {
  const { group, version, resource, name } = target;
  const endpoint = endpoints.find(group, version, resource);
  if (endpoint === undefined) throw newUnknownResource();
  const asked = newCall(user, { verb: 'create', ...target }, true);
  const note = new RequestNote(asked, deps.clock.elapsedMs(), true);
  const call: Call = { ...asked, verb: 'create', endpoint, definition: endpoint.definition, note };
  const object = admitted(deps, call, 'CONNECT', name, options as KubernetesObject, undefined);
  if (object instanceof Promise)
    return object.then((mutated) => validated(deps, call, 'CONNECT', name, mutated, undefined));
  return validated(deps, call, 'CONNECT', name, object, undefined);
}
