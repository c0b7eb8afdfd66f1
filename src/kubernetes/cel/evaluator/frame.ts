import type { Value } from '../values/value.ts';

/** Finds a variable by name. Returns undefined if it does not exist. */
export type Activation = (name: string) => Value | undefined;

/** The evaluation costs too much. Only the evaluator throws and catches this error. */
export class CostLimitExceeded extends Error {}

/** The state of one evaluation. */
export class Frame {
  readonly activation: Activation;
  /** The values of loop variables. undefined: not evaluated yet. */
  readonly locals: (Value | undefined)[] = [];
  cost = 0;
  private readonly costLimit: number;

  constructor(activation: Activation, costLimit: number) {
    this.activation = activation;
    this.costLimit = costLimit;
  }

  spend(cost: number): void {
    this.cost += cost;
    if (this.cost > this.costLimit) throw new CostLimitExceeded();
  }
}

/** One step of a program. */
export type Step = (frame: Frame) => Value;
