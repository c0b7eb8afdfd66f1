import {
  type Application,
  type DeleteOptions,
  type KubernetesObject,
  type ResourceKey,
  trackedBy,
} from '../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../../base/index.ts';
import { onEveryChange, unlessGone } from '../../../kubernetes/client/index.ts';
import type {
  ControllerContext,
  ServedResource,
  ServedResources,
} from '../../../control-plane/controllers/shared/index.ts';
import { instanceOf, keyOfLive, keyText, type Target } from './desired-objects.ts';

const byInstance = 'application';

/** An object that an Application has synced. */
export interface Tracked {
  readonly key: Target['key'];
  readonly object: KubernetesObject;
}

/** Reads and writes objects of any kind. It watches only the kinds that Applications use. */
export class LiveObjects implements Disposable {
  private readonly context: ControllerContext;
  private readonly served: ServedResources;
  private readonly onChange: (key: string) => void;
  private readonly watched = new Set<object>();
  private readonly disposables = new DisposableStore();

  /** onChange gets the keyText of an object. */
  constructor(context: ControllerContext, served: ServedResources, onChange: (key: string) => void) {
    this.context = context;
    this.served = served;
    this.onChange = onChange;
  }

  /** Watches the kinds of these objects from now on. True if their caches are filled. */
  watch(keys: readonly Target['key'][]): boolean {
    const informers = this.resourcesOf(keys).map((resource) => {
      const informer = this.context.informers.informer(resource);
      if (this.watched.has(informer)) return informer;
      this.watched.add(informer);
      informer.addIndex(byInstance, trackedBy);
      this.disposables.add(onEveryChange(informer, (object) => this.onChange(keyText(keyOfLive(resource, object)))));
      return informer;
    });
    return informers.every(({ hasSynced }) => hasSynced);
  }

  cached(key: Target['key']): KubernetesObject | undefined {
    const resource = this.resourceOf(key);
    return resource && this.context.informers.informer(resource).lister.get(key.namespace, key.name);
  }

  /** The objects that an Application has synced, and that are not among its targets. Their kinds must be watched. */
  leftOver(application: Application, targets: readonly Target[]): readonly Tracked[] {
    const keys = targets.map(({ key }) => key);
    const seen = new Set(keys.map(keyText));
    return this.resourcesOf([...keys, ...(application.status?.resources ?? [])])
      .flatMap((resource) =>
        this.context.informers
          .informer(resource)
          .lister.byIndex(byInstance, instanceOf(application))
          .map((object) => ({ key: keyOfLive(resource, object), object })),
      )
      .filter(({ key }) => !seen.has(keyText(key)) && seen.add(keyText(key))); // once, also in several versions
  }

  /** Asks the API server, because the cache may lack the last write. */
  async get(key: Target['key']): Promise<KubernetesObject | undefined> {
    const resource = this.resourceOf(key);
    return resource && unlessGone(this.context.client.resource(resource).get(key));
  }

  /** A server-side apply that takes its fields from whoever has changed them. The kind must be served. */
  apply({ key, object, resource }: Target, isDryRun: boolean): Promise<KubernetesObject> {
    return this.context.client.resource(resource as ServedResource).patch(key, object, {
      type: 'application/apply-patch+yaml',
      fieldManager: 'argocd-controller',
      force: true,
      ...(isDryRun ? { dryRun: 'All' } : {}),
    });
  }

  async delete({ key, object }: Tracked, options: DeleteOptions): Promise<void> {
    const resource = this.resourceOf(key);
    const preconditions = { uid: object.metadata.uid ?? '' };
    if (resource !== undefined && object.metadata.deletionTimestamp === undefined)
      await unlessGone(this.context.client.resource(resource).delete(key, { ...options, preconditions }));
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private resourceOf({ group = '', kind, version }: ResourceKey & { readonly version: string }) {
    const fitting = this.served.all().filter((each) => each.kind === kind && each.group === group);
    const resource = fitting.find((each) => each.version === version) ?? fitting[0];
    return resource?.verbs.includes('watch') ? resource : undefined;
  }

  private resourcesOf(keys: readonly Target['key'][]): readonly ServedResource[] {
    return [...new Set(keys.flatMap((key) => this.resourceOf(key) ?? []))];
  }
}
