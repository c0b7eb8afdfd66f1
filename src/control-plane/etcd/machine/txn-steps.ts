import type { Answer, Delete, Put, Read, ReviveValue, Step } from '../commands.ts';
import { deleteEvent, putEvent } from '../mvcc/history.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import type { Change, StoreEvent } from '../store.ts';
import { holds, read } from './read.ts';

/** A step in which each transaction has chosen its branch. */
export type Decided =
  | Read
  | Put
  | Delete
  | { readonly type: 'transaction'; readonly succeeded: boolean; readonly steps: readonly Decided[] };

/** Evaluates all conditions before any change, also those of inner transactions. etcd: compareToPath. */
export function decide(step: Step, mvcc: Mvcc): Decided {
  if (step.type !== 'transaction') return step;
  const succeeded = step.conditions.every((condition) => holds(mvcc, condition));
  const steps = (succeeded ? step.success : step.failure).map((inner) => decide(inner, mvcc));
  return { type: 'transaction', succeeded, steps };
}

/** What will be done, in order. */
export function chosenSteps(decided: Decided): readonly (Read | Put | Delete)[] {
  return decided.type === 'transaction' ? decided.steps.flatMap(chosenSteps) : [decided];
}

/** The next revision while it is written. Each step sees what the steps before it did. */
export class Draft {
  private readonly mvcc: Mvcc;
  private readonly revive: ReviveValue;
  private readonly events: StoreEvent[] = [];

  constructor(mvcc: Mvcc, revive: ReviveValue) {
    this.mvcc = mvcc;
    this.revive = revive;
  }

  /** The steps must have been checked, because nothing can be undone. A read of a forgotten revision finds nothing. */
  run(step: Decided): Answer<Step> {
    switch (step.type) {
      case 'read':
        if ((step.revision ?? 0) > 0 && (step.revision ?? 0) < this.mvcc.compactRevision)
          return { type: 'read', revision: this.revision, items: [], count: 0, more: false };
        return read(this.mvcc, step, this.revision);
      case 'put':
        return this.put(step);
      case 'delete': {
        const previous = this.mvcc.range(step, this.revision).items;
        for (const item of previous) this.stage(deleteEvent(item, this.mvcc.revision + 1));
        return { type: 'delete', revision: this.revision, previous };
      }
      case 'transaction': {
        const answers = step.steps.map((inner) => this.run(inner));
        return { type: 'transaction', revision: this.revision, succeeded: step.succeeded, answers };
      }
    }
  }

  /** Returns undefined if nothing has changed. */
  commit(): Change | undefined {
    return this.events.length === 0 ? undefined : this.mvcc.commit(this.events.slice());
  }

  private get revision(): number {
    return this.mvcc.revision + (this.events.length === 0 ? 0 : 1);
  }

  private put({ key, value, lease }: Put): Answer<Put> {
    const revision = this.mvcc.revision + 1;
    const previous = this.mvcc.head(key);
    const stored = this.revive(value ?? previous?.value.bytes() ?? new Uint8Array(), revision);
    const event = putEvent(key, stored, revision, previous, lease === 'keep' ? previous?.lease : lease);
    this.stage(event);
    return { type: 'put', revision, previous, written: event.keyValue };
  }

  private stage(event: StoreEvent): void {
    this.mvcc.stage(event);
    this.events.push(event);
  }
}
