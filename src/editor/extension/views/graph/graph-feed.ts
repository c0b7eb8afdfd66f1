import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { type Disposable, jsonEqual } from '../../../../base/index.ts';
import { graphBatchMax, type GraphObjects } from '../../../protocol/index.ts';
import { type Listing, noListing } from '../../../graph/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { GraphQueue } from './graph-queue.ts';

/** After a message, changes are collected for so long. The panel draws no more often. */
const frameMs = 16;

/** Sends objects to the graph in small batches: first all of them, and then each change as soon as it can be drawn. */
export class GraphFeed implements Disposable {
  private readonly clock: Clock;
  private readonly post: (message: GraphObjects) => void;
  private readonly queue = new GraphQueue();
  private timer: Disposable | undefined;
  private isFirst = true;
  private isVisible = true;
  /** listed: the queue has got all objects of the core kinds. live: the panel has got them, too. */
  private phase: 'listing' | 'listed' | 'live' | 'ended' = 'listing';
  private drawsBoxes = false;
  private listing = noListing;
  private lateKinds: readonly string[] = [];
  /** Undefined if the panel has dropped its own. */
  private sentListing: Listing | undefined = noListing;

  constructor(clock: Clock, post: (message: GraphObjects) => void) {
    this.clock = clock;
    this.post = post;
  }

  upsert(object: KubernetesObject, apiVersion: string, kind: string): void {
    this.queue.upsert(object, apiVersion, kind);
    this.sendIn(0);
  }

  /** unwatchedKind: the object may still exist, but the watch of this kind has ended. */
  delete(uid: string, unwatchedKind?: string): void {
    this.queue.delete(uid, unwatchedKind);
    this.sendIn(0);
  }

  /** Call this when all objects of the core kinds have been added. */
  endList(): void {
    if (this.phase === 'listing') this.phase = 'listed';
    this.sendIn(0);
  }

  /** Says whether the panel draws boxes, which need the details of all objects. */
  setDrawsBoxes(drawsBoxes: boolean): void {
    this.drawsBoxes = drawsBoxes;
    this.queue.setDrawsBoxes(drawsBoxes);
    this.sentListing = undefined;
    this.setListing(noListing);
  }

  /**
   * The panel gets a complete listing only after the objects that were added before it. lateKinds: those whose lists
   * are still under way. They keep the boxes of their last watch.
   */
  setListing(listing: Listing, lateKinds: readonly string[] = []): void {
    this.listing = listing;
    this.lateKinds = lateKinds;
    this.sendIn(0);
  }

  /** Changes wait while nobody sees the panel. */
  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible;
    this.sendIn(0);
  }

  dispose(): void {
    this.phase = 'ended';
    this.timer?.dispose();
  }

  private sendIn(delayMs: number): void {
    if (this.isVisible && this.phase !== 'ended') this.timer ??= this.clock.schedule(delayMs, () => this.send());
  }

  private send(): void {
    this.timer = undefined;
    if (!this.isVisible) return;
    const upserted = this.queue.takeUpserts(graphBatchMax);
    // A new list takes back most of the deletions from the end of the last watch, so their boxes must stay meanwhile.
    const isListingAgain = this.drawsBoxes && !this.listing.isComplete;
    const deleted = isListingAgain ? [] : this.queue.takeDeletes(this.lateKinds);
    const listing = this.takeListing();
    const endsList = this.phase === 'listed' && !this.queue.hasUpserts;
    if (endsList) this.phase = 'live';

    const hasNews = upserted.length > 0 || deleted.length > 0 || listing !== undefined || endsList;
    if (hasNews) {
      this.post({ type: 'objects', reset: this.isFirst, upserted, deleted, more: this.phase !== 'live', listing });
      this.isFirst = false;
    }
    if (this.queue.hasUpserts) this.sendIn(0);
    else if (hasNews && this.phase === 'live') this.sendIn(frameMs);
  }

  private takeListing(): Listing | undefined {
    const { listing } = this;
    if ((listing.isComplete && this.queue.hasUpserts) || jsonEqual(listing, this.sentListing)) return undefined;
    this.sentListing = listing;
    return listing;
  }
}
