import type { Value } from '../values/value.ts';
import { type Call, type Comprehension, copyExpression, type Expression } from './expression.ts';

/** A macro has invalid arguments. */
export class MacroError extends Error {
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** The name of a loop's accumulator. A source can't contain this name. */
const accumulatorName = '@result';
const oldAccumulator = '__result__';
const unused = '#unused';

/** A macro has as many arguments as its entry in the table says. */
type Arguments = readonly [Expression, Expression, Expression, Expression];
type Expand = (build: Builder, target: Expression, args: Arguments) => Expression;
type Variables = readonly [string, string];

const notSimple = 'argument must be a simple name';
const notIdentifier = 'argument is not an identifier';

/**
 * Macros by name and number of arguments.
 * Kubernetes: cel-go parser/macro.go, ext/comprehensions.go, ext/lists.go, cel/library.go.
 */
const receiverMacros: Readonly<Record<string, Expand>> = {
  'all/2': (build, target, [name, test]) => build.loop(target, one(name, notSimple), build.all(test)),
  'exists/2': (build, target, [name, test]) => build.loop(target, one(name, notSimple), build.exists(test)),
  'exists_one/2': (build, target, [name, test]) => build.loop(target, one(name, notSimple), build.existsOne(test)),
  'map/2': (build, target, [name, value]) => build.loop(target, one(name), build.toList(value)),
  'map/3': (build, target, [name, test, value]) => build.loop(target, one(name), build.toList(value, test)),
  'filter/2': (build, target, [name, test]) => build.loop(target, one(name), build.toList(name, test)),
  'all/3': (build, target, args) => build.loop(target, two(args), build.all(args[2])),
  'exists/3': (build, target, args) => build.loop(target, two(args), build.exists(args[2])),
  'exists_one/3': (build, target, args) => build.loop(target, two(args), build.existsOne(args[2])),
  'existsOne/3': (build, target, args) => build.loop(target, two(args), build.existsOne(args[2])),
  'transformList/3': (build, target, args) => build.loop(target, two(args), build.toList(args[2])),
  'transformList/4': (build, target, args) => build.loop(target, two(args), build.toList(args[3], args[2])),
  'transformMap/3': (build, target, args) => mapLoop(build, target, two(args), 'value', args[2]),
  'transformMap/4': (build, target, args) => mapLoop(build, target, two(args), 'value', args[3], args[2]),
  'transformMapEntry/3': (build, target, args) => mapLoop(build, target, two(args), 'entries', args[2]),
  'transformMapEntry/4': (build, target, args) => mapLoop(build, target, two(args), 'entries', args[3], args[2]),
  'optMap/2': (build, target, args) => optionalMap(build, target, args, 'optMap'),
  'optFlatMap/2': (build, target, args) => optionalMap(build, target, args, 'optFlatMap'),
  'sortBy/2': sortBy,
};

/** Expands a macro. Returns undefined if the call is not a macro. Throws MacroError. */
export function expandMacro(call: Call): Expression | undefined {
  const { args, target } = call;
  if (target === undefined) {
    if (call.function !== 'has' || args.length !== 1) return undefined;
    const [select] = args;
    if (select?.kind !== 'select') throw new MacroError(select?.offset ?? 0, 'invalid argument to has() macro');
    return { kind: 'select', offset: call.offset, operand: select.operand, field: select.field, testOnly: true };
  }
  return receiverMacros[`${call.function}/${args.length}`]?.(new Builder(call.offset), target, args as Arguments);
}

interface Loop {
  readonly initial: Expression;
  readonly condition: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

/** Creates nodes. All have the place of the macro's call. */
class Builder {
  private readonly offset: number;

  constructor(offset: number) {
    this.offset = offset;
  }

  literal(value: Value): Expression {
    return { kind: 'literal', offset: this.offset, value };
  }

  ident(name: string): Expression {
    return { kind: 'ident', offset: this.offset, name };
  }

  call(name: string, ...args: Expression[]): Expression {
    return { kind: 'call', offset: this.offset, function: name, target: undefined, args };
  }

  memberCall(name: string, target: Expression, ...args: Expression[]): Expression {
    return { kind: 'call', offset: this.offset, function: name, target, args };
  }

  list(...elements: Expression[]): Expression {
    return { kind: 'list', offset: this.offset, elements, optional: new Set() };
  }

  emptyMap(): Expression {
    return { kind: 'map', offset: this.offset, entries: [] };
  }

  accumulator(): Expression {
    return this.ident(accumulatorName);
  }

  loop(range: Expression, [variable, variable2]: Variables, loop: Loop, accumulator = accumulatorName): Comprehension {
    return { kind: 'comprehension', offset: this.offset, range, variable, variable2, accumulator, ...loop };
  }

  all(predicate: Expression): Loop {
    const condition = this.call('@not_strictly_false', this.accumulator());
    const step = this.call('_&&_', this.accumulator(), predicate);
    return { initial: this.literal(true), condition, step, result: this.accumulator() };
  }

  exists(predicate: Expression): Loop {
    const condition = this.call('@not_strictly_false', this.call('!_', this.accumulator()));
    const step = this.call('_||_', this.accumulator(), predicate);
    return { initial: this.literal(false), condition, step, result: this.accumulator() };
  }

  existsOne(predicate: Expression): Loop {
    const added = this.call('_+_', this.accumulator(), this.literal(1n));
    const step = this.call('_?_:_', predicate, added, this.accumulator());
    const result = this.call('_==_', this.accumulator(), this.literal(1n));
    return { initial: this.literal(0n), condition: this.literal(true), step, result };
  }

  toList(transform: Expression, filter?: Expression): Loop {
    const added = this.call('_+_', this.accumulator(), this.list(transform));
    return {
      initial: this.list(),
      condition: this.literal(true),
      step: this.filtered(filter, added),
      result: this.accumulator(),
    };
  }

  filtered(filter: Expression | undefined, step: Expression): Expression {
    return filter === undefined ? step : this.call('_?_:_', filter, step, this.accumulator());
  }

  /** Evaluates a value once and gives it a name. */
  bind(name: string, initial: Expression, result: Expression): Expression {
    const loop = { initial, condition: this.literal(false), step: this.ident(name), result };
    return this.loop(this.list(), [unused, ''], loop, name);
  }
}

/** A loop that builds a map. `transform` gives the value for the old key, or a map of entries. */
function mapLoop(
  build: Builder,
  target: Expression,
  variables: Variables,
  gives: 'value' | 'entries',
  transform: Expression,
  filter?: Expression,
): Expression {
  const key = gives === 'value' ? [build.ident(variables[0])] : [];
  const step = build.call('cel.@mapInsert', build.accumulator(), ...key, transform);
  return build.loop(target, variables, {
    initial: build.emptyMap(),
    condition: build.literal(true),
    step: build.filtered(filter, step),
    result: build.accumulator(),
  });
}

function optionalMap(build: Builder, target: Expression, args: Arguments, name: string): Expression {
  const [variable, transform] = args;
  if (variable.kind !== 'ident')
    throw new MacroError(variable.offset, `${name}() variable name must be a simple identifier`);
  const bound = build.bind(variable.name, build.memberCall('value', copyExpression(target)), transform);
  const whenTrue = name === 'optMap' ? build.call('optional.of', bound) : bound;
  return build.call('_?_:_', build.memberCall('hasValue', target), whenTrue, build.call('optional.none'));
}

function sortBy(build: Builder, target: Expression, args: Arguments): Expression {
  if (target.kind === 'literal' || target.kind === 'map' || target.kind === 'struct') {
    throw new MacroError(
      target.offset,
      'sortBy can only be applied to a list, identifier, comprehension, call or select expression',
    );
  }
  const name = '@__sortBy_input__';
  const keys = build.loop(build.ident(name), one(args[0]), build.toList(args[1]));
  return build.bind(name, target, build.memberCall('@sortByAssociatedKeys', build.ident(name), keys));
}

/** The variable of a loop that has one. */
function one(argument: Expression, problem = notIdentifier): Variables {
  const name = nameOf(argument, problem);
  checkAccumulator(name, argument);
  return [name, ''];
}

/** The variables of a loop that has two. */
function two([first, second]: Arguments): Variables {
  const names = [nameOf(first, notSimple), nameOf(second, notSimple)] as const;
  if (names[0] === names[1]) throw new MacroError(second.offset, `duplicate variable name: ${names[0]}`);
  checkAccumulator(names[0], first);
  checkAccumulator(names[1], second);
  return names;
}

function nameOf(argument: Expression, problem: string): string {
  if (argument.kind !== 'ident') throw new MacroError(argument.offset, problem);
  return argument.name;
}

function checkAccumulator(name: string, { offset }: Expression): void {
  if (name === oldAccumulator) throw new MacroError(offset, 'iteration variable overwrites accumulator variable');
}
