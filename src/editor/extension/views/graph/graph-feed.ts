import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../../base/index.ts';
import { graphBatchMax, type GraphHostMessage, type GraphObjects } from '../../../protocol/index.ts';
import type { GraphItem } from '../../../graph/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { GraphQueue, type ItemQueue } from './graph-objects.ts';

/** After a message, changes are collected for so long. The panel draws no more often. */
const frameMs = 16;

type Batch<Item> = Omit<GraphObjects, 'type' | 'upserted'> & { readonly upserted: readonly Item[] };

/** Sends objects to the graph in small batches: first all of them, and then each change as soon as it can be drawn. */
export class BatchFeed<Item> implements Disposable {
  private readonly clock: Clock;
  private readonly post: (batch: Batch<Item>) => void;
  private readonly queue: ItemQueue<Item>;
  private timer: Disposable | undefined;
  private isFirst = true;
  private isVisible = true;
  /** listed: the queue has got all objects. live: the panel has got them, too. */
  private phase: 'listing' | 'listed' | 'live' | 'ended' = 'listing';

  constructor(clock: Clock, queue: ItemQueue<Item>, post: (batch: Batch<Item>) => void) {
    this.queue = queue;
    this.clock = clock;
    this.post = post;
  }

  upsert(object: KubernetesObject, apiVersion: string, kind: string): void {
    this.queue.upsert(object, apiVersion, kind);
    this.sendIn(0);
  }

  delete(uid: string): void {
    this.queue.delete(uid);
    this.sendIn(0);
  }

  /** Call this when all objects that exist have been added. */
  endList(): void {
    if (this.phase === 'listing') this.phase = 'listed';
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
    const { upserted, deleted } = this.queue.take(graphBatchMax);
    const endsList = this.phase === 'listed' && this.queue.isEmpty;
    if (endsList) this.phase = 'live';
    const hasNews = upserted.length > 0 || deleted.length > 0 || endsList;
    if (hasNews) {
      this.post({ reset: this.isFirst, upserted, deleted, more: this.phase !== 'live' });
      this.isFirst = false;
    }
    if (!this.queue.isEmpty) this.sendIn(0);
    else if (hasNews && this.phase === 'live') this.sendIn(frameMs);
  }
}

/** The feed of the view *Apps*. */
export class GraphFeed extends BatchFeed<GraphItem> {
  constructor(clock: Clock, post: (message: GraphHostMessage) => void) {
    super(clock, new GraphQueue(), (batch) => post({ type: 'objects', ...batch }));
  }
}
