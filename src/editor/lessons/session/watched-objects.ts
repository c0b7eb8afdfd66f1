import { type Disposable, DisposableStore } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Client, Informer } from '../../../kubernetes/client/index.ts';
import { loadCel } from '../checks/shared/cel-expression.ts';
import { checkKindOf, kindsWatchedBy, type LessonCheck } from '../check-table.ts';
import type { LessonKind } from '../lesson-check.ts';
import { allChecksOf, type Lesson } from '../lesson.ts';

/** The objects of all kinds that a lesson's checks and texts need. */
export class WatchedObjects implements Disposable {
  private readonly informers = new Map<string, Informer<KubernetesObject>>();
  private handlers = new DisposableStore();
  /** What `list` returns in place of an informer's objects, during `withLatest`. */
  private latest = new Map<string, readonly KubernetesObject[] | undefined>();
  private onChange = (): void => undefined;
  /** The calls of `withLatest` since the one in flight began, itself included. */
  private rereadCalls = 0;

  /** Starts to watch, or starts anew. Resolves when all objects are known, unless the API server is down. */
  async follow(
    lesson: Lesson,
    informerOf: (kind: LessonKind) => Informer<KubernetesObject>,
    onChange: () => void,
    isApiDown: boolean,
  ): Promise<void> {
    this.handlers.dispose();
    this.handlers = new DisposableStore();
    this.onChange = onChange;
    for (const [key, kind] of watchedKinds(lesson)) {
      const informer = informerOf(kind);
      this.informers.set(key, informer);
      this.handlers.add(informer.addEventHandler({ onBatchEnd: onChange }));
    }
    const hasPreference = lesson.steps.some(({ objects }) => objects.some(({ prefer }) => prefer !== undefined));
    const needsCel = lesson.steps.flatMap(allChecksOf).some((check) => checkKindOf(check).needsCel);
    if (hasPreference || needsCel) await loadCel();
    const synced = [...this.informers.values()].map((informer) => informer.waitForSync());
    if (!isApiDown) await Promise.all(synced);
    else for (const one of synced) one.then(onChange, () => undefined);
  }

  /** True until the objects of a kind have been read once. */
  lacks(kind: LessonKind): boolean {
    return this.informers.get(kindKey(kind))?.hasSynced === false;
  }

  refOf(kind: LessonKind): Informer<KubernetesObject>['ref'] | undefined {
    return this.informers.get(kindKey(kind))?.ref;
  }

  /** Objects without a namespace count as objects of every namespace. */
  list(kind: LessonKind, namespace: string): readonly KubernetesObject[] {
    const key = kindKey(kind);
    const all = this.latest.get(key) ?? this.informers.get(key)?.lister.list() ?? [];
    return all.filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
  }

  /**
   * Lists the objects of these checks at the API server, and runs `use` with them. Where that fails, the watch counts.
   * Calls that come meanwhile are dropped. The lists may be too old for them, so `onChange` is called afterwards.
   */
  async withLatest(checks: readonly LessonCheck[], client: Client, use: () => void): Promise<void> {
    if (++this.rereadCalls > 1) return;
    const kinds = checks.flatMap(kindsWatchedBy).filter(({ inSecondCluster }) => !inSecondCluster);
    const lists = [...new Set(kinds.map(kindKey))].map(async (key) => {
      const ref = this.informers.get(key)?.ref;
      const list = await (ref && client.resource(ref).list())?.catch(() => undefined);
      return [key, list?.items] as const;
    });
    try {
      this.latest = new Map(await Promise.all(lists));
      use();
    } finally {
      this.latest.clear();
      const hasDropped = this.rereadCalls > 1;
      this.rereadCalls = 0;
      if (hasDropped) this.onChange();
    }
  }

  dispose(): void {
    this.handlers.dispose();
  }
}

/** The kinds that a lesson's checks and texts need. */
export function watchedKinds({ steps }: Lesson): ReadonlyMap<string, LessonKind> {
  const kinds = steps.flatMap((step) => [
    ...step.objects.map(({ resource }) => resource),
    ...(step.hostPorts ?? []).flatMap(({ owner }) => owner ?? []),
    ...allChecksOf(step).flatMap(kindsWatchedBy),
  ]);
  return new Map(kinds.map((kind) => [kindKey(kind), kind]));
}

const kindKey = ({ resource, group, inSecondCluster = false }: LessonKind) => `${resource}.${group} ${inSecondCluster}`;
