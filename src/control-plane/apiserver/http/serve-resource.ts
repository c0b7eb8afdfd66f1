import {
  apiVersionOf,
  type KubernetesObject,
  newStatusError,
  protobufSchemaOf,
  type ResourceDefinition,
  type StatusError,
} from '../../../kubernetes/api/index.ts';
import type { AuditRecord } from '../audit/index.ts';
import { isForMany } from '../call.ts';
import { newBadRequest, newUnknownResource } from '../errors.ts';
import { negotiate, type Negotiated, type Offer } from './content-negotiation.ts';
import { authorizeOrThrow, refusalOf } from './authorization.ts';
import { serveConnect } from './serve-connect.ts';
import type { HttpDeps } from './deps.ts';
import { methodNotAllowed, notAcceptable, streamNotAcceptable } from './http-errors.ts';
import type { HttpCall } from './http-call.ts';
import { type QueryParameters, textParameter } from './query.ts';
import { readContent, readOptions } from './read-content.ts';
import { respondNotFoundText, respondObject, wantsPretty } from './respond.ts';
import { respondWatchMessages } from './streams/watch-messages.ts';
import { type IncludeObject, isList, toPartialList, toPartialObject, toTable } from './table.ts';
import { respondWatch } from './serve-watch.ts';

/** If a watch has no timeout, it ends after 30 to 60 minutes. Kubernetes: --min-request-timeout. */
const watchSecondsMin = 1800;

/** Serves a request for a resource or one of its subresources. */
export async function serveResource(deps: HttpDeps, call: HttpCall): Promise<void> {
  const { apiServer } = deps;
  const { exchange, verb, subresource } = call;
  // Another server may just have got its CustomResourceDefinition.
  call.endpoint ??= await apiServer
    .catchUp?.()
    ?.then(() => apiServer.resources.find(call.group, call.version, call.resource));
  const { definition } = call;
  if (definition === undefined || !isWellPlaced(definition, call)) return refuseUnknown(deps, call);
  if (call.isConnection) return serveConnect(deps, call);
  if (call.rest !== '' && call.rest !== '/') throw newUnknownResource();
  if (subresource !== undefined) checkSubresource(definition, subresource, verb);
  else if (!definition.verbs.includes(verb) || !fitsName(call)) throw methodNotAllowed();
  if (verb === '' || exchange.method === 'HEAD') throw methodNotAllowed();

  const negotiated = negotiate(exchange.headers.accept, offerOf(definition, subresource ?? ''));
  if (negotiated === undefined)
    throw notAcceptable(exchange.headers.accept, verb === 'list' || verb === 'watch' ? 'collection' : 'other');
  const includeObject = includeObjectOf(call.parameters, negotiated);
  if (verb === 'watch') {
    if (negotiated.encoding === 'yaml') throw streamNotAcceptable();
    readWatchOptions(deps, call);
    const form = { negotiated, definition, includeObject };
    exchange.answer.onEvents = deps.metrics.watchEvents(definition);
    if (exchange.upgrade?.protocol === 'websocket') return respondWatchMessages(deps, call, exchange.upgrade, form);
    return respondWatch(deps, call, form);
  }

  let duplicates: readonly string[] = [];
  if (verb === 'get' || verb === 'list') readOptions(call, verb === 'get' ? 'GetOptions' : 'ListOptions');
  else {
    // A large body takes long to parse, so nobody without the right gets that far. Another server may just have given it.
    if (refusalOf(deps, call) !== undefined) {
      await apiServer.catchUp?.();
      call.refusal = refusalOf(deps, call);
    }
    if (call.refusal === undefined) duplicates = await readContent(call, definition);
  }
  const { audit } = exchange.answer;
  if (audit !== undefined && call.refusal === undefined) noteRequest(audit, call, definition);
  const { code, object, warnings } = await apiServer.serve(call);
  const told = [...(definition.deprecation === undefined ? [] : [definition.deprecation]), ...duplicates, ...warnings];
  const answer = convert(deps, object, definition, negotiated, includeObject);
  audit?.noteResponseObject(answer);
  respondObject(exchange, code, answer, negotiated, told, negotiated.pretty || wantsPretty(exchange));
}

/** Notes the request's body in the audit record. */
function noteRequest(
  audit: AuditRecord,
  { exchange, verb, body, subresource }: HttpCall,
  { strategy, kind, group, version }: ResourceDefinition,
): void {
  if (verb === 'patch') return audit.notePatch(body);
  if (verb === 'delete' || verb === 'deletecollection') {
    // Options in the query don't count as a body.
    if (exchange.headers['content-type'] === undefined && exchange.headers['content-length'] === undefined) return;
    return audit.noteRequestObject(body, () => ({
      ...(body as object),
      kind: 'DeleteOptions',
      apiVersion: 'meta.k8s.io/__internal',
    }));
  }
  audit.noteRequestObject(body, () => {
    if (subresource !== undefined) return body;
    try {
      return strategy.defaults({
        kind,
        apiVersion: apiVersionOf({ group, version }),
        ...(body as object),
      } as unknown as KubernetesObject);
    } catch {
      return body; // the registry will refuse this body
    }
  });
}

/** Only resources that can be listed have tables, and their status and scale. Kubernetes: rest.TableConvertor. */
function offerOf(definition: ResourceDefinition, subresource: string): Offer {
  if (!hasProtobuf(definition)) return 'custom-resource';
  const hasTable =
    definition.verbs.includes('list') && (subresource === '' || subresource === 'status' || subresource === 'scale');
  return hasTable ? 'resource' : 'resource-without-table';
}

/** Custom resources have no protobuf form. */
function hasProtobuf({ group, version, kind }: ResourceDefinition): boolean {
  return protobufSchemaOf(apiVersionOf({ group, version }), kind) !== undefined;
}

/** Checks that the path of a namespaced resource has a namespace. Only requests for all namespaces have none. */
function isWellPlaced(definition: ResourceDefinition, { verb, namespace, resource, name }: HttpCall): boolean {
  if (!definition.namespaced) return namespace === '' || resource === 'namespaces';
  return namespace !== '' || (name === '' && (verb === 'create' || isForMany(verb)));
}

/** Upstream checks permission first, so that users without it can't find out what exists. */
function refuseUnknown(deps: HttpDeps, call: HttpCall): void {
  authorizeOrThrow(deps, call);
  // If the group has no built-in resources, upstream's handler for custom resources answers last, with plain text.
  if (deps.apiServer.resources.all().every(({ group, custom }) => group !== call.group || custom !== undefined))
    return respondNotFoundText(call.exchange);
  throw newUnknownResource();
}

/** A create has no name in its path, but an update and a patch need one. */
function fitsName({ verb, name }: HttpCall): boolean {
  if (verb === 'create') return name === '';
  return name !== '' || (verb !== 'update' && verb !== 'patch');
}

function checkSubresource(definition: ResourceDefinition, name: string, verb: string): void {
  const subresource = definition.subresources.find((item) => item.name === name);
  // For custom resources, the message contains the object's name. The registry makes it.
  if (subresource === undefined && definition.custom !== undefined) return;
  if (subresource === undefined) throw newUnknownResource();
  if (!subresource.verbs.includes(verb)) throw methodNotAllowed();
}

function readWatchOptions(deps: HttpDeps, call: HttpCall): void {
  readOptions(call, 'ListOptions');
  const { name, query } = call;
  // /watch/…/NAME watches only this name.
  const byName = name === '' ? {} : { fieldSelector: `metadata.name=${name}` };
  const timeoutSeconds = query.timeoutSeconds ?? Math.floor(watchSecondsMin * (1 + deps.world.random.next()));
  call.query = { ...query, ...byName, timeoutSeconds };
}

function includeObjectOf(parameters: QueryParameters, negotiated: Negotiated): IncludeObject {
  if (negotiated.as !== 'Table') return 'Metadata';
  const text = textParameter(parameters, 'includeObject');
  switch (text) {
    case undefined:
    case '':
    case 'Metadata':
      return 'Metadata';
    case 'None':
    case 'Object':
      return text;
    default:
      throw newBadRequest(
        `Unable to convert to Table as requested: includeObject: Invalid value: ${JSON.stringify(text)}: must be 'Metadata', 'Object', 'None', or empty`,
      );
  }
}

/** Converts the answer to the requested format. A Status is not converted. */
function convert(
  deps: HttpDeps,
  object: object,
  definition: ResourceDefinition,
  negotiated: Negotiated,
  includeObject: IncludeObject,
): object {
  if (negotiated.as === 'object' || ('kind' in object && object.kind === 'Status')) return object;
  if (negotiated.as === 'Table') {
    return toTable(object, definition, {
      version: negotiated.asVersion,
      includeObject,
      nowMs: deps.clusterClock.nowMs(),
    });
  }
  if (isList(object)) {
    if (negotiated.as !== 'PartialObjectMetadataList') throw notOfForm(negotiated.as, definition, 'a list', 'List');
    return toPartialList(object, negotiated.asVersion);
  }
  if (negotiated.as !== 'PartialObjectMetadata') throw notOfForm(negotiated.as, definition, 'not a list', '');
  return toPartialObject(object as Parameters<typeof toPartialObject>[0], negotiated.asVersion);
}

/** The 406 error, with the kind's Go type, as upstream. Kubernetes: handlers/response.go, newNotAcceptableError. */
function notOfForm(as: string, { group, kind }: ResourceDefinition, what: string, suffix: string): StatusError {
  return newStatusError(
    406,
    'NotAcceptable',
    `you requested ${as}, but the requested object is ${what} (*${group === '' ? 'core' : group.split('.')[0]}.${kind}${suffix})`,
  );
}
