import { isRequestKind, type KubernetesObject, newInvalidError } from '../../../kubernetes/api/index.ts';
import { customScale } from '../apiextensions/scale.ts';
import { type Call, warn } from '../call.ts';
import { newMethodNotAllowed, newNotFound, newUnknownResource } from '../errors.ts';
import { admitted, validated } from './admit.ts';
import { checkNamespace, objectFromBody, withNamespace } from './body.ts';
import { scaleComputed, updateComputed } from './computed/update.ts';
import {
  type ComputedResource,
  type ComputedResources,
  deleteComputed,
  getComputed,
  listComputed,
} from './computed/computed.ts';
import { handleConverted } from './converted.ts';
import { createObject } from './create.ts';
import { deleteCollection, deleteObject } from './delete.ts';
import type { RegistryDeps } from './deps.ts';
import { isApply, noteCreate } from './field-management.ts';
import type { RequestHandler, SpecialHandlers, SubresourceHandler, SubresourceHandlers } from './handlers.ts';
import { listObjects } from './list.ts';
import { patchObject } from './patch.ts';
import { getObject } from './get-and-watch.ts';
import { replaceBuiltIn } from './replace-built-in.ts';
import { updateObject } from './update.ts';

const status: SubresourceHandler = { get: getObject, update: updateObject, patch: patchObject };

/** Runs an authorized request. Throws or rejects with a StatusError. */
export function handle(deps: RegistryDeps, special: SpecialHandlers, call: Call): Promise<object> | object {
  const remote = call.endpoint.conversion?.remote;
  return remote === undefined
    ? handleNow(deps, special, call)
    : handleConverted(call, remote, () => handleNow(deps, special, call));
}

function handleNow(deps: RegistryDeps, special: SpecialHandlers, call: Call): Promise<object> | object {
  const { verb, name, subresource } = call;
  const { definition } = call.endpoint;
  if (call.endpoint.cache.keys.unreadable.size > 0) reportUnreadable(call);
  if (definition.computed === true && subresource === 'scale')
    return scaleComputed(computedOf(special.computed, call), call, name);
  if (subresource !== undefined) return handleSubresource(deps, special.subresources, call, subresource);
  if (definition.computed === true) return handleComputed(deps, special.computed, call, name);
  const replacing = replaceBuiltIn(deps, call);
  if (replacing !== undefined) return replacing;
  switch (verb) {
    case 'get':
      return getObject(deps, call, name);
    case 'list':
      return listObjects(deps, call);
    case 'create':
      return isRequestKind(definition)
        ? handleRequest(deps, special.requests.get(`${definition.resource}.${definition.group}`), call)
        : createObject(deps, call);
    case 'update':
      return updateObject(deps, call, name);
    case 'patch':
      return patchObject(deps, call, name);
    case 'delete':
      return deleteObject(deps, call, name);
    case 'deletecollection':
      return deleteCollection(deps, call);
    default:
      throw newMethodNotAllowed(definition, verb);
  }
}

/** Refuses a request for an object whose value can't be read. A list leaves such objects out, with a warning. */
function reportUnreadable(call: Call): void {
  const { keys } = call.endpoint.cache;
  const { verb, name } = call;
  const own = name === '' ? undefined : keys.unreadable.get(keys.of(call.namespace, name));
  if (own !== undefined) throw own.refusal();
  if (verb !== 'list') return;
  for (const [key, { message }] of keys.unreadable)
    if (call.namespace === '' || keys.split(key)[0] === call.namespace) return warn(call, message);
}

/** The computed resource of a call. Throws NotFound if this server does not have it. */
export function computedOf(computed: ComputedResources, { endpoint: { definition } }: Call): ComputedResource {
  const resource = computed.get(`${definition.resource}.${definition.group}`);
  if (resource === undefined) throw newUnknownResource();
  return resource;
}

function handleComputed(
  deps: RegistryDeps,
  computed: ComputedResources,
  call: Call,
  name: string,
): Promise<object> | object {
  const { verb } = call;
  const resource = computedOf(computed, call);
  if (verb === 'get') return getComputed(resource, call, name);
  if (verb === 'list') return listComputed(resource, call);
  const create = resource.create?.bind(resource);
  if ((verb === 'create' || (verb === 'patch' && isApply(call))) && create !== undefined)
    return handleRequest(deps, (_deps, _call, body) => create(body, call.dryRun, call.user), call);
  if ((verb === 'update' || verb === 'patch') && resource.update !== undefined)
    return updateComputed(resource, call, name);
  if (verb === 'delete' && resource.delete !== undefined) return deleteComputed(resource, call, name);
  throw newMethodNotAllowed(call.definition, verb);
}

function handleRequest(deps: RegistryDeps, handler: RequestHandler | undefined, call: Call): Promise<object> | object {
  const { definition } = call.endpoint;
  if (handler === undefined) throw newUnknownResource();
  const body = noteCreate(
    deps,
    call,
    definition.strategy.defaults(withNamespace(call, objectFromBody(call, call.body))),
  );
  checkNamespace(call, body);
  const answer = (asked: KubernetesObject): Promise<object> | object => {
    const errors = definition.strategy.validateCreate(asked);
    // Upstream's message has no kind here, because the handlers of access reviews have lost it.
    if (errors.length > 0)
      throw newInvalidError(
        definition.group,
        definition.group === 'authorization.k8s.io' ? '' : definition.kind,
        asked.metadata.name ?? '',
        errors,
      );
    const waiting = validated(deps, call, 'CREATE', asked.metadata.name ?? '', asked, undefined);
    call.code = 201;
    return waiting === undefined ? handler(deps, call, asked) : waiting.then(() => handler(deps, call, asked));
  };
  const mutated = admitted(deps, call, 'CREATE', body.metadata.name ?? '', body, undefined);
  return mutated instanceof Promise ? mutated.then(answer) : answer(mutated);
}

function handleSubresource(
  deps: RegistryDeps,
  subresources: SubresourceHandlers,
  call: Call,
  subresource: string,
): Promise<object> | object {
  const { verb, name } = call;
  const { definition } = call.endpoint;
  const own = subresources.get(`${definition.resource}.${definition.group}/${subresource}`);
  const handler =
    own ??
    (subresource === 'status' && definition.strategy.prepareForStatusUpdate !== undefined
      ? status
      : subresource === 'scale' && definition.custom?.scale !== undefined
        ? customScale
        : undefined);
  if (handler === undefined)
    throw definition.custom === undefined ? newUnknownResource() : newNotFound(definition, name);
  const run = verb === 'get' || verb === 'create' || verb === 'update' || verb === 'patch' ? handler[verb] : undefined;
  if (run === undefined) throw newMethodNotAllowed(definition, verb);
  return run(deps, call, name);
}
