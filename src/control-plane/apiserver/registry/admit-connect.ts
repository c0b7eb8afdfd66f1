import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Call, IncomingCall } from '../call.ts';
import { newUnknownResource } from '../errors.ts';
import type { Endpoints } from '../resource-endpoints.ts';
import { RequestNote } from '../tracing/index.ts';
import { admitted, validated } from './admit.ts';
import type { RegistryDeps } from './deps.ts';

/** Runs admission for a connection. Undefined if no plugin has to wait. Kubernetes: handlers.ConnectResource. */
export function admitConnect(
  deps: RegistryDeps,
  endpoints: Endpoints,
  incoming: IncomingCall,
  options: object,
): Promise<void> | undefined {
  incoming.endpoint = endpoints.of(incoming);
  if (incoming.endpoint === undefined) throw newUnknownResource();
  incoming.note = new RequestNote(incoming, deps.clock.elapsedMs(), true);
  const call = incoming as Call;
  const validate = (object: KubernetesObject) => validated(deps, call, 'CONNECT', call.name, object, undefined);
  const object = admitted(deps, call, 'CONNECT', call.name, options as KubernetesObject, undefined);
  return object instanceof Promise ? object.then(validate) : validate(object);
}
