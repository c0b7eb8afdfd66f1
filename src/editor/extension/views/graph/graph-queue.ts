import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { type GraphItem, isBoxlessKind, isCoreKind, toGraphItem } from '../../../graph/index.ts';

interface Source {
  readonly object: KubernetesObject;
  readonly apiVersion: string;
  readonly kind: string;
}

/** The kinds that count for the size of a cluster. */
const countedKinds: ReadonlySet<string> = new Set(['Pod', 'Node', 'Service']);
/** A cluster is no longer small above the first number of pods, nodes and Services, and is again at the second. */
const smallEndsAbove = 200;
const smallResumesAt = 150;

/**
 * Collects changes for the panel. A newer change of an object replaces an older one that was not sent yet. Items have
 * details while the cluster is small, and those with a box also while the boxes are drawn.
 */
export class GraphQueue {
  private readonly upserts = new Map<string, Source>();
  /** By uid. One that only comes from the end of a watch has that watch's kind. */
  private readonly deletes = new Map<string, string | undefined>();
  /** The items that the panel has, as JSON, by uid. */
  private readonly sent = new Map<string, string>();
  /** The objects whose item had no details, by uid. They are sent again when details are wanted. */
  private readonly brief = new Map<string, Source>();
  private readonly counted = new Set<string>();
  private isSmall = true;
  private drawsBoxes = false;

  get hasUpserts(): boolean {
    return this.upserts.size > 0;
  }

  upsert(object: KubernetesObject, apiVersion: string, kind: string): void {
    const uid = object.metadata.uid ?? '';
    const source = { object, apiVersion, kind };
    this.deletes.delete(uid);
    this.brief.delete(uid);
    this.upserts.set(uid, source);
    if (countedKinds.has(kind) && isCoreKind(source)) this.counted.add(uid);
    if (this.counted.size > smallEndsAbove) this.isSmall = false;
  }

  delete(uid: string, unwatchedKind?: string): void {
    this.upserts.delete(uid);
    this.brief.delete(uid);
    this.counted.delete(uid);
    this.deletes.set(uid, unwatchedKind);
    if (this.isSmall || this.counted.size > smallResumesAt) return;
    this.isSmall = true;
    this.addMissingDetails();
  }

  setDrawsBoxes(drawsBoxes: boolean): void {
    this.drawsBoxes = drawsBoxes;
    this.addMissingDetails();
  }

  /** Looks at countMax objects, oldest first. Returns the items of those that look different than before. */
  takeUpserts(countMax: number): readonly GraphItem[] {
    const items: GraphItem[] = [];
    let looked = 0;
    for (const [uid, source] of this.upserts) {
      if (looked++ >= countMax) break;
      this.upserts.delete(uid);
      const isDetailed = this.wantsDetailsOf(source);
      if (!isDetailed) this.brief.set(uid, source);
      const item = toGraphItem(source.object, source.apiVersion, source.kind, isDetailed);
      const text = JSON.stringify(item);
      if (this.sent.get(uid) === text) continue;
      this.sent.set(uid, text);
      items.push(item);
    }
    return items;
  }

  /** Returns the uids of all deleted objects that the panel has. Those of `lateKinds` wait for the kind's new list. */
  takeDeletes(lateKinds: readonly string[] = []): readonly string[] {
    const deleted: string[] = [];
    for (const [uid, unwatchedKind] of this.deletes) {
      if (unwatchedKind !== undefined && lateKinds.includes(unwatchedKind)) continue;
      this.deletes.delete(uid);
      if (this.sent.delete(uid)) deleted.push(uid);
    }
    return deleted;
  }

  private wantsDetailsOf(source: Source): boolean {
    return this.isSmall || (this.drawsBoxes && !isBoxlessKind(source));
  }

  private addMissingDetails(): void {
    for (const [uid, source] of this.brief) {
      if (!this.wantsDetailsOf(source)) continue;
      this.brief.delete(uid);
      this.upserts.set(uid, source);
    }
  }
}
