import { DisposableStore } from '../base/index.ts';
import { builtinResources, useExpressionCompiler } from '../api/index.ts';
import type { Clock, Random } from '../world/index.ts';
import type { Transport } from '../client/index.ts';
import { AdmissionChain, defaultPlugins, folderNotes, policyExpressionCompiler } from './admission/index.ts';
import { createAggregator } from './aggregator/index.ts';
import type { ApiServerOptions } from './api-server-options.ts';
import { CustomResources, withRuleChecks } from './apiextensions/index.ts';
import type { UserInfo } from './attributes.ts';
import { Impersonator } from './authentication/index.ts';
import { createAuthorizers } from './authorizers.ts';
import { bootstrap, keepKubernetesService } from './bootstrap/index.ts';
import { infoOf } from './call.ts';
import { startCompaction } from './compaction.ts';
import { encryptingStore, noEncryption } from './encryption/index.ts';
import { createEntrance } from './entrance.ts';
import { EventExpiry } from './event-expiry.ts';
import { FlowControl, ObjectStatistics } from './flowcontrol/index.ts';
import { Freshness } from './freshness.ts';
import { metricsServer } from './metricsserver/index.ts';
import { moveOldKeys } from './old-keys.ts';
import { noOutbound } from './outbound.ts';
import { createRecords } from './records.ts';
import { admitConnection } from './registry/admit-connection.ts';
import { forgetWriteFailure, writeFailureOf } from './registry/commit.ts';
import { withEtcd } from './registry/component-statuses.ts';
import { defaultWriteHooks } from './registry/default-write-hooks.ts';
import type { RegistryDeps } from './registry/deps.ts';
import { PastReads } from './registry/past-reads.ts';
import { AddressKeeper } from './registry/services/address-keeper.ts';
import { numberToIp, parseIpRange } from './registry/services/ip-range.ts';
import { specialHandlers } from './registry/special.ts';
import { type CacheOf, Endpoints } from './resource-table.ts';
import type { ApiServer } from './server.ts';
import { aggregationHooks, bootstrapHooks, flowControlHooks } from './start-hooks.ts';
import { createTokenChain } from './token-authenticators.ts';
import { WatchCache } from './watchcache/index.ts';
import { createWebhookClient } from './webhook-client.ts';

/** The default of clusters that kubeadm creates. */
const defaultServiceRange = '10.96.0.0/12';
const flowcontrol = 'flowcontrol.apiserver.k8s.io';
const defaultAudience = 'https://kubernetes.default.svc.cluster.local';
/** The API server's own identity. Kubernetes: system:apiserver. */
const loopbackUser: UserInfo = { name: 'system:apiserver', groups: ['system:masters', 'system:authenticated'] };

/** Builds an API server on a store. It reads nothing before start(). */
export function createApiServer(options: ApiServerOptions): ApiServer {
  useExpressionCompiler(policyExpressionCompiler);
  const { world, encryption } = options;
  const store = encryption === undefined ? options.store : encryptingStore(options.store, encryption);
  const { clock, random } = world;
  const { machineClock = clock } = options;
  const { onProblem = () => undefined } = options;
  const watchCache = new WatchCache(store, clock, onProblem);
  const freshness = new Freshness(store, watchCache, machineClock);
  const endpoints = new Endpoints(watchCache, encryption ?? noEncryption);
  for (const definition of options.resources ?? builtinResources) endpoints.add(withRuleChecks(definition));
  const cacheOf: CacheOf = (group, resource) => endpoints.cacheOf(group, resource);
  const pods = cacheOf('', 'pods');
  const services = cacheOf('', 'services');
  const serviceRange = parseIpRange(options.serviceRange ?? defaultServiceRange);
  /** The server's own connection to itself. */
  const transport = (): Transport => path.transportFor(loopbackUser);

  const authorizers = createAuthorizers(cacheOf);
  const {
    authorize,
    checkAllowed,
    rbac,
    rbacSources: { roles, clusterRoles },
    node,
  } = authorizers;

  const { tokenSigner } = options;
  const outbound = options.outbound ?? noOutbound;
  const audiences = options.audiences ?? [tokenSigner?.issuer ?? defaultAudience];
  const tokenChain = createTokenChain({
    options,
    clock,
    machineClock,
    outbound,
    cacheOf,
    foldersOfRights: (user) => rbac.foldersOfRights(user),
    audiences,
    transport,
  });
  const impersonator = new Impersonator(authorize);

  const webhooks = createWebhookClient(outbound, services);
  const aggregator = createAggregator({
    clock,
    outbound,
    resources: endpoints,
    cacheOf,
    transport,
    catchUp: () => path.catchUp?.(),
    builtIn: options.metricsServers ?? new Map(),
  });
  const registry: RegistryDeps = {
    store,
    clock,
    random,
    watchCache,
    freshness,
    admission: new AdmissionChain(
      defaultPlugins({
        configuration: options.admission ?? {},
        clock,
        random,
        cacheOf,
        authorize,
        webhooks,
        resources: endpoints,
        equivalents: (definition) => endpoints.sharing(definition),
        convert: (object, from, to) => endpoints.convert(object, from, to),
        transport,
      }),
    ),
    folderNotes: folderNotes({ cacheOf, resources: endpoints }),
    authorizeCreate: (call, name) => void checkAllowed(call.user, { ...infoOf(call), verb: 'create', name }),
    pastReads: new PastReads(),
    onWrite: options.onWrite,
    hooks: defaultWriteHooks({
      endpoints,
      cacheOf,
      authorizers,
      random,
      serviceCidr: serviceRange.cidr,
      verifySignature: options.verifySignature,
    }),
  };
  const { traces, moments } =
    options.records ??
    createRecords({ clock, status: () => store.status(), momentsDisk: options.momentsDisk, onProblem });
  const special = specialHandlers({
    traces,
    labResources: options.labResources ?? new Map(),
    metrics: metricsServer({
      clock,
      pods,
      nodes: cacheOf('', 'nodes'),
      kubelets: options.kubelets ?? { connect: () => undefined },
    }),
    moments,
    decisions: options.schedulingDecisions ?? (() => undefined),
    askComponents: () => withEtcd(options.components?.() ?? new Map(), writeFailureOf(store)),
    authorize,
    authenticate: (token, wanted) => tokenChain.authenticate(token, wanted),
    audiences,
    rbac,
    explanations: { rbac, node, authorize, roles, clusterRoles },
    pods: endpoints.find('', 'v1', 'pods'),
    disruptionBudgets: { budgets: cacheOf('policy', 'poddisruptionbudgets'), transport },
    tokens:
      tokenSigner === undefined
        ? undefined
        : { signer: tokenSigner, pods, secrets: cacheOf('', 'secrets'), nodes: cacheOf('', 'nodes'), audiences },
  });
  const path = createEntrance({
    registry,
    endpoints,
    special,
    aggregator,
    checkAllowed,
    traces,
    moments,
    whenServed: () => customResources?.whenServed(),
  });

  const definitions = endpoints.find('apiextensions.k8s.io', 'v1', 'customresourcedefinitions');
  const customResources =
    definitions === undefined
      ? undefined
      : new CustomResources({
          endpoints,
          definitions: definitions.cache,
          transport: transport(),
          clock,
          webhooks,
          newUid: () => random.uuid(),
        });
  const flowControl =
    options.priorityAndFairness === false
      ? undefined
      : createFlowControl({ clock, random, endpoints, transport: transport() });
  const running = new DisposableStore();
  const hooks: string[] = [];
  return {
    async start() {
      running.add(traces.addServer(watchCache));
      await freshness.persistently(async () => {
        await freshness.confirm();
        await moveOldKeys(options.store);
        await watchCache.start();
      });
      const keeper = new AddressKeeper({
        store,
        clock,
        random,
        services,
        addresses: cacheOf('networking.k8s.io', 'ipaddresses'),
      });
      running.add({ dispose: () => keeper.stop() });
      hooks.push('informer-sync');
      if (customResources !== undefined) {
        await customResources.start();
        hooks.push('poststarthook/start-apiextensions-controllers', 'poststarthook/crd-informer-synced');
      }
      const bootstrapOptions = {
        transport: transport(),
        store,
        clock,
        random,
        endpoints,
        address: options.address,
        kubernetesIp: numberToIp(serviceRange.base + 1),
        serviceRange: serviceRange.cidr,
        clientCa: options.clientCa ?? '',
        requestHeaderCa: options.frontProxyCa ?? '',
        isEmpty: () => watchCache.isEmpty(),
        catchUp: () => (freshness.isShared ? freshness.catchUp() : undefined),
        onProblem,
      };
      await freshness.persistently(() => bootstrap(bootstrapOptions));
      running.add(keepKubernetesService(services, bootstrapOptions));
      moments.follow(pods, cacheOf('', 'nodes'));
      const expiry = new EventExpiry({ events: cacheOf('', 'events'), pods, store, clock });
      expiry.start();
      running.add({ dispose: () => expiry.stop() });
      running.add(startCompaction({ store, watchCache, clock: machineClock }));
      running.add(aggregator.start(options.checksApiServices !== false));
      hooks.push(...bootstrapHooks, ...aggregationHooks);
      if (flowControl !== undefined) {
        running.add(flowControl.start());
        hooks.push(...flowControlHooks);
      }
    },
    stop() {
      if (options.records === undefined) moments.stop();
      customResources?.stop();
      running.dispose();
      watchCache.stop();
      freshness.stop();
      forgetWriteFailure(store);
    },
    ...path,
    authorize,
    admitConnection: (user, { options: connectOptions, ...target }) =>
      admitConnection(registry, endpoints, user, target, connectOptions),
    writeFailure: () => writeFailureOf(store),
    authenticateToken: (token) => tokenChain.authenticate(token),
    impersonate: (user, wanted, attributes) => impersonator.impersonate(user, wanted, attributes),
    resources: endpoints,
    aggregator,
    startHooks: () => hooks,
    objectCounts: () => endpoints.counts(),
    ...(flowControl === undefined ? {} : { flowControl }),
  };
}

/** Returns undefined if FlowSchema and PriorityLevelConfiguration are not served. */
function createFlowControl({
  clock,
  random,
  endpoints,
  transport,
}: {
  readonly clock: Clock;
  readonly random: Random;
  readonly endpoints: Endpoints;
  readonly transport: Transport;
}): FlowControl | undefined {
  const flowSchemas = endpoints.cacheOfAny(flowcontrol, 'flowschemas');
  const priorityLevels = endpoints.cacheOfAny(flowcontrol, 'prioritylevelconfigurations');
  if (flowSchemas === undefined || priorityLevels === undefined) return undefined;
  const statistics = new ObjectStatistics(clock);
  const stats = (group: string, resource: string) => {
    const cache = endpoints.cacheOfAny(group, resource);
    return cache === undefined ? undefined : statistics.of(cache);
  };
  return new FlowControl({ clock, random, flowSchemas, priorityLevels, transport, stats });
}
