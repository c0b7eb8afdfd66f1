import { type Disposable, jsonEqual } from '../../../base/index.ts';
import {
  caBundleProblem,
  conditionOf,
  customResourceCleanupFinalizer,
  customResource,
  type CustomResourceDefinition,
  customResourceDefinitions,
  formatTime,
  hasReason,
  isConditionTrue,
  plainConversion,
  withCondition,
} from '../../../kubernetes/api/index.ts';
import { createClient, type ResourceClient, type Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { Endpoint } from '../registry/endpoint.ts';
import type { CustomEndpoint, Endpoints } from '../resource-endpoints.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { loopbackUser } from '../well-known-users.ts';
import { withAcceptedNames } from './naming.ts';
import { type WebhookConversionDeps, webhookConversion } from './webhook-conversion.ts';
import { ruleCheckOf } from './rule-checks.ts';
import { withApprovalCondition, withSchemaCondition } from './schema-conditions.ts';

const fieldManager = 'kube-apiserver';
/** After a failure, the next try comes after this time. */
const retryMs = 1000;

export interface CustomResourcesDeps extends WebhookConversionDeps {
  readonly endpoints: Endpoints;
  readonly definitions: ResourceCache;
  /** Sends requests with the server's own identity. */
  readonly transport: Transport;
  readonly clock: Clock;
}

/** A definition whose resources are served. */
interface Served {
  readonly definition: CustomResourceDefinition;
  readonly endpoints: readonly Endpoint[];
}

/**
 * Serves custom resources as their CustomResourceDefinitions say, and reports the progress in the definitions' status.
 * It handles one definition at a time. Kubernetes: apiextensions-apiserver, the crdHandler and the controllers naming,
 * establishing, nonstructuralschema, apiapproval and finalizer.
 */
export class CustomResources {
  private readonly deps: CustomResourcesDeps;
  private readonly client: ResourceClient<CustomResourceDefinition>;
  private readonly served = new Map<string, Served>();
  private readonly queue = new Set<string>();
  private readonly waiting = new Map<string, Disposable>();
  private running: Promise<void> | undefined;
  private stopped = false;

  constructor(deps: CustomResourcesDeps) {
    this.deps = deps;
    this.client = createClient(deps.transport).resource(customResourceDefinitions);
  }

  /** Resolves when all established definitions are served. */
  async start(): Promise<void> {
    this.deps.definitions.onChange((object, previous) => this.enqueue((object ?? previous)?.metadata.name ?? ''));
    await this.running;
  }

  /** Resolves when the definitions that are in the cache now are served. */
  whenServed = (): Promise<void> | undefined => this.running;

  stop(): void {
    this.stopped = true;
    for (const watch of this.waiting.values()) watch.dispose();
  }

  private enqueue(name: string): void {
    if (this.stopped) return;
    this.queue.add(name);
    this.running ??= this.work();
  }

  private async work(): Promise<void> {
    await Promise.resolve(); // waits until the cache has finished its own update
    for (const name of this.queue) {
      if (this.stopped) break;
      this.queue.delete(name);
      try {
        await this.sync(name);
      } catch {
        const timer = this.deps.clock.schedule(retryMs, () => this.enqueue(name));
        this.wait(name, timer);
      }
    }
    this.running = undefined;
  }

  private wait(name: string, until: Disposable): void {
    this.waiting.get(name)?.dispose();
    if (this.stopped) until.dispose();
    else this.waiting.set(name, until);
  }

  private async sync(name: string): Promise<void> {
    this.waiting.get(name)?.dispose();
    this.waiting.delete(name);
    const definition = this.definitionOf(name);
    if (definition === undefined) {
      await this.serve(name, undefined);
      this.enqueueOthers(name);
      return;
    }
    await this.serve(name, definition);
    const next = await this.nextState(definition);
    if (next === definition || this.stopped) return;
    try {
      await this.client.updateStatus(next, { fieldManager });
    } catch (error) {
      // The definition was changed or deleted meanwhile. That event starts another pass.
      if (!hasReason(error, 'NotFound', 'Conflict')) throw error;
      return;
    }
    if (next.status?.acceptedNames !== definition.status?.acceptedNames) this.enqueueOthers(name);
  }

  private definitionOf(name: string): CustomResourceDefinition | undefined {
    return this.deps.definitions.objects.get('', name)?.object as CustomResourceDefinition | undefined;
  }

  private all(): readonly CustomResourceDefinition[] {
    return this.deps.definitions.objects.list({}) as CustomResourceDefinition[];
  }

  /** Other definitions of the group may have waited for a name that is free now. */
  private enqueueOthers(name: string): void {
    for (const { metadata, spec } of this.all())
      if (metadata.name !== name && name.endsWith(`.${spec.group}`)) this.enqueue(metadata.name);
  }

  /** Returns the definition with its next status or finalizers, or the same object if nothing has to change. */
  private async nextState(definition: CustomResourceDefinition): Promise<CustomResourceDefinition> {
    const now = formatTime(this.deps.clock.nowMs());
    const named = withAcceptedNames(definition, this.all(), now);
    if (named !== definition) return named;
    const told = withApprovalCondition(withSchemaCondition(definition, now), now);
    if (told !== definition) return told;
    if (definition.metadata.deletionTimestamp !== undefined) return this.finalized(definition, now);
    if (!isConditionTrue(definition, 'NamesAccepted') || isConditionTrue(definition, 'Established')) return definition;
    return withEstablished(definition, now);
  }

  /** Kubernetes: controller/finalizer, CRDFinalizer. */
  private async finalized(definition: CustomResourceDefinition, now: string): Promise<CustomResourceDefinition> {
    const { finalizers = [], name } = definition.metadata;
    if (!finalizers.includes(customResourceCleanupFinalizer)) return definition;
    if (conditionOf(definition, 'Terminating')?.reason === 'InstanceDeletionPending') {
      const begun = { reason: 'InstanceDeletionInProgress', message: 'CustomResource deletion is in progress' };
      return withCondition(definition, { type: 'Terminating', status: 'True', ...begun }, now);
    }
    const [endpoint] = this.served.get(name)?.endpoints ?? [];
    if (endpoint !== undefined && isConditionTrue(definition, 'Established')) {
      await this.deleteInstances(endpoint);
      if (endpoint.cache.objects.size > 0) {
        this.wait(
          name,
          whenEmpty(endpoint.cache, () => this.enqueue(name)),
        );
        return definition;
      }
    }
    const ended = isConditionTrue(definition, 'Established')
      ? { reason: 'InstanceDeletionCompleted', message: 'removed all instances' }
      : { reason: 'NeverEstablished', message: 'resource was never established' };
    const done = withCondition(definition, { type: 'Terminating', status: 'False', ...ended }, now);
    return {
      ...done,
      metadata: {
        ...done.metadata,
        finalizers: finalizers.filter((finalizer) => finalizer !== customResourceCleanupFinalizer),
      },
    };
  }

  private async deleteInstances({ definition, cache }: Endpoint): Promise<void> {
    const objects = cache.objects.list({}).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    const client = createClient(this.deps.transport).resource(definition);
    for (const namespace of new Set(objects.map(({ metadata }) => metadata.namespace ?? ''))) {
      await client.deleteCollection(namespace === '' ? {} : { namespace });
    }
  }

  /** Serves the resources of a definition, or changes them. If definition is undefined, they are no longer served. */
  private async serve(name: string, definition: CustomResourceDefinition | undefined): Promise<void> {
    const served = this.served.get(name);
    const wanted =
      definition !== undefined &&
      (isConditionTrue(definition, 'Established') || isConditionTrue(definition, 'NamesAccepted'))
        ? definition
        : undefined;
    if (wanted === undefined) {
      if (served === undefined) return;
      this.served.delete(name);
      await this.deps.endpoints.replace(served.endpoints, []);
      return;
    }
    const looksAlike = served !== undefined && looksAsBefore(served.definition, wanted);
    if (looksAlike && isConditionTrue(served.definition, 'Terminating') === isConditionTrue(wanted, 'Terminating')) {
      this.served.set(name, { ...served, definition: wanted });
      return;
    }
    const endpoints = await this.deps.endpoints.replace(
      served?.endpoints ?? [],
      resourcesOf(wanted, this.deps),
      looksAlike,
    );
    this.served.set(name, { definition: wanted, endpoints });
  }
}

function resourcesOf(definition: CustomResourceDefinition, deps: CustomResourcesDeps): readonly CustomEndpoint[] {
  const byWebhook = definition.spec.conversion?.strategy === 'Webhook';
  return definition.spec.versions
    .filter(({ served }) => served)
    .map((version) => ({
      definition: customResource(definition, version, {
        checkRules: ruleCheckOf(version.schema?.openAPIV3Schema),
        ...(byWebhook ? {} : { conversion: plainConversion(definition, version.name) }),
      }),
      conversion: byWebhook ? webhookConversion(definition, version.name, deps) : undefined,
    }));
}

/** Kubernetes: controller/establish, EstablishingController. */
function withEstablished(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const set = (status: string, reason: string, message: string) =>
    withCondition(definition, { type: 'Established', status, reason, message }, now);
  if (caBundleProblem(definition.spec.conversion?.webhook?.clientConfig?.caBundle) === undefined)
    return set('True', 'InitialNamesAccepted', 'the initial names have been accepted');
  if (conditionOf(definition, 'Established')?.reason === 'InvalidCABundle') return definition;
  return set('False', 'InvalidCABundle', 'The conversion webhook CABundle is invalid');
}

/** True if the objects look the same with both definitions: spec and accepted names are equal. */
function looksAsBefore(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  return (
    (a.spec === b.spec || a.metadata.generation === b.metadata.generation) &&
    a.metadata.uid === b.metadata.uid &&
    jsonEqual(a.status?.acceptedNames, b.status?.acceptedNames)
  );
}

/** Calls onEmpty after the last object is deleted. */
function whenEmpty(cache: ResourceCache, onEmpty: () => void): Disposable {
  return cache.watch(
    {},
    {
      onEvents: () => {
        if (cache.objects.size === 0) onEmpty();
      },
      onClose: onEmpty,
    },
    {
      user: loopbackUser.name,
      afterRevision: undefined,
      initialEventsEnd: false,
      bookmarks: false,
      typeMeta: { apiVersion: '', kind: '' },
    },
  );
}
