import { splitApiVersion, type ResourceDefinition } from '../../../api/index.ts';
import type { Transport } from '../../../client/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from '../../attributes.ts';
import type { ResourceTable } from '../../served-resources.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { Equivalents } from '../webhook/hook-source.ts';
import type { ConvertTo } from '../webhook/versions.ts';

/** Where the two policy plugins read, and which services they call. */
export interface PolicySources {
  readonly namespaces: ResourceCache;
  readonly equivalents: Equivalents;
  readonly convert: ConvertTo;
  /** All served resources, to find the kinds of parameters. */
  readonly resources: Pick<ResourceTable, 'all'>;
  cacheOf(group: string, resource: string): ResourceCache;
  authorize(user: UserInfo, attributes: AuthorizationAttributes): AuthorizationDecision;
  transport(): Transport;
}

/** The resource for a kind, or undefined if it is not served. */
export function resourceOfKind(
  sources: Pick<PolicySources, 'resources'>,
  apiVersion: string,
  kind: string,
): ResourceDefinition | undefined {
  const { group, version } = splitApiVersion(apiVersion);
  return sources.resources
    .all()
    .find((definition) => definition.kind === kind && definition.group === group && definition.version === version);
}
