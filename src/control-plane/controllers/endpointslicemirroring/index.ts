import {
  type Endpoints,
  endpoints as endpointsResource,
  type EndpointSlice,
  sameValue,
  services,
} from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { isNamespaceTerminating } from '../shared/errors.ts';
import { ManagedSlices } from '../shared/managed-slices.ts';
import { contentKey, type MirroredContent, mirroredContents, mirroredMetadata, mirroringManager } from './mirrored.ts';
import { observe } from '../shared/metrics.ts';

const concurrency = 5;
const labelSkipMirror = 'endpointslice.kubernetes.io/skip-mirror';
const annotationLeader = 'control-plane.alpha.kubernetes.io/leader';

/**
 * Users may write Endpoints for Services without a selector. This controller copies them to slices, for clients that
 * read only slices. Kubernetes: pkg/controller/endpointslicemirroring.
 */
export const startEndpointSliceMirroringController: StartController = (context) => {
  const { clock, informers } = context;
  const loop = new ControlLoop(context);
  const endpointsInformer = informers.informer(endpointsResource);
  const managed = new ManagedSlices(context, mirroringManager);
  const serviceInformer = informers.informer(services);

  loop.on(endpointsInformer, {
    onAdd: (object) => {
      if (isMirrored(object)) loop.enqueue(object);
    },
    onUpdate: (old, object) => {
      if (isMirrored(old) || isMirrored(object)) loop.enqueue(object);
    },
    onDelete: loop.enqueue,
  });
  loop.on(serviceInformer, {
    onAdd: loop.enqueue,
    onUpdate: (old, service) => {
      if ((old.spec.selector === undefined) !== (service.spec.selector === undefined)) loop.enqueue(service);
    },
    onDelete: loop.enqueue,
  });
  managed.wake(loop, 'all');
  return loop.run(reconcile, { concurrency });

  async function reconcile(key: string): Promise<ReconcileResult> {
    const source = endpointsInformer.lister.getByKey(key);
    const service = serviceInformer.lister.getByKey(key);
    const slices = managed.of(key);
    if (source === undefined || !isMirrored(source) || service === undefined || service.spec.selector !== undefined) {
      if (source === undefined) managed.forget(key);
      await Promise.all(slices.map((slice) => managed.delete(slice)));
      return reconciled;
    }
    if (managed.isCacheBehind(key)) return reconciled;
    const startedMs = clock.elapsedMs();
    const wanted = new Map(mirroredContents(source));
    const left: EndpointSlice[] = [];
    const writes: Promise<unknown>[] = [];
    for (const slice of slices) {
      const sliceKey = contentKey(slice.addressType, slice.ports);
      const content = wanted.get(sliceKey);
      if (content === undefined) left.push(slice);
      else {
        wanted.delete(sliceKey);
        writes.push(update(source, slice, content));
      }
    }
    if (source.metadata.deletionTimestamp === undefined) {
      const created = [...wanted.values()].map((content) => ({ metadata: mirroredMetadata(source), ...content }));
      writes.push(...managed.create(endpointsResource, source, created));
    }
    for (const slice of left) writes.push(managed.delete(slice));
    const failed = (await Promise.allSettled(writes)).find((result) => result.status === 'rejected');
    observe(context, 'endpoint_slice_mirroring_controller_endpoints_sync_duration', clock.elapsedMs() - startedMs);
    if (failed === undefined || isNamespaceTerminating(failed.reason)) return reconciled;
    throw failed.reason;
  }

  async function update(source: Endpoints, slice: EndpointSlice, { endpoints, ports }: MirroredContent): Promise<void> {
    const { labels, annotations } = mirroredMetadata(source);
    if (
      sameValue(slice.endpoints, endpoints) &&
      sameValue(slice.metadata.labels, labels) &&
      sameValue(slice.metadata.annotations ?? {}, annotations)
    )
      return;
    await managed.update({ ...slice, metadata: { ...slice.metadata, labels, annotations }, endpoints, ports });
  }
};

/** Kubernetes: Controller.shouldMirror. Endpoints that serve as a lock for leader election are not mirrored. */
function isMirrored({ metadata: { labels, annotations } }: Endpoints): boolean {
  return labels?.[labelSkipMirror] !== 'true' && annotations?.[annotationLeader] === undefined;
}
