import { callCost } from '../cost/actual-cost.ts';
import { callFunction } from '../functions/call-function.ts';
import { celEquals } from '../values/equality.ts';
import { CelError, CelOptional, noSuchOverload, type Value } from '../values/value.ts';
import type { Step } from './frame.ts';

/** && and ||. If one side decides the result, errors on the other side are ignored. */
export function logic(left: Step, right: Step, deciding: boolean): Step {
  return (frame) => {
    const one = left(frame);
    if (one === deciding) return deciding;
    const other = right(frame);
    if (other === deciding) return deciding;
    if (typeof one !== 'boolean') return one instanceof CelError ? one : noSuchOverload;
    if (typeof other !== 'boolean') return other instanceof CelError ? other : noSuchOverload;
    return !deciding;
  };
}

/** == and !=. */
export function equality(left: Step, right: Step, negated: boolean): Step {
  const name = negated ? '_!=_' : '_==_';
  const overload = negated ? 'not_equals' : 'equals';
  return (frame) => {
    const one = left(frame);
    const other = right(frame);
    const equal = celEquals(one, other);
    const unequal = !(one instanceof CelError || other instanceof CelError) && equal !== true;
    const result = negated ? (one instanceof CelError ? one : other instanceof CelError ? other : unequal) : equal;
    frame.spend(callCost(name, overload, [one, other], result));
    return result;
  };
}

/** `or` and, with `unwraps`, `orValue`. The right side is evaluated only for an empty optional. */
export function orElse(left: Step, right: Step, unwraps: boolean): Step {
  return (frame) => {
    const value = left(frame);
    if (!(value instanceof CelOptional)) return value;
    if (value.value === undefined) return right(frame);
    return unwraps ? value.value : value;
  };
}

/** The condition of all() and exists(): an error does not end their loop. */
export function notStrictlyFalse(inner: Step): Step {
  return (frame) => {
    const value = inner(frame);
    frame.spend(1);
    return typeof value === 'boolean' ? value : true;
  };
}

/** Calls a function, and counts its cost. */
export function callStep(name: string, overload: string, steps: readonly Step[]): Step {
  return (frame) => {
    const values: Value[] = [];
    let failure: CelError | undefined;
    for (const step of steps) {
      const value = step(frame);
      values.push(value);
      if (value instanceof CelError) {
        failure ??= value;
        // With three or more arguments, a call stops at the first error and costs nothing.
        if (steps.length > 2) return failure;
      }
    }
    const result = failure ?? callFunction(name, values);
    frame.spend(callCost(name, overload, values, result));
    return result;
  };
}

/** Adds a cost to a step. */
export function spending(build: Step, cost: number): Step {
  return (frame) => {
    const value = build(frame);
    frame.spend(cost);
    return value;
  };
}
