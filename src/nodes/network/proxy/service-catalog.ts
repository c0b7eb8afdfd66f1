import {
  type Disposable,
  DisposableStore,
  Emitter,
  exponentialBounds,
  type Listen,
  MetricsRegistry,
  toDisposable,
} from '../../../base/index.ts';
import {
  type EndpointSlice,
  endpointSlices,
  labelServiceName,
  labelZone,
  type Node,
  nodes,
  type Service,
  services,
} from '../../../kubernetes/api/index.ts';
import {
  createClient,
  createInformerFactory,
  type InformerFactory,
  type Transport,
} from '../../../kubernetes/client/index.ts';
import type { World } from '../../../platform/index.ts';
import type { ServiceView } from '../dns/cluster-zone.ts';
import type { ProxyConfig } from './config.ts';
import { emptyRuleTable, type RuleTable, updateRuleTable } from './rule-table.ts';
import { compileService, type ProxiedPort } from './service-ports.ts';

/**
 * Watches Services and EndpointSlices and compiles them into rules. All proxies of a cluster share one catalog, so
 * that this work is done once and not once for each node. Each node still gets its rules from its own proxy.
 */
export interface ServiceCatalog extends ServiceView, Disposable {
  /** Resolves when both lists have arrived. */
  waitForSync(): Promise<void>;
  /** The latest rules. Each batch of changes creates a new table. */
  readonly table: RuleTable;
  /** Calls the listener with each new table, and at once with the current one if both lists have arrived. */
  onTable(listener: (table: RuleTable) => void): Disposable;
  /** Fires after each batch of changes, also of headless Services, which have no rules. */
  readonly onChange: Listen<void>;
  /** Counts its work, under the names of kube-proxy. */
  readonly metrics: MetricsRegistry;
  /** Makes a new table with other settings. */
  configure(config: ProxyConfig): void;
}

export interface ServiceCatalogOptions {
  readonly transport: Transport;
  readonly world: Pick<World, 'clock'>;
  /** The address under which pods reach the lab's load balancers. Default: they don't. */
  readonly machineIp?: string;
  /** Called when a list or watch failed. The catalog tries again by itself. */
  readonly onError?: (error: unknown) => void;
}

/** Starts both watches, with the identity of kube-proxy. */
export function createServiceCatalog({ transport, world, machineIp, onError }: ServiceCatalogOptions): ServiceCatalog {
  const store = new DisposableStore();
  const factory = store.add(
    createInformerFactory({
      client: createClient(transport),
      clock: world.clock,
      ...(onError === undefined ? {} : { onError: (_ref, error) => onError(error) }),
    }),
  );
  const serviceInformer = factory.informer(services);
  const sliceInformer = factory.informer(endpointSlices);
  sliceInformer.addIndex('service', serviceKeyOfSlice);

  const metrics = new MetricsRegistry();
  const prefix = 'kubeproxy_sync_proxy_rules';
  const serviceChanges = metrics.counter(`${prefix}_service_changes_total`, 'Changes of Services.').with({});
  const sliceChanges = metrics.counter(`${prefix}_endpoint_changes_total`, 'Changes of EndpointSlices.').with({});
  const durations = metrics
    .histogram(`${prefix}_duration_seconds`, 'How long it took to make rules.', exponentialBounds(0.001, 2, 15))
    .with({ ip_family: 'IPv4' });
  for (const [informer, changes] of [
    [serviceInformer, serviceChanges],
    [sliceInformer, sliceChanges],
  ] as const) {
    const count = () => void changes.value++;
    store.add(informer.addEventHandler({ onAdd: count, onUpdate: count, onDelete: count }));
  }

  const listeners = new Set<(table: RuleTable) => void>();
  const changed = store.add(new Emitter<void>());
  const dirty = new Set<string>();
  let table = emptyRuleTable;
  let scheduled = false;
  let synced = false;
  let zones: Disposable | undefined;

  const publish = (next: RuleTable) => {
    if (next === table) return;
    table = next;
    if (synced) for (const listener of listeners) listener(table);
  };
  const compileDirty = () => {
    scheduled = false;
    if (!synced || store.isDisposed) return;
    const startedMs = world.clock.elapsedMs();
    const changes = new Map<string, readonly ProxiedPort[]>();
    for (const key of dirty) {
      const service = serviceInformer.lister.getByKey(key);
      const slices = sliceInformer.lister.byIndex('service', key);
      changes.set(key, service === undefined ? [] : compileService(service, slices, machineIp));
    }
    dirty.clear();
    publish(updateRuleTable(table, changes));
    changed.fire();
    durations.observe((world.clock.elapsedMs() - startedMs) / 1000);
  };
  const touch = (key: string | undefined) => {
    if (key === undefined) return;
    dirty.add(key);
    if (scheduled) return;
    scheduled = true;
    queueMicrotask(compileDirty); // one new table for the whole batch
  };
  const touchSlice = (slice: EndpointSlice) => {
    touch(serviceKeyOfSlice(slice));
    if (zones === undefined && slice.endpoints?.some(({ hints }) => hints?.forZones))
      zones = store.add(watchZones(factory, (byNode) => publish({ ...table, zones: byNode })));
  };
  const serviceKey = (service: Service) => `${service.metadata.namespace}/${service.metadata.name}`;
  store.add(
    serviceInformer.addEventHandler({
      onAdd: (service) => touch(serviceKey(service)),
      onUpdate: (old, service) => {
        if (old.spec !== service.spec || old.status !== service.status) touch(serviceKey(service));
      },
      onDelete: (service) => touch(serviceKey(service)),
    }),
  );
  store.add(
    sliceInformer.addEventHandler({
      onAdd: touchSlice,
      onUpdate: (old, slice) => {
        touchSlice(slice);
        if (serviceKeyOfSlice(old) !== serviceKeyOfSlice(slice)) touch(serviceKeyOfSlice(old));
      },
      onDelete: (slice) => touch(serviceKeyOfSlice(slice)),
    }),
  );
  factory.start();
  const ready = factory.waitForSync().then(() => {
    synced = true;
    compileDirty();
  });
  return {
    metrics,
    onChange: changed.event,
    waitForSync: () => ready,
    service: (namespace, name) => serviceInformer.lister.get(namespace, name),
    services: () => serviceInformer.lister.list(),
    slices: (namespace, name) => sliceInformer.lister.byIndex('service', `${namespace}/${name}`),
    get table() {
      return table;
    },
    onTable(listener) {
      listeners.add(listener);
      if (synced) listener(table);
      return toDisposable(() => listeners.delete(listener));
    },
    configure: (config) => publish({ ...table, config }),
    dispose: () => {
      listeners.clear();
      store.dispose();
    },
  };
}

function serviceKeyOfSlice(slice: EndpointSlice): string | undefined {
  const name = slice.metadata.labels?.[labelServiceName];
  return name === undefined ? undefined : `${slice.metadata.namespace}/${name}`;
}

/** Reports the zones of all nodes after each batch of changes. */
function watchZones(factory: InformerFactory, onZones: (zones: ReadonlyMap<string, string>) => void): Disposable {
  const informer = factory.informer(nodes);
  const zoneOf = (node: Node) => node.metadata.labels?.[labelZone] ?? '';
  let isScheduled = false;
  const schedule = () => {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(() => {
      isScheduled = false;
      onZones(new Map(informer.lister.list().map((node) => [node.metadata.name, zoneOf(node)])));
    });
  };
  return informer.addEventHandler({
    onAdd: schedule,
    onUpdate(old, node) {
      if (zoneOf(old) !== zoneOf(node)) schedule();
    },
  });
}
