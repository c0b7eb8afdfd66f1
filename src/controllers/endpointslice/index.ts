import { DisposableStore, messageOf } from '../../base/index.ts';
import {
  type Endpoint,
  type EndpointSlice,
  endpointSlices,
  isNodeReady,
  labelEndpointSliceManagedBy,
  labelHeadlessService,
  labelServiceName,
  labelZone,
  nodes,
  type Service,
  services,
} from '../../api/index.ts';
import {
  keyOf,
  objectKey,
  objectReference,
  RateLimitedQueue,
  reconciled,
  type ReconcileResult,
} from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import { Expectations } from '../shared/expectations.ts';
import { isNamespaceTerminating, newControllerReference } from '../shared/owners.ts';
import { ReplacedVersions } from '../shared/replaced-versions.ts';
import { unlessGone } from '../shared/retry.ts';
import { isHeadless, watchServicePods } from '../shared/service-pods.ts';
import { annotationLastChangeTriggerTime, TriggerTimes } from '../shared/trigger-times.ts';
import { desiredGroups } from './desired.ts';
import { planSlices, type SliceContent, slicesConcerned } from './plan-slices.ts';
import { addZoneHints, wantsZoneHints } from './zone-hints.ts';

const concurrency = 5;
const manager = 'endpointslice-controller.k8s.io';
const byService = 'endpointSliceService';

/** Keeps EndpointSlices for each Service with a selector. IPv4 only. Kubernetes: pkg/controller/endpointslice. */
export const startEndpointSliceController: StartController = (context) => {
  const { client, clock, informers, recorder } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const serviceInformer = informers.informer(services);
  const sliceInformer = informers.informer(endpointSlices);
  const nodeInformer = informers.informer(nodes);
  const sliceClient = client.resource(endpointSlices);
  const triggerTimes = new TriggerTimes();
  /** Slices that the watch has not shown yet. Without this, the next pass would create them again. */
  const expectations = new Expectations(clock);
  const replaced = new ReplacedVersions();
  sliceInformer.addIndex(byService, serviceKeyOf);

  /** The versions of each Service's slices after its last pass, if that succeeded. They are known to be right. */
  const rightVersions = new Map<string, ReadonlySet<string>>();
  let zoneChanges = 0;
  /** The Services with topology-mode: Auto, and what their last event about it said. */
  const hintMessages = new Map<string, string>();
  const rehint = () => {
    for (const key of hintMessages.keys()) queue.add(key);
  };

  const servicePods = disposables.add(watchServicePods(informers, (key, delayMs) => queue.addAfter(key, delayMs)));
  disposables.add(
    sliceInformer.addEventHandler({
      onAdd(slice) {
        const key = serviceKeyOf(slice);
        if (key === undefined) return;
        expectations.creationObserved(key);
        queue.add(key);
      },
      onUpdate(_old, slice) {
        const key = serviceKeyOf(slice);
        if (key !== undefined && replaced.arrived(key)) queue.add(key);
      },
      onDelete(slice) {
        replaced.forget(slice);
        const key = serviceKeyOf(slice);
        if (key !== undefined) queue.add(key);
      },
    }),
  );
  disposables.add(
    nodeInformer.addEventHandler({
      onAdd: rehint,
      onDelete: rehint,
      onUpdate(old, node) {
        if (hintMessages.size > 0 && isNodeReady(old) !== isNodeReady(node)) rehint();
        if (old.metadata.labels?.[labelZone] === node.metadata.labels?.[labelZone]) return;
        rightVersions.clear();
        zoneChanges++;
        for (const service of serviceInformer.lister.list()) queue.add(objectKey(service));
      },
    }),
  );
  disposables.add(context.runWorkers({ queue, concurrency, reconcile }));
  return disposables;

  async function reconcile(key: string): Promise<ReconcileResult> {
    const service = serviceInformer.lister.getByKey(key);
    const hasZoneHints = service !== undefined && wantsZoneHints(service);
    if (!hasZoneHints) hintMessages.delete(key);
    if (service === undefined) {
      triggerTimes.forget(key); // the garbage collector deletes its slices
      expectations.forget(key);
      rightVersions.delete(key);
      return reconciled;
    }
    if (
      service.spec.selector === undefined ||
      service.spec.type === 'ExternalName' ||
      service.metadata.deletionTimestamp !== undefined
    )
      return reconciled;
    // The watch will bring the new slices, and that starts the next pass.
    if (!expectations.satisfied(key)) return reconciled;
    const slices = [...sliceInformer.lister.byIndex(byService, key)].filter(
      (slice) => slice.metadata.deletionTimestamp === undefined,
    );
    if (slices.some((slice) => replaced.isBehind(key, slice))) return reconciled;
    const right = rightVersions.get(key);
    rightVersions.delete(key);
    const areRight = right?.size === slices.length && slices.every((slice) => right.has(versionOf(slice)));
    const changes = servicePods.take(service, !areRight || hasZoneHints);
    const triggerTime = triggerTimes.compute(key, service, changes);
    const { concerned, kept } =
      changes.names === undefined ? { concerned: slices, kept: [] } : slicesConcerned(slices, changes.names);
    const groups = desiredGroups(service, changes.pods, (name) => nodeInformer.lister.getByKey(name), kept);
    if (hasZoneHints) tellOfHints(key, service, addZoneHints(groups.values(), nodeInformer.lister.list()));
    const labels = labelsOf(service);
    const plan = planSlices(groups, concerned, (slice) => !sameLabels(slice.metadata.labels ?? {}, labels));
    const annotations = triggerTime === undefined ? undefined : { [annotationLastChangeTriggerTime]: triggerTime };
    if (plan.create.length > 0) expectations.expectCreations(key, plan.create.length);
    const zoneChangesBefore = zoneChanges;
    const results = await Promise.allSettled([
      ...plan.create.map((content) => createSlice(key, service, content, annotations)),
      ...plan.update.map(({ slice, endpoints }) => updateSlice(slice, endpoints, labels, annotations)),
      ...plan.remove.map((slice) => unlessGone(sliceClient.delete(slice.metadata)).then(() => [])),
    ]);
    const failed = results.find((result) => result.status === 'rejected');
    if (failed === undefined) {
      const old = new Set([...plan.remove, ...plan.update.map(({ slice }) => slice)]);
      const written = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      // If a node has changed its zone meanwhile, the next pass must look at all pods.
      if (zoneChanges === zoneChangesBefore)
        rightVersions.set(key, new Set([...slices.filter((slice) => !old.has(slice)), ...written].map(versionOf)));
      return reconciled;
    }
    if (isNamespaceTerminating(failed.reason)) return reconciled;
    recorder.event(
      objectReference(services, service),
      'Warning',
      'FailedToUpdateEndpointSlices',
      `Error updating Endpoint Slices for Service ${key}: ${messageOf(failed.reason)}`,
    );
    throw failed.reason;
  }

  function tellOfHints(key: string, service: Service, problem: string | undefined): void {
    const message = `${problem ?? 'Topology Aware Hints has been enabled'}, addressType: IPv4`;
    if (hintMessages.get(key) === message) return;
    hintMessages.set(key, message);
    const reason = `TopologyAwareHints${problem === undefined ? 'Enabled' : 'Disabled'}`;
    recorder.event(objectReference(services, service), problem === undefined ? 'Normal' : 'Warning', reason, message);
  }

  async function createSlice(
    key: string,
    service: Service,
    content: SliceContent,
    annotations: Record<string, string> | undefined,
  ): Promise<EndpointSlice> {
    const { namespace, name } = service.metadata;
    try {
      return await sliceClient.create({
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: {
          generateName: `${name}-`,
          ...(namespace === undefined ? {} : { namespace }),
          labels: labelsOf(service),
          ...(annotations === undefined ? {} : { annotations }),
          ownerReferences: [newControllerReference(services, service)],
        },
        addressType: 'IPv4',
        endpoints: content.endpoints,
        ports: content.ports,
      });
    } catch (error) {
      expectations.creationObserved(key);
      throw error;
    }
  }

  async function updateSlice(
    slice: EndpointSlice,
    endpoints: readonly Endpoint[],
    labels: Record<string, string>,
    annotations: Record<string, string> | undefined,
  ) {
    const { [annotationLastChangeTriggerTime]: _old, ...rest } = slice.metadata.annotations ?? {};
    const written = await sliceClient.update({
      ...slice,
      metadata: { ...slice.metadata, labels, annotations: { ...rest, ...annotations } },
      endpoints,
    });
    replaced.replaced(slice, written);
    return written;
  }
};

const versionOf = ({ metadata }: EndpointSlice) => metadata.resourceVersion;

/** The key of the Service that owns a slice, if this controller made the slice. */
function serviceKeyOf(slice: EndpointSlice): string | undefined {
  const { labels, namespace } = slice.metadata;
  const name = labels?.[labelServiceName];
  return name === undefined || labels?.[labelEndpointSliceManagedBy] !== manager ? undefined : keyOf(namespace, name);
}

function labelsOf(service: Service): Record<string, string> {
  const { [labelHeadlessService]: _headless, ...labels } = service.metadata.labels ?? {};
  return {
    ...labels,
    ...(isHeadless(service) ? { [labelHeadlessService]: '' } : {}),
    [labelServiceName]: service.metadata.name,
    [labelEndpointSliceManagedBy]: manager,
  };
}

function sameLabels(a: Readonly<Record<string, string>>, b: Readonly<Record<string, string>>): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => a[key] === b[key]);
}
