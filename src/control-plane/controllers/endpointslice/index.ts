import { jsonEqual, messageOf } from '../../../base/index.ts';
import {
  type EndpointSlice,
  isNodeReady,
  labelEndpointSliceManagedBy,
  labelHeadlessService,
  labelServiceName,
  labelZone,
  nodes,
  type Service,
  services,
} from '../../../kubernetes/api/index.ts';
import { objectReference, reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { isNamespaceTerminating } from '../shared/errors.ts';
import { ManagedSlices } from '../shared/managed-slices.ts';
import { isHeadless, watchServicePods } from '../shared/service-pods.ts';
import { annotationLastChangeTriggerTime, TriggerTimes } from '../shared/trigger-times.ts';
import { desiredGroups } from './desired.ts';
import { planSlices, slicesConcerned } from './plan-slices.ts';
import { addZoneHints, wantsZoneHints } from './zone-hints.ts';
import { count } from '../shared/metrics.ts';

const concurrency = 5;
const manager = 'endpointslice-controller.k8s.io';

/** Keeps EndpointSlices for each Service with a selector. IPv4 only. Kubernetes: pkg/controller/endpointslice. */
export const startEndpointSliceController: StartController = (context) => {
  const { informers, recorder } = context;
  const loop = new ControlLoop(context);
  const serviceInformer = informers.informer(services);
  const managed = new ManagedSlices(context, manager);
  const nodeInformer = informers.informer(nodes);
  const triggerTimes = new TriggerTimes();

  /** The versions of each Service's slices after its last pass, if that succeeded. They are known to be right. */
  const rightVersions = new Map<string, ReadonlySet<string>>();
  let zoneChanges = 0;
  /** The Services with topology-mode: Auto, and what their last event about it said. */
  const hintMessages = new Map<string, string>();
  const rehint = () => {
    for (const key of hintMessages.keys()) loop.queue.add(key);
  };

  const servicePods = loop.add(watchServicePods(context, (key, delayMs) => loop.queue.addAfter(key, delayMs)));
  managed.wake(loop, 'awaited');
  loop.on(nodeInformer, {
    onAdd: rehint,
    onDelete: rehint,
    onUpdate(old, node) {
      if (hintMessages.size > 0 && isNodeReady(old) !== isNodeReady(node)) rehint();
      if (old.metadata.labels?.[labelZone] === node.metadata.labels?.[labelZone]) return;
      rightVersions.clear();
      zoneChanges++;
      for (const service of serviceInformer.lister.list()) loop.enqueue(service);
    },
  });
  return loop.run(reconcile, { concurrency });

  async function reconcile(key: string): Promise<ReconcileResult> {
    const service = serviceInformer.lister.getByKey(key);
    const hasZoneHints = service !== undefined && wantsZoneHints(service);
    if (!hasZoneHints) hintMessages.delete(key);
    if (service === undefined) {
      triggerTimes.forget(key); // the garbage collector deletes its slices
      managed.forget(key);
      rightVersions.delete(key);
      return reconciled;
    }
    const { selector, type } = service.spec;
    if (selector === undefined || type === 'ExternalName' || service.metadata.deletionTimestamp !== undefined)
      return reconciled;
    if (managed.isCacheBehind(key)) {
      count(context, 'endpoint_slice_controller_syncs', { result: 'stale' });
      return reconciled;
    }
    const slices = managed.of(key);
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
    const plan = planSlices(groups, concerned, (slice) => !jsonEqual(slice.metadata.labels ?? {}, labels));
    const annotations = triggerTime === undefined ? undefined : { [annotationLastChangeTriggerTime]: triggerTime };
    const metadata = { labels, ...(annotations && { annotations }) };
    const created = plan.create.map(({ endpoints, ports }) => ({ metadata, addressType: 'IPv4', endpoints, ports }));
    const zoneChangesBefore = zoneChanges;
    const results = await Promise.allSettled([
      ...managed.create(services, service, created),
      ...plan.update.map(({ slice, ...content }) => {
        const { [annotationLastChangeTriggerTime]: _old, ...rest } = slice.metadata.annotations ?? {};
        return managed.update({
          ...slice,
          metadata: { ...slice.metadata, labels, annotations: { ...rest, ...annotations } },
          ...content,
        });
      }),
      ...plan.remove.map((slice) => managed.delete(slice).then(() => [])),
    ]);
    const failed = results.find((result) => result.status === 'rejected');
    count(context, 'endpoint_slice_controller_syncs', { result: failed === undefined ? 'success' : 'error' });
    if (failed === undefined) {
      const old = new Set([...plan.remove, ...plan.update.map(({ slice }) => slice)]);
      const written = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
      // If a node has changed its zone meanwhile, the next pass must look at all pods.
      if (zoneChanges === zoneChangesBefore)
        rightVersions.set(key, new Set([...slices.filter((slice) => !old.has(slice)), ...written].map(versionOf)));
      return reconciled;
    }
    if (isNamespaceTerminating(failed.reason)) return reconciled;
    const message = `Error updating Endpoint Slices for Service ${key}: ${messageOf(failed.reason)}`;
    recorder.event(objectReference(services, service), 'Warning', 'FailedToUpdateEndpointSlices', message);
    throw failed.reason;
  }

  function tellOfHints(key: string, service: Service, problem: string | undefined): void {
    const message = `${problem ?? 'Topology Aware Hints has been enabled'}, addressType: IPv4`;
    if (hintMessages.get(key) === message) return;
    hintMessages.set(key, message);
    const reason = `TopologyAwareHints${problem === undefined ? 'Enabled' : 'Disabled'}`;
    recorder.event(objectReference(services, service), problem === undefined ? 'Normal' : 'Warning', reason, message);
  }
};

const versionOf = ({ metadata }: EndpointSlice) => metadata.resourceVersion;

function labelsOf(service: Service): Record<string, string> {
  const { [labelHeadlessService]: _headless, ...labels } = service.metadata.labels ?? {};
  return {
    ...labels,
    ...(isHeadless(service) ? { [labelHeadlessService]: '' } : {}),
    [labelServiceName]: service.metadata.name,
    [labelEndpointSliceManagedBy]: manager,
  };
}
