import type { Answer, Contents, ReviveValue } from '../commands.ts';
import { Machine, reviveAsBytes } from '../machine/machine.ts';
import { quotaBytes } from '../quota.ts';
import type { StoreError } from '../store.ts';
import { WatchHub } from '../watch.ts';
import type { MembersOptions } from './options.ts';
import type { Proposal } from './proposal.ts';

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

  /** Applies a committed proposal, and tells the watchers. */
  apply({ command, values }: Proposal): Answer | StoreError {
    this.shared = values;
    this.sharedCount = 0;
    const { answer, change } = this.machine.apply(command);
    if (change !== undefined) this.hub.publish(change);
    return answer;
  }
}
