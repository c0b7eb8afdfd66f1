import { createDeferred } from '../../base/index.ts';
import { builtinResources } from '../../kubernetes/api/index.ts';
import type { Transport } from '../../kubernetes/client/index.ts';
import type { ApiServerOptions } from './api-server-options.ts';
import { withRuleChecks } from './apiextensions/index.ts';
import { createAuthorizers } from './authorizers.ts';
import { encryptingStore, noEncryption } from './encryption/index.ts';
import { Freshness } from './freshness.ts';
import { noOutbound, type Outbound } from './outbound-types.ts';
import { parseIpRange } from './registry/services/ip-range.ts';
import { type CacheOf, Endpoints } from './resource-endpoints.ts';
import { WatchCache } from './watchcache/index.ts';
import { createWebhookClient } from './webhook-client.ts';

/** The default of clusters that kubeadm creates. */
const defaultServiceRange = '10.96.0.0/12';
const defaultAudience = 'https://kubernetes.default.svc.cluster.local';

/** What all parts of an API server stand on: its settings with their defaults, its store and its caches. */
export type Foundation = ReturnType<typeof createFoundation>;

/** `transport` is the server's own connection to itself. It works only when the whole server is built. */
export function createFoundation(options: ApiServerOptions, transport: () => Transport) {
  const { encryption, onProblem = () => undefined, outbound = noOutbound } = options;
  const { clock, random } = options.world;
  const { machineClock = clock } = options;
  const store = encryption === undefined ? options.store : encryptingStore(options.store, encryption);
  const watchCache = new WatchCache(store, clock, onProblem);
  const endpoints = new Endpoints(watchCache, encryption ?? noEncryption);
  for (const definition of options.resources ?? builtinResources) endpoints.add(withRuleChecks(definition));
  const cacheOf: CacheOf = (group, resource) => endpoints.cacheOf(group, resource);
  const webhookCalled = createDeferred<void>();
  const toWebhooks: Outbound = {
    send(request) {
      webhookCalled.resolve();
      options.onWebhookCall?.();
      return outbound.send(request);
    },
  };
  return {
    options,
    clock,
    machineClock,
    random,
    onProblem,
    outbound,
    transport,
    store,
    watchCache,
    freshness: new Freshness(store, watchCache, machineClock),
    endpoints,
    cacheOf,
    authorizers: createAuthorizers(cacheOf),
    webhooks: createWebhookClient(toWebhooks, cacheOf('', 'services')),
    /** Resolves when the first request waits for a webhook. */
    webhookCalled: webhookCalled.promise,
    serviceRange: parseIpRange(options.serviceRange ?? defaultServiceRange),
    /** The audiences of tokens if a request names none. */
    audiences: options.audiences ?? [options.tokenSigner?.issuer ?? defaultAudience],
  } as const;
}
