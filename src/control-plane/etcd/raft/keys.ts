import type { Answer, Contents, ReviveValue } from '../commands.ts';
import { Machine, reviveAsBytes } from '../machine/machine.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { quotaBytes } from '../quota.ts';
import { type KeyValue, StoreError } from '../store.ts';
import { WatchHub } from '../watch.ts';
import type { MembersOptions } from './timeouts-and-options.ts';
import type { Proposal } from './proposal.ts';

/** So many keys are read at once for a snapshot. */
const pageKeys = 1000;

/** Contents whose keys can be read once, bit by bit. */
export type LazyContents = Omit<Contents, 'items'> & { readonly items: Iterable<KeyValue> };

/** One member's copy of the state machine, with its watchers. */
export class Keys {
  readonly machine: Machine;
  readonly hub: WatchHub;
  /** The values of the proposal that is being applied, and how many of them were used. */
  private shared: Proposal['values'] = [];
  private sharedCount = 0;

  constructor(contents: Contents, options: MembersOptions) {
    const { revive = reviveAsBytes } = options;
    // All members put the same values in the same order. So the first one revives them for the others.
    const reviveOnce: ReviveValue = (bytes, modRevision) =>
      (this.shared[this.sharedCount++] ??= revive(bytes, modRevision));
    this.machine = Machine.from(contents, { revive: reviveOnce, quotaBytes: options.quotaBytes ?? quotaBytes });
    this.hub = new WatchHub(this.machine.mvcc);
  }

  get revision(): number {
    return this.machine.mvcc.revision;
  }

  /** The contents as they are now, while writes go on. Reading them throws if a compaction passes their revision. */
  lazyContents(): LazyContents {
    return { ...this.machine.withoutKeys(), items: readInPages(this.machine.mvcc, this.revision) };
  }

  /** Applies a committed proposal, and tells the watchers. */
  apply({ command, values }: Proposal): Answer | StoreError {
    this.shared = values;
    this.sharedCount = 0;
    const { answer, change } = this.machine.apply(command);
    if (change !== undefined) this.hub.publish(change);
    return answer;
  }
}

function* readInPages(mvcc: Mvcc, revision: number): Generator<KeyValue> {
  for (let from = ''; ;) {
    if (mvcc.compactRevision > revision) throw new StoreError('compacted');
    const page: KeyValue[] = [];
    for (const item of mvcc.statesFrom(from, revision)) if (page.push(item) === pageKeys) break;
    yield* page;
    if (page.length < pageKeys) return;
    from = `${page.at(-1)?.key}\0`; // the next possible key
  }
}
