import { patternProblem } from '../../../base/index.ts';
import { listCost, mapCost, structCost } from '../cost/prices.ts';
import { type Environment, typeOfTypeName } from '../environment.ts';
import { callFunction, isRegexFunction } from '../functions/call-function.ts';
import type {
  Call,
  Comprehension,
  Expression,
  ListExpression,
  MapExpression,
  StructExpression,
} from '../syntax/expression.ts';
import { conversions } from '../values/convert.ts';
import { CelError, CelList, CelOptional, CelTypeValue, GrowingList, mapKey, type Value } from '../values/value.ts';
import { type Attribute, resolveStep, withQualifier } from './attribute.ts';
import { callStep, equality, logic, notStrictlyFalse, orElse, spending } from './call-steps.ts';
import { listStep, mapStep, structStep } from './collection-steps.ts';
import type { Frame, Step } from './frame.ts';
import { loopStep } from './loop-step.ts';

/** An expression can't become a program, because one of its constants is invalid. */
export class ProgramError extends Error {}

/** A node that is ready to evaluate. Other nodes use its constant or attribute to save steps. */
interface Plan {
  readonly eval: Step;
  readonly constant?: Value;
  readonly attribute?: Attribute;
}

/** Creates the step that evaluates a checked expression. Throws ProgramError. Kubernetes: cel-go, planner.go. */
export function planExpression(expression: Expression, environment: Environment): Step {
  return new Planner(environment).plan(expression).eval;
}

class Planner {
  private readonly environment: Environment;
  /** The loop variables by name. */
  private readonly scope = new Map<string, Step>();
  private slotCount = 0;

  constructor(environment: Environment) {
    this.environment = environment;
  }

  plan(expression: Expression): Plan {
    switch (expression.kind) {
      case 'literal':
        return constantPlan(expression.value);
      case 'ident':
        return this.variable(expression.name);
      case 'select': {
        if (expression.qualifiedName !== undefined) return this.variable(expression.qualifiedName);
        const { field, testOnly } = expression;
        const qualifier = { key: field, computed: undefined, optional: false, testOnly };
        return attributePlan(withQualifier(this.attribute(expression.operand), qualifier), testOnly);
      }
      case 'call':
        return this.call(expression);
      case 'list':
        return this.list(expression);
      case 'map':
        return this.map(expression);
      case 'struct':
        return this.struct(expression);
      case 'comprehension':
        return this.comprehension(expression);
    }
  }

  private variable(name: string): Plan {
    const local = this.scope.get(name);
    if (local !== undefined) return attributePlan({ kind: 'path', base: local, qualifiers: [] });
    if (!this.environment.variables.has(name)) {
      const typeName =
        typeOfTypeName(name)?.parameters[0]?.name ?? (this.environment.struct?.(name) === undefined ? undefined : name);
      if (typeName !== undefined) return constantPlan(new CelTypeValue(typeName));
    }
    const missing = new CelError(`no such attribute(s): ${name}`);
    return attributePlan({
      kind: 'path',
      qualifiers: [],
      base: (frame) => {
        const value = frame.activation(name);
        return value === undefined ? missing : value; // null is a valid value: oldObject when an object is created
      },
    });
  }

  private attribute(expression: Expression): Attribute {
    const plan = this.plan(expression);
    return plan.attribute ?? { kind: 'path', base: plan.eval, qualifiers: [] };
  }

  private call(expression: Call): Plan {
    const { args } = expression;
    const [first, second, third] = args as [Expression, Expression, Expression];
    switch (expression.function) {
      case '_&&_':
        return { eval: logic(this.plan(first).eval, this.plan(second).eval, false) };
      case '_||_':
        return { eval: logic(this.plan(first).eval, this.plan(second).eval, true) };
      case '_?_:_':
        return attributePlan({
          kind: 'conditional',
          condition: this.plan(first).eval,
          whenTrue: this.attribute(second),
          whenFalse: this.attribute(third),
        });
      case '_==_':
        return { eval: equality(this.plan(first).eval, this.plan(second).eval, false) };
      case '_!=_':
        return { eval: equality(this.plan(first).eval, this.plan(second).eval, true) };
      case '_[_]':
        return this.index(first, second, false);
      case '_?._':
      case '_[?_]':
        return this.index(first, second, true);
      case 'or':
      case 'orValue': {
        const optional = this.plan(expression.target as Expression).eval;
        return { eval: orElse(optional, this.plan(first).eval, expression.function === 'orValue') };
      }
      case '@not_strictly_false':
        return { eval: notStrictlyFalse(this.plan(first).eval) };
      default:
        return this.functionCall(expression);
    }
  }

  private index(operand: Expression, index: Expression, optional: boolean): Plan {
    const attribute = this.attribute(operand);
    const plan = this.plan(index);
    const step = plan.attribute === undefined ? plan.eval : resolveStep(plan.attribute);
    const computed = plan.constant === undefined ? step : undefined;
    return attributePlan(withQualifier(attribute, { key: plan.constant, computed, optional, testOnly: false }));
  }

  private functionCall(expression: Call): Plan {
    const { function: name, target, args, overloads = [] } = expression;
    const plans = (target === undefined ? args : [target, ...args]).map((argument) => this.plan(argument));
    const overload = overloads.length === 1 ? (overloads[0] as string) : '';
    const [first, second] = plans;
    if (name in conversions && plans.length === 1 && first?.constant !== undefined) return folded(name, first.constant);
    if (overload === 'in_list' && second?.constant instanceof CelList) {
      const membership = setMembership(first as Plan, second.constant);
      if (membership !== undefined) return membership;
    }
    const problem = isRegexFunction(name) && typeof second?.constant === 'string' && patternProblem(second.constant);
    if (problem) throw new ProgramError(problem);
    const steps = plans.map((plan) => plan.eval);
    return { eval: callStep(name, overload, steps) };
  }

  private list({ elements, optional }: ListExpression): Plan {
    const plans = elements.map((element) => this.plan(element));
    const steps = plans.map((plan) => plan.eval);
    return collectionPlan(plans, listStep(steps, optional), listCost);
  }

  private map(expression: MapExpression): Plan {
    const plans = expression.entries.map(({ key, value, optional }) => ({
      key: this.plan(key),
      value: this.plan(value),
      optional,
    }));
    const parts = plans.flatMap(({ key, value }) => [key, value]);
    const entries = plans.map(({ key, value, optional }) => ({ key: key.eval, value: value.eval, optional }));
    return collectionPlan(parts, mapStep(entries), mapCost);
  }

  private struct({ typeName, fields }: StructExpression): Plan {
    const steps = fields.map(({ name, value, optional }) => ({ name, value: this.plan(value).eval, optional }));
    return { eval: spending(structStep(typeName, this.environment.struct?.(typeName), steps), structCost) };
  }

  /** Plans a loop. The accumulator's first value is computed only when it is needed. Kubernetes: cel-go, evalFold. */
  private comprehension(expression: Comprehension): Plan {
    const range = this.plan(expression.range).eval;
    const initial = this.plan(expression.initial).eval;
    const slot = this.slotCount;
    this.slotCount += 3;
    const growing = expression.initial.kind === 'list' && expression.initial.elements.length === 0;
    const accumulator: Step = (frame) => {
      const known = frame.locals[slot];
      if (known !== undefined) return known;
      const first = initial(frame);
      const value = growing ? new GrowingList([]) : first;
      frame.locals[slot] = value;
      return value;
    };
    const restore = this.bind(expression.accumulator, accumulator);
    const restoreFirst = this.bind(expression.variable, (frame) => frame.locals[slot + 1] as Value);
    const restoreSecond =
      expression.variable2 === ''
        ? undefined
        : this.bind(expression.variable2, (frame) => frame.locals[slot + 2] as Value);
    const condition = this.plan(expression.condition).eval;
    const step = this.plan(expression.step).eval;
    restoreSecond?.();
    restoreFirst();
    const result = this.plan(expression.result).eval;
    restore();
    return { eval: loopStep({ range, condition, step, result }, slot, expression.variable2 !== '') };
  }

  private bind(name: string, base: Step): () => void {
    const before = this.scope.get(name);
    this.scope.set(name, base);
    return () => {
      if (before === undefined) this.scope.delete(name);
      else this.scope.set(name, before);
    };
  }
}

function constantPlan(value: Value): Plan {
  return { eval: () => value, constant: value };
}

/** A list or map of constants is built only once, and costs nothing. */
function collectionPlan(parts: readonly Plan[], build: Step, cost: number): Plan {
  const isConstant = parts.every((part) => part.constant !== undefined);
  return isConstant ? constantPlan(build(undefined as unknown as Frame)) : { eval: spending(build, cost) };
}

/** Reading an attribute costs 1. has() is free, and a conditional costs only what its parts cost. */
function attributePlan(attribute: Attribute, testOnly = false): Plan {
  const resolve = resolveStep(attribute);
  const cost = testOnly || attribute.kind === 'conditional' ? 0 : 1;
  return {
    attribute,
    eval: (frame) => {
      const value = resolve(frame);
      frame.spend(cost);
      return testOnly && value instanceof CelOptional ? value.value !== undefined : value;
    },
  };
}

/** Computes conversions of constants, such as int('3'), only once. */
function folded(name: string, argument: Value): Plan {
  const value = callFunction(name, [argument]);
  if (value instanceof CelError) throw new ProgramError(value.message);
  return constantPlan(value);
}

/** Plans x in [1, 2, 3] as a look-up in a set. It costs only what x costs. */
function setMembership(tested: Plan, list: CelList): Plan | undefined {
  if (list.size === 0) return constantPlan(false);
  const members = new Set<string>();
  for (const member of list.toArray()) {
    const key = member === null ? 'null' : mapKey(member);
    if (key === undefined) return undefined;
    members.add(key);
  }
  return {
    eval: (frame) => {
      const value = tested.eval(frame);
      if (value instanceof CelError) return value;
      const key = value === null ? 'null' : mapKey(value);
      return key !== undefined && members.has(key);
    },
  };
}
