import { messageOf } from '../../../base/index.ts';
import {
  type Endpoints,
  endpoints,
  type EndpointSubset,
  labelHeadlessService,
  sameValue,
  type Service,
  services,
} from '../../../kubernetes/api/index.ts';
import {
  objectKey,
  objectReference,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { ReplacedVersions } from '../shared/replaced-versions.ts';
import { isHeadless, watchServicePods } from '../shared/service-pods.ts';
import { annotationLastChangeTriggerTime, TriggerTimes } from '../shared/trigger-times.ts';
import { annotated } from '../shared/patch-options.ts';
import { type Member, subsetsOf, updatedMembers } from './subsets.ts';

const concurrency = 5;
const annotationOverCapacity = 'endpoints.kubernetes.io/over-capacity';
const labelManagedBy = 'endpoints.kubernetes.io/managed-by';
const manager = 'endpoint-controller';

/** Keeps an Endpoints object for each Service with a selector. Kubernetes: pkg/controller/endpoint. */
export const startEndpointsController: StartController = (context) => {
  const { client, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const resource = client.resource(endpoints);
  const serviceInformer = informers.informer(services);
  const endpointsInformer = informers.informer(endpoints);
  const membersOf = new Map<string, readonly Member[]>();
  const triggerTimes = new TriggerTimes();
  const replaced = new ReplacedVersions();

  const servicePods = loop.add(watchServicePods(context, (key, delayMs) => loop.queue.addAfter(key, delayMs)));
  /** The Services whose deletion this controller has seen, until their Endpoints are gone too. */
  const deleted = new Set<string>();
  loop.on(serviceInformer, {
    onDelete(service) {
      deleted.add(objectKey(service));
      loop.enqueue(service);
    },
  });
  loop.on(endpointsInformer, {
    // The Service may have changed meanwhile, or may have been deleted while no controller ran.
    onAdd: loop.enqueue,
    onUpdate: (_old, object) => {
      if (replaced.arrived(objectKey(object))) loop.enqueue(object);
    },
    onDelete(object) {
      replaced.forget(object);
      loop.enqueue(object);
    },
  });
  void serviceInformer.waitForSync().then(() => {
    for (const object of endpointsInformer.lister.list()) loop.enqueue(object);
  });
  return loop.run(reconcile, { concurrency });

  async function reconcile(key: string): Promise<ReconcileResult> {
    const service = serviceInformer.lister.getByKey(key);
    const current = endpointsInformer.lister.getByKey(key);
    if (service === undefined) {
      // The Service may still come; after the sync, all Endpoints are checked.
      if (!serviceInformer.hasSynced) return reconciled;
      triggerTimes.forget(key);
      membersOf.delete(key);
      if (current !== undefined && (deleted.has(key) || isManaged(current)))
        await unlessGone(resource.delete(current.metadata));
      deleted.delete(key);
      return reconciled;
    }
    deleted.delete(key);
    if (current !== undefined && replaced.isBehind(key, current)) return reconciled;
    // Somebody else writes its endpoints.
    if (service.spec.selector === undefined || service.spec.type === 'ExternalName') return reconciled;
    const changes = servicePods.take(service, !membersOf.has(key));
    const triggerTime = triggerTimes.compute(key, service, changes);
    const members = updatedMembers(service, membersOf.get(key) ?? [], changes);
    membersOf.set(key, members);
    const { subsets, truncated } = subsetsOf(members);
    const wanted = wantedEndpoints(service, current, subsets, truncated);
    const same =
      current !== undefined &&
      sameValue(current.subsets, subsets) &&
      sameValue(current.metadata.labels, wanted.metadata.labels) &&
      current.metadata.annotations?.[annotationOverCapacity] === wanted.metadata.annotations?.[annotationOverCapacity];
    if (same) return reconciled;
    const object =
      triggerTime === undefined ? wanted : annotated(wanted, { [annotationLastChangeTriggerTime]: triggerTime });
    try {
      if (current === undefined) await createUnlessThere(resource.create(object));
      else
        replaced.replaced(
          current,
          await resource.update({ ...object, metadata: { ...current.metadata, ...object.metadata } }),
        );
    } catch (error) {
      const verb = current === undefined ? 'Create' : 'Update';
      const message = `Failed to ${verb.toLowerCase()} endpoint ${key}: ${messageOf(error)}`;
      recorder.event(objectReference(services, service), 'Warning', `FailedTo${verb}Endpoint`, message);
      throw error;
    }
    return reconciled;
  }
};

function wantedEndpoints(
  service: Service,
  current: Endpoints | undefined,
  subsets: readonly EndpointSubset[],
  truncated: boolean,
) {
  const { [labelHeadlessService]: _headless, ...serviceLabels } = service.metadata.labels ?? {};
  const {
    [annotationLastChangeTriggerTime]: _time,
    [annotationOverCapacity]: _capacity,
    ...kept
  } = current?.metadata.annotations ?? {};
  const { namespace = '', name } = service.metadata;
  const labels = {
    ...serviceLabels,
    [labelManagedBy]: manager,
    ...(isHeadless(service) ? { [labelHeadlessService]: '' } : {}),
  };
  const annotations = truncated ? { ...kept, [annotationOverCapacity]: 'truncated' } : kept;
  return { apiVersion: 'v1', kind: 'Endpoints', metadata: { name, namespace, labels, annotations }, subsets };
}

/** Other Endpoints may come before their Service, so they go only if the Service's deletion was seen. */
const isManaged = (object: Endpoints) => object.metadata.labels?.[labelManagedBy] === manager;
