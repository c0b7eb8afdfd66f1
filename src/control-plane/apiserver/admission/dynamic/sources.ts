import type { KubernetesObject, ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { Transport } from '../../../../kubernetes/client/index.ts';
import type { Random } from '../../../../platform/index.ts';
import type { Authorize } from '../../attributes.ts';
import type { ResourceTable } from '../../served-resources.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { WebhookClient } from '../../webhook-client.ts';

/** All versions and groups that show the same stored objects as definition, including itself. */
export type Equivalents = (definition: ResourceDefinition) => readonly ResourceDefinition[];

/** Where the plugins for policies and webhooks read, and which services they call. */
export interface DynamicSources {
  readonly random: Random;
  readonly namespaces: ResourceCache;
  /** The current objects of a built-in resource. Throws if the resource is not served. */
  cacheOf(group: string, resource: string): ResourceCache;
  readonly authorize: Authorize;
  readonly webhooks: WebhookClient;
  readonly equivalents: Equivalents;
  /** Converts an object to another served version. Returns a promise if a conversion webhook must be called. */
  convert(
    object: KubernetesObject,
    from: ResourceDefinition,
    to: ResourceDefinition,
  ): KubernetesObject | Promise<KubernetesObject>;
  /** All served resources. Policies need them to find the kinds of their parameters. */
  readonly resources: Pick<ResourceTable, 'all'>;
  /** The server's own connection to itself. Plugins must not use it before the first request. */
  transport(): Transport;
}
