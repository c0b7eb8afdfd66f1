import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import {
  type GraphItem,
  kindsInGraph,
  kindsWithDetails,
  labResourcesInGraph,
  toDetailedItem,
  toGraphItem,
} from '../../../graph/index.ts';
import { type Discovery, labGroup, type ServedResource } from '../../cluster/connection/discovery.ts';

/** Other groups may have kinds of the same name. */
const groups: ReadonlySet<string> = new Set([
  '',
  'apps',
  'autoscaling',
  'batch',
  'discovery.k8s.io',
  'networking.k8s.io',
]);

/** The resources that the graph reads: the newest version of each. */
export function resourcesInGraph({ resources, ofGroupKind }: Discovery): readonly ServedResource[] {
  return resources.filter((resource) => {
    const { group, kind, verbs } = resource;
    const isRead =
      group === labGroup
        ? labResourcesInGraph.includes(resource.resource)
        : groups.has(group) && kindsInGraph.includes(kind);
    return isRead && verbs.has('watch') && ofGroupKind(group, kind) === resource;
  });
}

/** Takes from an object what a view needs. Undefined: the view does not show it. */
type ToItem<Item> = (object: KubernetesObject, apiVersion: string, kind: string) => Item | undefined;

interface Waiting {
  readonly object: KubernetesObject;
  readonly apiVersion: string;
  readonly kind: string;
}

/**
 * Collects changes for a panel. A newer change of an object replaces an older one that was not sent yet. take()
 * computes what the graph needs of each object, and leaves out objects that look the same as before.
 */
export class ItemQueue<Item> {
  private readonly toItem: ToItem<Item>;
  private readonly upserts = new Map<string, Waiting>();
  private readonly deletes = new Set<string>();
  /** The objects that the panel has, by uid. */
  private readonly sent = new Map<string, string>();

  constructor(toItem: ToItem<Item>) {
    this.toItem = toItem;
  }

  upsert(object: KubernetesObject, apiVersion: string, kind: string): void {
    const uid = object.metadata.uid ?? '';
    this.deletes.delete(uid);
    this.upserts.set(uid, { object, apiVersion, kind });
  }

  delete(uid: string): void {
    this.upserts.delete(uid);
    this.deletes.add(uid);
  }

  get isEmpty(): boolean {
    return this.upserts.size === 0 && this.deletes.size === 0;
  }

  /**
   * Returns at most countMax changed objects, oldest first, and all deleted ones. If both lists are empty, there is
   * nothing to send.
   */
  take(countMax: number): { readonly upserted: readonly Item[]; readonly deleted: readonly string[] } {
    const deleted = [...this.deletes].filter((uid) => this.sent.delete(uid));
    this.deletes.clear();
    const upserted: Item[] = [];
    let looked = 0;
    for (const [uid, { object, apiVersion, kind }] of this.upserts) {
      if (looked++ >= countMax) break;
      this.upserts.delete(uid);
      const item = this.toItem(object, apiVersion, kind);
      if (item === undefined) continue;
      const text = JSON.stringify(item);
      if (this.sent.get(uid) === text) continue;
      this.sent.set(uid, text);
      upserted.push(item);
    }
    return { upserted, deleted };
  }
}

/** Details end above the first number of pods, nodes and Services, and come back at the second. */
const detailsEndAbove = 200;
const detailsResumeAt = 150;

/** The queue of the view *Apps*. Its items have details while the cluster is small. */
export class GraphQueue extends ItemQueue<GraphItem> {
  /** The objects that can have details, by uid. They are sent again when the cluster has shrunk. */
  private readonly detailed = new Map<string, Waiting>();
  private isSmall = true;

  constructor() {
    super((object, apiVersion, kind) => (this.isSmall ? toDetailedItem : toGraphItem)(object, apiVersion, kind));
  }

  override upsert(object: KubernetesObject, apiVersion: string, kind: string): void {
    super.upsert(object, apiVersion, kind);
    if (kindsWithDetails.has(kind)) this.detailed.set(object.metadata.uid ?? '', { object, apiVersion, kind });
    if (this.detailed.size > detailsEndAbove) this.isSmall = false;
  }

  override delete(uid: string): void {
    super.delete(uid);
    this.detailed.delete(uid);
    if (this.isSmall || this.detailed.size > detailsResumeAt) return;
    this.isSmall = true;
    for (const { object, apiVersion, kind } of this.detailed.values()) super.upsert(object, apiVersion, kind);
  }
}
