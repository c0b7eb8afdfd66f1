import { typeOfTypeName } from '../environment.ts';
import { callFunction, isRegexFunction } from '../functions/call-function.ts';
import { compileRegex, RegexError } from '../../base/index.ts';
import type { Environment } from '../environment.ts';
import type {
  Call,
  Comprehension,
  Expression,
  ListExpression,
  MapExpression,
  StructExpression,
} from '../syntax/expression.ts';
import { celEquals } from '../values/equality.ts';
import {
  CelError,
  CelList,
  CelMap,
  CelOptional,
  CelTypeValue,
  GrowingList,
  mapKey,
  noSuchOverload,
  typeNameOf,
  type Value,
  ValueList,
  ValueMap,
} from '../values/value.ts';
import { conversions } from '../values/convert.ts';
import { type Attribute, resolveStep, withQualifier } from './attribute.ts';
import { callCost } from './call-cost.ts';
import type { Frame, Step } from './frame.ts';

const listCost = 10;
const mapCost = 30;
const structCost = 40;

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
        return attributePlan(
          withQualifier(this.attribute(expression.operand), {
            key: field,
            computed: undefined,
            optional: false,
            testOnly,
          }),
          testOnly,
        );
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
      case 'orValue':
        return {
          eval: orElse(
            this.plan(expression.target as Expression).eval,
            this.plan(first).eval,
            expression.function === 'orValue',
          ),
        };
      case '@not_strictly_false':
        return { eval: notStrictlyFalse(this.plan(first).eval) };
      default:
        return this.functionCall(expression);
    }
  }

  private index(operand: Expression, index: Expression, optional: boolean): Plan {
    const attribute = this.attribute(operand);
    const plan = this.plan(index);
    const computed =
      plan.constant === undefined
        ? plan.attribute === undefined
          ? plan.eval
          : resolveStep(plan.attribute)
        : undefined;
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
    if (isRegexFunction(name) && typeof second?.constant === 'string') checkPattern(second.constant);
    return {
      eval: callStep(
        name,
        overload,
        plans.map((plan) => plan.eval),
      ),
    };
  }

  private list(expression: ListExpression): Plan {
    const plans = expression.elements.map((element) => this.plan(element));
    const { optional } = expression;
    const build = (frame: Frame): Value => {
      const elements: Value[] = [];
      for (let index = 0; index < plans.length; index++) {
        const value = (plans[index] as Plan).eval(frame);
        if (value instanceof CelError) return value;
        if (!optional.has(index)) elements.push(value);
        else if (!(value instanceof CelOptional))
          return new CelError(`cannot initialize optional list element from non-optional value ${typeNameOf(value)}`);
        else if (value.value !== undefined) elements.push(value.value);
      }
      return new ValueList(elements);
    };
    if (plans.every((plan) => plan.constant !== undefined)) return constantPlan(build(undefined as unknown as Frame));
    return { eval: spending(build, listCost) };
  }

  private map(expression: MapExpression): Plan {
    const entries = expression.entries.map(({ key, value, optional }) => ({
      key: this.plan(key),
      value: this.plan(value),
      optional,
    }));
    const build = (frame: Frame): Value => {
      const pairs = new Map<string, readonly [Value, Value]>();
      for (const entry of entries) {
        const key = entry.key.eval(frame);
        if (key instanceof CelError) return key;
        let value = entry.value.eval(frame);
        if (value instanceof CelError) return value;
        const name = mapKey(key);
        if (name === undefined) return new CelError(`unsupported key type: ${typeNameOf(key)}`);
        if (entry.optional) {
          if (!(value instanceof CelOptional))
            return new CelError(
              `cannot initialize optional entry '${name.slice(1)}' from non-optional value ${typeNameOf(value)}`,
            );
          if (value.value === undefined) {
            pairs.delete(name);
            continue;
          }
          value = value.value;
        }
        pairs.set(name, [key, value]);
      }
      return new ValueMap(pairs);
    };
    if (entries.every((entry) => entry.key.constant !== undefined && entry.value.constant !== undefined))
      return constantPlan(build(undefined as unknown as Frame));
    return { eval: spending(build, mapCost) };
  }

  private struct(expression: StructExpression): Plan {
    const struct = this.environment.struct?.(expression.typeName);
    const fields = expression.fields.map(({ name, value, optional }) => ({
      name,
      step: this.plan(value).eval,
      optional,
    }));
    const build = (frame: Frame): Value => {
      const values = new Map<string, Value>();
      for (const field of fields) {
        let value = field.step(frame);
        if (value instanceof CelError) return value;
        if (field.optional) {
          if (!(value instanceof CelOptional))
            return new CelError(
              `cannot initialize optional entry '${field.name}' from non-optional value ${typeNameOf(value)}`,
            );
          if (value.value === undefined) {
            values.delete(field.name);
            continue;
          }
          value = value.value;
        }
        values.set(field.name, value);
      }
      return struct?.create?.(values) ?? new CelError(`unknown type '${expression.typeName}'`);
    };
    return { eval: spending(build, structCost) };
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
    const two = expression.variable2 !== '';
    return {
      eval: (frame) => {
        const over = range(frame);
        if (over instanceof CelError) return over;
        frame.locals[slot] = undefined;
        const failure = iterate(over, two, (one, other) => {
          frame.locals[slot + 1] = one;
          frame.locals[slot + 2] = other;
          if (condition(frame) === false) return false;
          frame.locals[slot] = step(frame);
          return true;
        });
        return failure ?? finished(result(frame));
      },
    };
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

/** && and ||. If one side decides the result, errors on the other side are ignored. */
function logic(left: Step, right: Step, deciding: boolean): Step {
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

function equality(left: Step, right: Step, negated: boolean): Step {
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

function orElse(left: Step, right: Step, unwraps: boolean): Step {
  return (frame) => {
    const value = left(frame);
    if (!(value instanceof CelOptional)) return value;
    if (value.value === undefined) return right(frame);
    return unwraps ? value.value : value;
  };
}

function notStrictlyFalse(inner: Step): Step {
  return (frame) => {
    const value = inner(frame);
    frame.spend(1);
    return typeof value === 'boolean' ? value : true;
  };
}

function callStep(name: string, overload: string, steps: readonly Step[]): Step {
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

function spending(build: Step, cost: number): Step {
  return (frame) => {
    const value = build(frame);
    frame.spend(cost);
    return value;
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
  for (let index = 0; index < list.size; index++) {
    const member = list.get(index);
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

function checkPattern(pattern: string): void {
  try {
    compileRegex(pattern);
  } catch (error) {
    if (error instanceof RegexError) throw new ProgramError(error.message);
    throw error;
  }
}

function iterate(over: Value, two: boolean, visit: (one: Value, other: Value) => boolean): CelError | undefined {
  if (over instanceof CelList) {
    for (let index = 0; index < over.size; index++) {
      const element = over.get(index);
      if (!(two ? visit(BigInt(index), element) : visit(element, null))) break;
    }
    return undefined;
  }
  if (over instanceof CelMap) {
    for (const key of over.keys()) if (!visit(key, two ? (over.find(key) ?? null) : null)) break;
    return undefined;
  }
  return two
    ? new CelError(`unsupported comprehension range type: ${goTypeOf(over)}`)
    : new CelError(`got '${goTypeOf(over)}', expected iterable type`);
}

/** Go's name for the type of a value that is not a list or map. */
function goTypeOf(value: Value): string {
  const names: Readonly<Record<string, string>> = {
    string: 'types.String',
    int: 'types.Int',
    uint: 'types.Uint',
    double: 'types.Double',
    bool: 'types.Bool',
    bytes: 'types.Bytes',
    null_type: 'types.Null',
    'google.protobuf.Duration': 'types.Duration',
    'google.protobuf.Timestamp': 'types.Timestamp',
    type: '*types.Type',
    optional_type: '*types.Optional',
  };
  return names[typeNameOf(value)] ?? typeNameOf(value);
}

/** Makes a list that a loop has built read-only. */
function finished(value: Value): Value {
  return value instanceof GrowingList ? new ValueList(value.elements) : value;
}
