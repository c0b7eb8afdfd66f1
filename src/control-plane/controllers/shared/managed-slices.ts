import {
  type EndpointSlice,
  endpointSlices,
  type KubernetesObject,
  labelEndpointSliceManagedBy,
  labelServiceName,
  type NewObject,
  type ResourceRef,
} from '../../../kubernetes/api/index.ts';
import { type Informer, keyOf, objectKey, type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from './context.ts';
import type { ControlLoop } from './control-loop.ts';
import { Expectations } from './expectations.ts';
import { newControllerReference } from './owners.ts';
import { ReplacedVersions } from './replaced-versions.ts';

/**
 * The EndpointSlices of one controller, by the key of their Service. Reads them from the cache and writes them, and
 * knows whether the cache shows these writes yet.
 */
export class ManagedSlices {
  private readonly manager: string;
  private readonly informer: Informer<EndpointSlice>;
  private readonly client: ResourceClient<EndpointSlice>;
  /** Slices that the watch has not shown yet. Without this, the next pass would create them again. */
  private readonly expectations: Expectations;
  private readonly replaced = new ReplacedVersions();

  /** manager is the value of the label managed-by. */
  constructor({ client, clock, informers }: ControllerContext, manager: string) {
    this.manager = manager;
    this.informer = informers.informer(endpointSlices);
    this.client = client.resource(endpointSlices);
    this.expectations = new Expectations(clock);
    this.informer.addIndex(manager, (slice) => this.keyOf(slice));
  }

  /**
   * Enqueues the key of each slice that is added or deleted. With 'all', every update enqueues it too. With 'awaited', an
   * update does so only if a pass has stopped because the cache was behind.
   */
  wake(loop: ControlLoop, updates: 'all' | 'awaited'): void {
    loop.on(this.informer, {
      onAdd: (slice) => {
        const key = this.keyOf(slice);
        if (key === undefined) return;
        this.expectations.creationObserved(key);
        loop.queue.add(key);
      },
      onUpdate: (_old, slice) => {
        const key = this.keyOf(slice);
        if (key !== undefined && (this.replaced.arrived(key) || updates === 'all')) loop.queue.add(key);
      },
      onDelete: (slice) => {
        this.replaced.forget(slice);
        const key = this.keyOf(slice);
        if (key !== undefined) loop.queue.add(key);
      },
    });
  }

  /** The slices that are not being deleted. */
  of(key: string): readonly EndpointSlice[] {
    return this.informer.lister
      .byIndex(this.manager, key)
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  }

  /** True if the cache lacks a write. The watch will bring it, and that starts the next pass. */
  isCacheBehind(key: string): boolean {
    return !this.expectations.satisfied(key) || this.of(key).some((slice) => this.replaced.isBehind(key, slice));
  }

  /** Begins to create these slices for an owner, which has the name of the Service. */
  create<Owner extends KubernetesObject>(
    ref: ResourceRef<Owner>,
    owner: Owner,
    slices: readonly NewObject<EndpointSlice>[],
  ): Promise<EndpointSlice>[] {
    const key = objectKey(owner);
    const { namespace = '', name } = owner.metadata;
    const ownerReferences = [newControllerReference(ref, owner)];
    this.expectations.expectCreations(key, slices.length);
    return slices.map(async (slice) => {
      const metadata = { generateName: `${name}-`, namespace, ...slice.metadata, ownerReferences };
      try {
        return await this.client.create({
          apiVersion: 'discovery.k8s.io/v1',
          kind: 'EndpointSlice',
          ...slice,
          metadata,
        });
      } catch (error) {
        this.expectations.creationObserved(key);
        throw error;
      }
    });
  }

  async update(slice: EndpointSlice): Promise<EndpointSlice> {
    const written = await this.client.update(slice);
    this.replaced.replaced(slice, written);
    return written;
  }

  delete({ metadata }: EndpointSlice): Promise<unknown> {
    return unlessGone(this.client.delete(metadata));
  }

  /** Stops waiting for the slices of an owner that is gone. */
  forget(key: string): void {
    this.expectations.forget(key);
  }

  private keyOf({ metadata: { labels, namespace } }: EndpointSlice): string | undefined {
    const name = labels?.[labelServiceName];
    return name === undefined || labels?.[labelEndpointSliceManagedBy] !== this.manager
      ? undefined
      : keyOf(namespace, name);
  }
}
