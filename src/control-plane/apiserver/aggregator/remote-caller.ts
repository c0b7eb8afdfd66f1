import { decodeText } from '../../../base/index.ts';
import { apiPathOf, type APIResource, type APIService, isJsonObject } from '../../../kubernetes/api/index.ts';
import type { UserInfo } from '../attributes.ts';
import {
  authoritiesIn,
  type ClusterAddress,
  type Outbound,
  type OutboundRequest,
  type OutboundResult,
} from '../outbound-types.ts';
import { parseObject } from '../parse-object.ts';
import { resolveService } from '../service-resolver.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { systemMasters } from '../well-known-users.ts';
import type { RemoteDiscovery } from './remote-api-services.ts';

/** Kubernetes: remote_available_controller, discoveryClient. */
const discoveryTimeoutMs = 5000;
const answerBytesMax = 4 * 1024 * 1024;
/** For one group version, at most this many resources are read. The rest is ignored. */
const resourcesMax = 10_000;

/** How to call an aggregated server. */
export interface RemoteTarget {
  /** For example https://name.namespace.svc:443, without a path. */
  readonly origin: string;
  /** The Service's cluster IP and port. */
  readonly address: string;
  readonly connection: Pick<OutboundRequest, 'caBundle' | 'skipsVerification' | 'asFrontProxy'> & {
    readonly at: ClusterAddress;
  };
}

/** The server of an APIService, or a message if its Service can't be resolved. */
export function targetOf({ spec }: APIService, services: ResourceCache): RemoteTarget | { readonly message: string } {
  const { namespace = '', name = '', port = 443 } = spec.service ?? {};
  const resolved = resolveService(services, namespace, name, port);
  if (!resolved.done) return { message: resolved.message };
  const { at } = resolved;
  const caBundle = authoritiesIn(spec.caBundle);
  return {
    origin: `https://${name}.${namespace}.svc:${port}`,
    address: `${at.ip}:${at.port}`,
    connection: {
      at,
      asFrontProxy: true,
      ...(caBundle === undefined ? {} : { caBundle }),
      ...(spec.insecureSkipTLSVerify === true && { skipsVerification: true }),
    },
  };
}

/** Sends a GET to an aggregated server in the name of a user, with the user's first group. */
export function getFrom(
  outbound: Outbound,
  target: RemoteTarget,
  path: string,
  { name, groups: [group = ''] }: UserInfo,
): Promise<OutboundResult> {
  return outbound.send({
    ...target.connection,
    method: 'GET',
    url: `${target.origin}${path}`,
    timeoutMs: discoveryTimeoutMs,
    answerBytesMax,
    headers: { accept: 'application/json', 'x-remote-user': name, 'x-remote-group': group, host: target.address },
  });
}

/** Asks an aggregated server which resources it serves, as the user system:kube-aggregator. Never rejects. */
export async function discover(
  outbound: Outbound,
  services: ResourceCache,
  apiService: APIService,
): Promise<RemoteDiscovery | { readonly message: string }> {
  const target = targetOf(apiService, services);
  if ('message' in target) return target;
  const get = (path: string) =>
    getFrom(outbound, target, path, { name: 'system:kube-aggregator', groups: [systemMasters] });
  const { group = '', version = '' } = apiService.spec;
  const path = apiPathOf({ group, version });
  const shown = `https://${target.address}${path}`;
  const failure = (why: string) => ({ message: `failing or missing response from ${shown}: ${why}` });
  const answer = await get(path);
  if (!answer.done) return failure(`Get ${JSON.stringify(shown)}: ${answer.message}`);
  if (answer.code < 200 || answer.code >= 300) return failure(`bad status from ${shown}: ${answer.code}`);
  return { resources: readResources(answer.body), openApiV3Hash: readHash(await get('/openapi/v3'), path.slice(1)) };
}

/** The usable entries of an APIResourceList. Returns an empty list if the answer is something else. */
function readResources(body: Uint8Array): readonly APIResource[] {
  const resources = parseObject(decodeText(body))?.['resources'];
  if (!Array.isArray(resources)) return [];
  return resources.slice(0, resourcesMax).flatMap((item: unknown) => {
    if (!isJsonObject(item)) return [];
    const { name, singularName, namespaced, group, version, kind, verbs, shortNames, categories } = item;
    if (typeof name !== 'string' || name === '' || typeof kind !== 'string') return [];
    return {
      name,
      kind,
      singularName: typeof singularName === 'string' ? singularName : '',
      namespaced: namespaced === true,
      verbs: texts(verbs),
      ...(typeof group === 'string' ? { group } : {}),
      ...(typeof version === 'string' ? { version } : {}),
      ...(texts(shortNames).length === 0 ? {} : { shortNames: texts(shortNames) }),
      ...(texts(categories).length === 0 ? {} : { categories: texts(categories) }),
    };
  });
}

function texts(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((item): item is string => typeof item === 'string') : [];
}

function readHash(index: OutboundResult, path: string): string | undefined {
  if (!index.done || index.code !== 200) return undefined;
  const paths = parseObject(decodeText(index.body))?.['paths'];
  const entry = isJsonObject(paths) ? paths[path] : undefined;
  const url = isJsonObject(entry) ? entry['serverRelativeURL'] : undefined;
  return typeof url === 'string' ? (/[?&]hash=([^&]+)/.exec(url)?.[1] ?? '') : undefined;
}
