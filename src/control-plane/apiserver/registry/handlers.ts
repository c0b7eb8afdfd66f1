import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Call } from '../call.ts';
import type { ComputedResources } from './computed/computed.ts';
import type { RegistryDeps } from './deps.ts';

/** The handlers of a subresource, one for each verb. */
export interface SubresourceHandler {
  readonly get?: (deps: RegistryDeps, call: Call, name: string) => Promise<object> | object;
  readonly create?: (deps: RegistryDeps, call: Call, name: string) => Promise<object> | object;
  readonly update?: (deps: RegistryDeps, call: Call, name: string) => Promise<object> | object;
  readonly patch?: (deps: RegistryDeps, call: Call, name: string) => Promise<object> | object;
}

/** By resource.group/subresource, for example pods./binding. */
export type SubresourceHandlers = ReadonlyMap<string, SubresourceHandler>;

/** Answers a question to the server, such as an access review. The object is never stored. body is validated. */
export type RequestHandler = (deps: RegistryDeps, call: Call, body: KubernetesObject) => Promise<object> | object;

/** By resource.group, for example bindings. */
export type RequestHandlers = ReadonlyMap<string, RequestHandler>;

/** Handlers for everything that the generic registry can't do. */
export interface SpecialHandlers {
  readonly subresources: SubresourceHandlers;
  readonly requests: RequestHandlers;
  readonly computed: ComputedResources;
}
