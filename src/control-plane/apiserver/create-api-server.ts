import { createMutexByKey, DisposableStore } from '../../base/index.ts';
import { useExpressionCompiler } from '../../kubernetes/api/index.ts';
import type { Transport } from '../../kubernetes/client/index.ts';
import { AdmissionChain, defaultPlugins, policyExpressionCompiler } from './admission/index.ts';
import { createAggregator } from './aggregator/index.ts';
import type { ApiServerOptions } from './api-server-options.ts';
import { CustomResources } from './apiextensions/index.ts';
import { Impersonator, type TokenChain } from './authentication/index.ts';
import { infoOf } from './call.ts';
import { createEntrance } from './entrance.ts';
import { FlowControl, ObjectStatistics } from './flowcontrol/index.ts';
import { createFoundation, type Foundation } from './settings-and-caches.ts';
import { metricsServer } from './metricsserver/index.ts';
import { createRecords, type Records } from './traces-and-moments.ts';
import { admitConnect } from './registry/admit-connect.ts';
import { forgetWriteFailure, writeFailureOf } from './registry/commit.ts';
import { withEtcd } from './registry/computed/component-statuses.ts';
import { defaultWriteHooks } from './registry/hooks/default-write-hooks.ts';
import type { RegistryDeps } from './registry/deps.ts';
import { PastReads } from './registry/past-reads.ts';
import { specialHandlers } from './registry/special-handlers.ts';
import type { ApiServer } from './server.ts';
import { startUp } from './start-up.ts';
import { createTokenChain } from './token-authenticators.ts';
import { loopbackUser } from './well-known-users.ts';

const flowcontrol = 'flowcontrol.apiserver.k8s.io';

/** Builds an API server on a store. It reads nothing before start(). */
export function createApiServer(options: ApiServerOptions): ApiServer {
  useExpressionCompiler((composed) => policyExpressionCompiler(composed)); // CEL is loaded at the first call
  const transport = (): Transport => entrance.transportFor(loopbackUser);
  const foundation = createFoundation(options, transport);
  const { store, clock, onProblem, watchCache, freshness, endpoints, cacheOf } = foundation;
  const { authorize, checkAllowed } = foundation.authorizers;
  const tokenChain = createTokenChain(foundation);
  const impersonator = new Impersonator(authorize);
  const aggregator = createAggregator({
    clock,
    outbound: foundation.outbound,
    resources: endpoints,
    cacheOf,
    transport,
    catchUp: () => entrance.catchUp?.(),
    builtIn: options.metricsServers ?? new Map(),
  });
  const registry = createRegistry(foundation);
  const records =
    options.records ??
    createRecords({ clock, status: () => store.status(), momentsDisk: options.momentsDisk, onProblem });
  const noteForbidden: ApiServer['noteForbidden'] = ({ user, userAgent, command }, asked) =>
    options.onForbidden?.(user, asked, () => authorize(user, asked).allowed, { userAgent, command });
  const entrance = createEntrance({
    ...records,
    registry,
    endpoints,
    special: createSpecialHandlers(foundation, records, tokenChain),
    aggregator,
    checkAllowed(call, asked) {
      try {
        return checkAllowed(call.user, asked);
      } catch (error) {
        noteForbidden(call, asked);
        throw error;
      }
    },
    whenServed: () => customResources?.whenServed(),
  });
  const customResources = createCustomResources(foundation);
  const flowControl = options.priorityAndFairness === false ? undefined : createFlowControl(foundation);
  const running = new DisposableStore();
  const hooks: string[] = [];
  return {
    start: () => startUp(foundation, { ...records, aggregator, customResources, flowControl }, running, hooks),
    stop() {
      if (options.records === undefined) records.moments.stop();
      customResources?.stop();
      running.dispose();
      watchCache.stop();
      freshness.stop();
      forgetWriteFailure(store);
    },
    ...entrance,
    noteForbidden,
    authorize,
    admitConnect: (call, connectOptions) => admitConnect(registry, endpoints, call, connectOptions),
    auditor: () => options.flags?.()?.auditor,
    writeFailure: () => writeFailureOf(store),
    authenticateToken: (token) => tokenChain.authenticate(token),
    impersonate: (user, wanted, attributes) => impersonator.impersonate(user, wanted, attributes),
    resources: endpoints,
    aggregator,
    startHooks: () => hooks,
    objectCounts: () => endpoints.counts(),
    flowControl,
  };
}

function createRegistry(foundation: Foundation): RegistryDeps {
  const { options, store, clock, random, watchCache, freshness, endpoints, cacheOf } = foundation;
  const { authorizers, webhooks, transport, serviceRange } = foundation;
  const { authorize, checkAllowed } = authorizers;
  return {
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
        untilStopped: (work) => freshness.untilStopped(work),
        cacheOf,
        authorize,
        webhooks,
        resources: endpoints,
        equivalents: (definition) => endpoints.sharing(definition),
        convert: (object, from, to) => endpoints.convert(object, from, to),
        transport,
      }),
      () => options.flags?.()?.plugins,
    ),
    authorizeAs: (call, verb, name) => void checkAllowed(call.user, { ...infoOf(call), verb, name }),
    pastReads: new PastReads(),
    retryInTurn: createMutexByKey(),
    onWrite: options.onWrite,
    hooks: defaultWriteHooks({
      endpoints,
      cacheOf,
      authorizers,
      random,
      serviceCidr: serviceRange.cidr,
      nodePortRange: () => options.flags?.()?.nodePortRange,
      verifySignature: options.verifySignature,
    }),
  };
}

function createSpecialHandlers(foundation: Foundation, { traces, moments }: Records, tokenChain: TokenChain) {
  const { options, store, clock, endpoints, cacheOf, transport, audiences } = foundation;
  const { authorize, rbac, node, rbacSources } = foundation.authorizers;
  const { roles, clusterRoles } = rbacSources;
  const { tokenSigner } = options;
  const pods = cacheOf('', 'pods');
  return specialHandlers({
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
}

/** Returns undefined if CustomResourceDefinitions are not served. */
function createCustomResources({ endpoints, transport, clock, random, webhooks }: Foundation) {
  const definitions = endpoints.find('apiextensions.k8s.io', 'v1', 'customresourcedefinitions')?.cache;
  if (definitions === undefined) return undefined;
  const newUid = () => random.uuid();
  return new CustomResources({ endpoints, definitions, transport: transport(), clock, webhooks, newUid });
}

/** Returns undefined if FlowSchema and PriorityLevelConfiguration are not served. */
function createFlowControl({ clock, random, endpoints, transport }: Foundation): FlowControl | undefined {
  const flowSchemas = endpoints.cacheOfAny(flowcontrol, 'flowschemas');
  const priorityLevels = endpoints.cacheOfAny(flowcontrol, 'prioritylevelconfigurations');
  if (flowSchemas === undefined || priorityLevels === undefined) return undefined;
  const statistics = new ObjectStatistics(clock);
  const stats = (group: string, resource: string) => {
    const cache = endpoints.cacheOfAny(group, resource);
    return cache === undefined ? undefined : statistics.of(cache);
  };
  return new FlowControl({ clock, random, flowSchemas, priorityLevels, transport: transport(), stats });
}
