import type { ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { Verb } from '../../../../kubernetes/client/index.ts';
import { mediaType } from '../content-negotiation.ts';
import type { HttpCall } from '../http-call.ts';
import { textParameter } from '../query.ts';

/** The labels of a request, for its counters. */
export interface RequestLabels {
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  /** cluster, namespace or resource. '' if the path is not a resource. */
  readonly scope: string;
  /** apiserver. '' if the path is not a resource. */
  readonly component: string;
  /** All for a dry run. */
  readonly dryRun: string;
  /** True if the API is deprecated. Clients then get a warning. */
  readonly deprecated?: boolean;
}

/** For paths that are not resources, or whose resource is not served. */
export const otherLabels: RequestLabels = {
  verb: 'GET',
  group: '',
  version: '',
  resource: '',
  subresource: '',
  scope: '',
  component: '',
  dryRun: '',
};

const metricVerbs: Readonly<Record<Verb, string>> = {
  get: 'GET',
  list: 'LIST',
  watch: 'WATCH',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETECOLLECTION',
};

/** The labels of all kinds of requests so far. Each exists only once. */
const known = new WeakMap<ResourceDefinition, Map<string, RequestLabels>>();

/** Only served resources have counters, so that clients can't increase their number. Kubernetes: CleanVerb. */
export function labelsOf(call: HttpCall): RequestLabels {
  const { definition, path, exchange } = call;
  if (path !== undefined)
    return (
      (exchange.method === 'GET' || exchange.method === 'HEAD' ? countedPaths.get(path) : undefined) ?? otherLabels
    );
  if (definition === undefined || call.verb === '') return otherLabels;
  const verb = call.verb as Verb;
  const isApply = verb === 'patch' && mediaType(exchange.headers['content-type']).startsWith('application/apply-patch');
  const dryRun = textParameter(call.parameters, 'dryRun') ? 'All' : '';
  // Unknown subresources count for the resource itself.
  const isKnown =
    call.subresource !== undefined && definition.subresources.some(({ name }) => name === call.subresource);
  const subresource = isKnown ? (call.subresource ?? '') : '';
  const scope =
    call.name !== '' ? 'resource' : call.namespace !== '' && definition.namespaced ? 'namespace' : 'cluster';
  const isPlain = subresource === '' && dryRun === '' && !isApply;
  const key = isPlain ? (keys[verb][scope] ?? '') : `${verb} ${isApply} ${subresource} ${scope} ${dryRun}`;
  let ofResource = known.get(definition);
  if (ofResource === undefined) known.set(definition, (ofResource = new Map()));
  let labels = ofResource.get(key);
  if (labels === undefined) {
    const { group, version, resource } = definition;
    const method = call.isConnection ? 'CONNECT' : isApply ? 'APPLY' : metricVerbs[verb];
    const deprecated = definition.deprecation !== undefined;
    labels = { verb: method, group, version, resource, subresource, scope, component: 'apiserver', dryRun, deprecated };
    ofResource.set(key, labels);
  }
  return labels;
}

const scopes = ['cluster', 'namespace', 'resource'] as const;
const keys = Object.fromEntries(
  Object.keys(metricVerbs).map((verb) => [
    verb,
    Object.fromEntries(scopes.map((scope) => [scope, `${verb} ${scope}`])),
  ]),
) as Readonly<Record<Verb, Readonly<Record<string, string>>>>;

const countedPaths: ReadonlyMap<string, RequestLabels> = new Map(
  ['/healthz', '/livez', '/readyz', '/version', '/metrics'].map((path) => [
    path,
    { ...otherLabels, subresource: path },
  ]),
);
