import { type Disposable, Emitter, jsonEqual } from '../../../src/base/index.ts';
import type { GraphItem } from '../../../src/editor/graph/index.ts';
import type { GraphEvent, GraphEvents, GraphPanelMessage, ObjectRef } from '../../../src/editor/protocol/index.ts';

/** Asks the extension for the last events of the workloads whose cards are open, and keeps its answer. */
export class EventWatch {
  private readonly post: (message: GraphPanelMessage) => void;
  private readonly changes = new Emitter<void>();
  private readonly wanted = { apps: [] as readonly ObjectRef[], objects: [] as readonly ObjectRef[] };
  private byUid: GraphEvents['byUid'] = {};

  constructor(post: (message: GraphPanelMessage) => void) {
    this.post = post;
  }

  /** Says which cards a tab has open now. */
  want(tab: keyof typeof this.wanted, items: readonly GraphItem[]): void {
    const refs = items.map(({ apiVersion, kind, namespace = '', name, uid }) => ({
      apiVersion,
      kind,
      namespace,
      name,
      uid,
    }));
    if (jsonEqual(refs, this.wanted[tab])) return;
    this.wanted[tab] = refs;
    const workloads = Object.values(this.wanted).flat();
    // A lesson may hide the events before the card opens again.
    if (workloads.length === 0) this.byUid = {};
    this.post({ type: 'watchEvents', workloads });
  }

  receive({ byUid }: GraphEvents): void {
    this.byUid = byUid;
    this.changes.fire();
  }

  /** Empty until they have arrived, and while a lesson hides them. */
  of({ uid }: GraphItem): readonly GraphEvent[] {
    return this.byUid[uid] ?? [];
  }

  onDidChange(listener: () => void): Disposable {
    return this.changes.event(listener);
  }
}
