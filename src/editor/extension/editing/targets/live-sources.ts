import path from 'node:path';
import { type KubernetesObject, type ObjectRef, resourceRefs, type Secret } from '../../../../kubernetes/api/index.ts';
import type { Informer } from '../../../../kubernetes/client/index.ts';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { ownObjects, releaseSelector, releasesOf } from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { LanguageService } from '../language/language-service.ts';
import { refOfFile } from '../documents/manifest-ref.ts';
import { sourceKey } from './decide-target.ts';

/** The sources that run in a lab, or the watches that must have synced before that is known. */
export type Liveness = { readonly live: readonly ProjectSource[] } | { readonly synced: Promise<unknown> };

/** Finds out which candidates run in the lab. It reads only watches, so typing causes no request. */
export class LiveSources {
  private readonly language: Pick<LanguageService, 'renderSource'>;
  private readonly onChange: () => void;
  /** By source: the objects of its last rendering that has not failed. */
  private readonly objects = new Map<string, Promise<readonly ObjectRef[] | undefined>>();
  private readonly upToDate = new Set<string>();
  private readonly followed = new WeakSet<object>();

  /** onChange is called when an object comes or goes that an answer may depend on. */
  constructor(language: Pick<LanguageService, 'renderSource'>, onChange: () => void) {
    this.language = language;
    this.onChange = onChange;
  }

  /** Call it when files may have changed. */
  outdate(): void {
    this.upToDate.clear();
  }

  async find(lab: ClusterSession, candidates: readonly ProjectSource[]): Promise<Liveness> {
    const informers: Informer<KubernetesObject>[] = [];
    const watch = <T extends KubernetesObject>(informer: Informer<T>): Informer<T>['lister'] => {
      informers.push(informer as unknown as Informer<KubernetesObject>);
      if (!this.followed.has(informer)) informer.addEventHandler({ onAdd: this.onChange, onDelete: this.onChange });
      this.followed.add(informer);
      return informer.lister;
    };
    const exists = (ref: ObjectRef): boolean => {
      const resource = lab.discovery.ofKind(ref.apiVersion, ref.kind);
      if (resource?.verbs.has('watch') !== true) return false;
      return watch(lab.objects.informer(resource)).get(ref.namespace, ref.name) !== undefined;
    };

    const kustomizations = candidates.length > 1 ? candidates.filter(({ type }) => type === 'kustomization') : [];
    const objects = await Promise.all(kustomizations.map((source) => this.objectsOf(lab, source)));
    const own = ownObjects(objects);
    const charts = candidates.filter((source) => source.type === 'chart');
    const secrets = charts.length === 0 ? [] : watch(releaseSecrets(lab)).list();
    const live = [
      ...kustomizations.filter((_, at) => (own[at] ?? []).filter(exists).length > 0),
      ...releasesOf(path, charts, secrets, lab.credentials.namespace),
    ];
    if (informers.every(({ hasSynced }) => hasSynced)) return { live };
    return { synced: Promise.all(informers.map((informer) => informer.waitForSync())) };
  }

  private objectsOf(lab: ClusterSession, source: ProjectSource): Promise<readonly ObjectRef[] | undefined> {
    const key = sourceKey(source);
    const before = this.objects.get(key);
    if (before !== undefined && this.upToDate.has(key)) return before;
    const now = this.language.renderSource(source).then(
      (result) =>
        'failure' in result ? before : result.manifests.map((manifest) => refOfFile({ source, manifest }, lab)),
      () => before, // the language server starts again
    );
    this.objects.set(key, now);
    this.upToDate.add(key);
    return now;
  }
}

const releaseSecrets = ({ objects }: ClusterSession): Informer<Secret> =>
  objects.informers.informer(resourceRefs.Secret, { labelSelector: releaseSelector });
