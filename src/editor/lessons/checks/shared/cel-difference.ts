// Finds out why an expression of CEL is false, by evaluating its parts. Loaded with the evaluator.
import { type Message, message } from '../../../../base/index.ts';
import {
  type Activation,
  CelError,
  CelList,
  CelMap,
  type Checked,
  type Expression,
  programOf,
  type Value,
} from '../../../../kubernetes/cel/index.ts';

/** One entry for each condition that fails. Undefined: it can't be put into words. */
type Differences = readonly (Message | undefined)[];

interface Scope {
  readonly variables: Activation;
  evaluate(node: Expression, variables: Activation): Value;
}

/** One explanation evaluates at most so many parts, each at this cost. */
const limits = { parts: 300, cost: 10_000, quotedLength: 80, quotedItems: 8 } as const;

/** By operator: says that a field has one value, and what it should have. */
const comparisons: Readonly<Record<string, (...values: readonly string[]) => Message>> = {
  '_==_': (...values) => message('The field “{0}” is set to {1}, but the goal is {2}.', ...values),
  '_<=_': (...values) => message('The field “{0}” is set to {1}, but the goal is at most {2}.', ...values),
  '_>=_': (...values) => message('The field “{0}” is set to {1}, but the goal is at least {2}.', ...values),
  '@in': (...values) => message('The field “{0}” is set to {1}, but the goal is one of {2}.', ...values),
};

/** Says that a switch is off, or on. */
const switchStates = {
  off: (...values: readonly string[]): Message => message('The field “{0}” is still turned off.', ...values),
  on: (...values: readonly string[]): Message => message('The field “{0}” is still turned on.', ...values),
} as const;

/** Names the first field that keeps an expression from being true. In a list, it looks at the closest item. */
export function describeDifference(checked: Checked, variables: Activation): Message | undefined {
  let partsLeft: number = limits.parts;
  const evaluate = (expression: Expression, bound: Activation): Value => {
    const program = partsLeft-- > 0 ? programOf({ ...checked, expression }) : '';
    const outcome = typeof program === 'string' ? undefined : program.evaluate(bound, limits.cost);
    if (outcome?.exceeded === false) return outcome.value;
    partsLeft = -1;
    return true; // ends the search
  };
  const found = differences(checked.expression, { variables, evaluate }).find(Boolean);
  return partsLeft < 0 ? undefined : found;
}

function differences(node: Expression, scope: Scope): Differences {
  if (scope.evaluate(node, scope.variables) === true) return [];
  if (node.kind === 'comprehension') return loopDifferences(node, scope);
  if (node.kind === 'select') return [node.testOnly ? absence(node) : compare('_==_', node, true, scope)];
  if (node.kind !== 'call') return [undefined];
  if (node.function === '_&&_') return node.args.flatMap((part) => differences(part, scope));
  if (node.function === '_||_') return closest(node.args.map((part) => differences(part, scope)));
  const [left, right] = node.args;
  if (left === undefined || right === undefined) return [undefined];
  if (node.function === '@in' && left.kind === 'literal') {
    const [field, item] = [fieldName(right), quote(left.value)];
    return [field && item ? message('The field “{0}” does not contain {1} yet.', field, item) : undefined];
  }
  const isCompareTo =
    left.kind === 'call' && left.function === 'compareTo' && right.kind === 'literal' && right.value === 0n;
  const [field = left, wanted = right] = isCompareTo ? [left.target, left.args[0]] : [];
  return [compare(node.function, unconverted(field), scope.evaluate(unconverted(wanted), scope.variables), scope)];
}

/** For `all` and `exists`. */
function loopDifferences(
  { range, step, variable, variable2 }: Expression & { kind: 'comprehension' },
  scope: Scope,
): Differences {
  const test = step.kind === 'call' && ['_&&_', '_||_'].includes(step.function) ? step.args[1] : undefined;
  if (test === undefined || variable2 !== '') return [undefined];
  const items = scope.evaluate(range, scope.variables);
  if (items instanceof CelError || (items instanceof CelList && items.size === 0))
    return [absence(range.kind === 'list' && range.elements.length === 1 ? (range.elements[0] ?? range) : range)];
  if (!(items instanceof CelList)) return [undefined];
  const ofItem = (item: Value) =>
    differences(test, { ...scope, variables: (name) => (name === variable ? item : scope.variables(name)) });
  // Of equally close items, one that has the field comes first.
  return closest(
    items
      .toArray()
      .map(ofItem)
      .toSorted((a, b) => countWrongValues(b) - countWrongValues(a)),
  );
}

const countWrongValues = (found: Differences): number =>
  found.filter((one) => Object.values({ ...comparisons, ...switchStates }).some((say) => say().text === one?.text))
    .length;

function closest(choices: readonly Differences[]): Differences {
  return choices.filter((one) => one.length > 0).toSorted((a, b) => a.length - b.length)[0] ?? [undefined];
}

function compare(operator: string, node: Expression, wanted: Value, scope: Scope): Message | undefined {
  // An empty choice stands for a field that is left out, which is no value to aim at.
  const [choice, other] =
    operator === '@in' && wanted instanceof CelList ? wanted.toArray().filter((one) => one !== '') : [];
  if (choice !== undefined && other === undefined) return compare('_==_', node, choice, scope);

  const [field, goal] = [fieldName(node), quote(wanted)];
  if (field === undefined || goal === undefined) return undefined;
  const value = scope.evaluate(node, scope.variables);
  if (value instanceof CelError)
    return operator === '_==_'
      ? message('The field “{0}” is not set yet. The goal is {1}.', field, goal)
      : absence(node);
  if (operator === '_==_' && typeof value === 'boolean' && wanted === !value)
    return switchStates[value ? 'on' : 'off'](field);
  const actual = quote(value);
  if (actual === goal) return comparisons[operator]?.(field, withType(value), withType(wanted));
  return actual === undefined ? undefined : comparisons[operator]?.(field, actual, goal);
}

function absence(node: Expression): Message | undefined {
  const field = fieldName(node);
  return field === undefined ? undefined : message('The field {0} is missing.', field);
}

const unconverted = (node: Expression): Expression =>
  node.kind === 'call' && ['quantity', 'string', 'int'].includes(node.function) ? (node.args[0] ?? node) : node;

/** The last keys of a field's path. Undefined for a computed value, and for the status, which a learner does not write. */
function fieldName(node: Expression): string | undefined {
  const keys = keysOf(node) ?? [];
  return keys.length === 0 || keys[0] === 'status' ? undefined : keys.slice(-3).join('.');
}

function keysOf(node: Expression | undefined): readonly string[] | undefined {
  if (node?.kind === 'ident') return [];
  if (node?.kind === 'select') return keysOf(node.operand)?.concat(node.field);
  if (node?.kind !== 'call') return undefined;
  if (node.function === 'orValue') return keysOf(node.target);
  const [operand, key] = node.args;
  if (!['_[_]', '_[?_]', '_?._'].includes(node.function) || key?.kind !== 'literal') return undefined;
  return keysOf(operand)?.concat(typeof key.value === 'string' ? key.value : []);
}

/** Tells "80" from 80. */
const withType = (value: Value): string => (typeof value === 'string' ? `"${value}"` : (quote(value) ?? ''));

/** A value as in YAML's flow style. Undefined if it is too long for a sentence. */
function quote(value: Value): string | undefined {
  const short = (text: string) => (text.length > limits.quotedLength ? undefined : text);
  if (typeof value !== 'object' || value === null) return short(value === '' ? '""' : String(value));
  if (!(value instanceof CelList || value instanceof CelMap) || value.size > limits.quotedItems) return undefined;
  const keys = value instanceof CelMap ? value.keys() : [];
  const items = (value instanceof CelList ? value.toArray() : keys.map((key) => value.find(key) ?? null)).map(quote);
  if (items.includes(undefined)) return undefined;
  return short(
    value instanceof CelList
      ? `[${items.join(', ')}]`
      : `{${items.map((item, at) => `${keys[at]}: ${item}`).join(', ')}}`,
  );
}
