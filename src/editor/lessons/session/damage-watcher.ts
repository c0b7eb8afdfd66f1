import { type Disposable, DisposableStore } from '../../../base/index.ts';
import { type Damage, findDamage, isNamespaceOf, itemsAfterStep, type LabContents } from '../damage/find-damage.ts';
import { type InventoryItem, isManaged, toInventoryItem } from '../damage/inventory.ts';
import type { LessonContext } from '../damage/step-effects.ts';
import type { LessonStep } from '../lesson.ts';
import type { LessonSessionOptions, WatchedKind } from './session-options.ts';
import { isShownStepDone, type SessionState, type SessionStore } from './session-state.ts';

/** Limits the stored progress, and the search for what a step needs. */
const itemsPerKindMax = 100;

/**
 * Keeps the inventory of a session, and reports what the shown step misses of it. The inventory changes only between
 * steps, so the learner may delete their tries at the open one.
 */
export class DamageWatcher implements Disposable {
  private readonly options: LessonSessionOptions;
  private readonly store: SessionStore;
  private handlers = new DisposableStore();
  private kinds: readonly WatchedKind[] = [];
  /** True if no step had begun when the scene was set. All that its namespace has is then the lesson's. */
  private isUntouched = false;

  constructor(options: LessonSessionOptions, store: SessionStore) {
    this.options = options;
    this.store = store;
  }

  /** Starts to watch a scene that is set. `onChange` has to lead to a call of `review`. */
  follow(onChange: () => void): void {
    const state = this.store.state();
    const begun = state.lesson.steps.filter(({ id }) => id === state.progress.baseline?.stepId);
    this.isUntouched = !begun.some(usesLab) && finishedWork(state).length === 0;
    this.handlers.dispose();
    this.handlers = new DisposableStore();
    this.kinds = this.options.scene.watchInventory?.() ?? [];
    for (const { informer } of this.kinds) {
      this.handlers.add(informer.addEventHandler({ onBatchEnd: onChange }));
      informer.waitForSync().then(onChange, () => undefined);
    }
  }

  /** Call it before each evaluation. */
  review(): void {
    const namespaces = this.kinds.find(({ kind }) => kind === 'Namespace')?.informer.lister;
    const labUid = namespaces?.get(undefined, 'default')?.metadata.uid;
    if (labUid === undefined || this.kinds.some(({ informer }) => !informer.hasSynced)) return;

    this.updateInventory(labUid);
    const damage = this.findDamage(labUid);
    if (!isSame(damage, this.store.state().damage)) this.store.dispatch({ type: 'damageChanged', damage });
  }

  dispose(): void {
    this.handlers.dispose();
  }

  private updateInventory(labUid: string): void {
    const state = this.store.state();
    const { lesson, progress, scene } = state;
    const known = progress.inventory?.labUid === labUid ? progress.inventory.items : undefined;
    if (scene !== 'set' || progress.isCleanedUp || (known && progress.baseline)) return;

    const lab: LabContents = { live: this.listLive(), gone: this.listGone(known ?? []) };
    const ownsAll = this.isUntouched && lesson.namespace !== 'default';
    const isOfScene = (item: InventoryItem): boolean =>
      isNamespaceOf(item, lesson) || (ownsAll && item.namespace === lesson.namespace);
    const items = finishedWork(state)
      .slice(known ? -1 : 0)
      .reduce((now, step) => itemsAfterStep(now, step, this.context, lab), known ?? lab.live.filter(isOfScene));
    if (!isSame(items, known))
      this.store.dispatch({ type: 'progressChanged', progress: { ...progress, inventory: { labUid, items } } });
  }

  private findDamage(labUid: string): Damage | undefined {
    const state = this.store.state();
    const { lesson, step, scene } = state;
    const { inventory, isCleanedUp } = state.progress;
    if (inventory?.labUid !== labUid || isCleanedUp) return undefined;
    // The scene has made the namespace again.
    const own = inventory.items.filter((item) => isNamespaceOf(item, lesson));
    if (scene === 'lost' && own.length > 0) return { deleted: own, affectedChecks: [] };

    const isAtWork = scene === 'set' && usesLab(step) && !isShownStepDone(state);
    const gone = isAtWork ? this.listGone(inventory.items) : [];
    return gone.length === 0 ? undefined : findDamage(step, this.context, { live: this.listLive(), gone });
  }

  private get context(): LessonContext {
    const { lesson, progress } = this.store.state();
    return { lesson, progress, kinds: this.kinds, readFile: (path) => this.options.reach.readFile?.(path) };
  }

  private listLive(): readonly InventoryItem[] {
    return this.kinds.flatMap(({ kind, informer }) =>
      informer.lister
        .list((object) => object.metadata.deletionTimestamp === undefined && !isManaged(object, kind))
        .slice(0, itemsPerKindMax)
        .map((object) => toInventoryItem(object, kind, object.metadata.namespace)),
    );
  }

  private listGone(items: readonly InventoryItem[]): readonly InventoryItem[] {
    return items.filter(({ kind, namespace, name }) => {
      const lister = this.kinds.find((watched) => watched.kind === kind)?.informer.lister;
      const object = lister?.get(namespace, name);
      return lister !== undefined && (object === undefined || object.metadata.deletionTimestamp !== undefined);
    });
  }
}

const usesLab = ({ checks, commands }: LessonStep): boolean => checks.length + commands.length > 0;

/** The steps with work in the lab, in the order in which they were finished. */
const finishedWork = ({ lesson, progress }: SessionState): readonly LessonStep[] =>
  progress.doneSteps.flatMap((id) => lesson.steps.filter((step) => step.id === id && usesLab(step)));

/** Stored progress lacks the fields that are undefined. */
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
