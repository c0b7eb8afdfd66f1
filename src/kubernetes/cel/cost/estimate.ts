import { addTo } from '../../../base/index.ts';
import type { Checked } from '../compile.ts';
import type { Call, Comprehension, Expression } from '../syntax/expression.ts';
import { type CelType, unwrappedOptional } from '../types.ts';
import { codePointLength } from '../values/value.ts';
import { callEstimate, type CostCall, type CostNode, type SizeEstimator } from './call-estimates.ts';
import { listCost, mapCost, structCost } from './prices.ts';
import { exactly, one, productOf, type Range, sumOf, unbounded, unionOf, unknownSize, zero } from './range.ts';

/** The sizes of the keys and values in a list or map. */
interface EntrySize {
  readonly container: 'list' | 'map';
  readonly key: Range;
  readonly value: Range;
}

interface LocalVariable {
  readonly path: readonly string[] | undefined;
  readonly size: Range | undefined;
  readonly entrySize: EntrySize | undefined;
}

/**
 * Estimates the lowest and highest cost of an expression. sizeOf estimates the sizes of variables and their parts.
 * Kubernetes: cel-go checker/cost.go with apiserver/pkg/cel/library/cost.go.
 */
export function estimateCost(checked: Checked, sizeOf: SizeEstimator): Range {
  return new Coster(sizeOf).cost(checked.expression);
}

class Coster {
  private readonly sizeEstimator: SizeEstimator;
  private readonly paths = new Map<Expression, readonly string[]>();
  private readonly sizes = new Map<Expression, Range>();
  private readonly entrySizes = new Map<Expression, EntrySize>();
  private readonly locals = new Map<string, LocalVariable[]>();

  constructor(sizeEstimator: SizeEstimator) {
    this.sizeEstimator = sizeEstimator;
  }

  cost(expression: Expression): Range {
    switch (expression.kind) {
      case 'literal':
        return zero;
      case 'ident': {
        const local = this.local(expression.name);
        this.setPath(expression, local === undefined ? [expression.name] : local.path);
        return one;
      }
      case 'select': {
        if (expression.qualifiedName !== undefined) {
          this.setPath(expression, [expression.qualifiedName]);
          return one;
        }
        const inner = this.cost(expression.operand);
        if (expression.testOnly) return inner;
        this.setPath(expression, [...(this.pathOf(expression.operand) ?? []), expression.field]);
        const kind = typeOf(expression.operand).kind;
        return kind === 'map' || kind === 'object' || kind === 'parameter' ? sumOf(inner, one) : inner;
      }
      case 'call':
        return this.call(expression);
      case 'list': {
        let itemSize: Range = { min: expression.elements.length === 0 ? 0n : unbounded, max: 0n };
        let sum = zero;
        for (const element of expression.elements) {
          sum = sumOf(sum, this.cost(element));
          itemSize = unionOf(itemSize, this.sizeOrUnknown(element));
        }
        this.entrySizes.set(expression, { container: 'list', key: one, value: itemSize });
        return sumOf(sum, exactly(listCost));
      }
      case 'map': {
        const start: Range = { min: expression.entries.length === 0 ? 0n : unbounded, max: 0n };
        let key = start;
        let value = start;
        let sum = zero;
        for (const entry of expression.entries) {
          sum = sumOf(sum, this.cost(entry.key), this.cost(entry.value));
          key = unionOf(key, this.sizeOrUnknown(entry.key));
          value = unionOf(value, this.sizeOrUnknown(entry.value));
        }
        this.entrySizes.set(expression, { container: 'map', key, value });
        return sumOf(sum, exactly(mapCost));
      }
      case 'struct':
        return sumOf(exactly(structCost), ...expression.fields.map((field) => this.cost(field.value)));
      case 'comprehension':
        return isBind(expression) ? this.bind(expression) : this.comprehension(expression);
    }
  }

  private bind(expression: Comprehension): Range {
    const before = sumOf(this.cost(expression.range), this.cost(expression.initial));
    this.push(expression.accumulator, this.variableOf(expression.initial));
    const result = this.cost(expression.result);
    this.copySizes(expression.result, expression);
    this.pop(expression.accumulator);
    return sumOf(before, result);
  }

  private copySizes(from: Expression, to: Expression): void {
    const [size, entrySize] = [this.sizeOf(from), this.entrySizeOf(from)];
    if (size !== undefined) this.sizes.set(to, size);
    if (entrySize !== undefined) this.entrySizes.set(to, entrySize);
  }

  private comprehension(expression: Comprehension): Range {
    const { range, initial, variable, variable2, accumulator } = expression;
    let sum = sumOf(this.cost(range), this.cost(initial));
    this.push(accumulator, this.variableOf(initial));
    const entrySize = this.entrySizeOf(range);
    const isList = (entrySize?.container ?? typeOf(range).kind) === 'list';
    const path = this.pathOf(range) ?? [];
    const local = (part: string, size: Range | undefined): LocalVariable => ({
      path: [...path, part],
      size,
      entrySize: undefined,
    });
    if (variable2 !== '') {
      this.push(variable, local(isList ? '@indices' : '@keys', entrySize?.key));
      this.push(variable2, local(isList ? '@items' : '@values', entrySize?.value));
    } else {
      this.push(variable, isList ? local('@items', entrySize?.value) : local('@keys', entrySize?.key));
    }
    const loop = sumOf(this.cost(expression.condition), this.cost(expression.step));
    const stepEntrySize = this.entrySizeOf(expression.step);
    this.pop(variable);
    if (variable2 !== '') this.pop(variable2);
    sum = sumOf(sum, this.cost(expression.result));
    this.pop(accumulator);
    const count = this.sizeOrUnknown(range);
    sum = sumOf(sum, productOf(count, loop));
    if (initial.kind === 'literal') {
      const size = this.sizeOf(initial);
      if (size !== undefined) this.sizes.set(expression, size);
    } else if (initial.kind === 'list' || initial.kind === 'map') {
      this.sizes.set(expression, count);
      if (stepEntrySize !== undefined) this.entrySizes.set(expression, stepEntrySize);
    }
    return sum;
  }

  private call(expression: Call): Range {
    const { args, target, overloads = [] } = expression;
    if (expression.function === 'dyn') {
      const [inner] = args as [Expression];
      const cost = sumOf(one, this.cost(inner));
      this.copySizes(inner, expression);
      return cost;
    }
    const argumentCosts: Range[] = [];
    const nodes: CostNode[] = [];
    for (const argument of args) {
      argumentCosts.push(this.cost(argument));
      nodes.push(this.node(argument));
    }
    if (overloads.length === 0) return zero;
    const targetCost = target === undefined ? zero : this.cost(target);
    const call = {
      name: expression.function,
      target: target && this.node(target),
      args: nodes,
      argumentCosts,
    } as unknown as CostCall;
    let total: Range = { min: unbounded, max: 0n };
    let resultSize: Range | undefined;
    for (const overload of overloads) {
      const estimate = callEstimate({ ...call, overload }, this.sizeEstimator);
      total = unionOf(total, estimate.cost);
      if (estimate.resultSize !== undefined)
        resultSize = resultSize === undefined ? estimate.resultSize : unionOf(resultSize, estimate.resultSize);
      this.noteEntries(expression, overload);
      const [container] = args;
      if (container !== undefined && (overload === 'index_list' || overload === 'index_map')) {
        resultSize = this.entrySizeOf(container)?.value;
        this.setPath(expression, [...(this.pathOf(container) ?? []), overload === 'index_list' ? '@items' : '@values']);
      }
      resultSize ??= this.sizeOf(expression);
    }
    if (resultSize !== undefined) this.sizes.set(expression, resultSize);
    return sumOf(targetCost, total);
  }

  /** Remembers the entry sizes of a conditional's or sum's result: the range over both of its parts. */
  private noteEntries(expression: Call, overload: string): void {
    if (!['conditional', 'add_string', 'add_bytes', 'add_list'].includes(overload)) return;
    const [left, right] = expression.args.slice(-2).map((part) => this.entrySizeOf(part));
    if (left === undefined || right === undefined) return;
    this.entrySizes.set(expression, {
      container: left.container,
      key: unionOf(left.key, right.key),
      value: unionOf(left.value, right.value),
    });
  }

  private node(expression: Expression): CostNode {
    const path = this.pathOf(expression);
    return {
      path: path?.[0] === '@result' || path?.[0] === '__result__' ? undefined : path,
      type: typeOf(expression),
      expression,
      computedSize: this.sizeOf(expression),
    };
  }

  private variableOf(expression: Expression): LocalVariable {
    const entrySize = this.entrySizeOf(expression);
    return { path: this.pathOf(expression), size: this.sizeOf(expression), entrySize };
  }

  private sizeOrUnknown(expression: Expression): Range {
    return this.sizeOf(expression) ?? unknownSize;
  }

  private sizeOf(expression: Expression): Range | undefined {
    const known = this.sizes.get(expression) ?? literalSize(expression);
    if (known !== undefined) return known;
    const estimated = this.sizeEstimator(this.pathOf(expression) ?? []);
    if (estimated !== undefined) {
      this.sizes.set(expression, estimated);
      return estimated;
    }
    if (isScalar(typeOf(expression))) return one;
    return expression.kind === 'ident' ? this.local(expression.name)?.size : undefined;
  }

  private entrySizeOf(expression: Expression): EntrySize | undefined {
    const known = this.entrySizes.get(expression);
    if (known !== undefined) return known;
    return expression.kind === 'ident' ? this.local(expression.name)?.entrySize : undefined;
  }

  private pathOf(expression: Expression): readonly string[] | undefined {
    const local = expression.kind === 'ident' ? this.local(expression.name) : undefined;
    return local === undefined ? this.paths.get(expression) : local.path;
  }

  private setPath(expression: Expression, path: readonly string[] | undefined): void {
    if (path !== undefined) this.paths.set(expression, path);
  }

  private local(name: string): LocalVariable | undefined {
    return this.locals.get(name)?.at(-1);
  }

  private push(name: string, variable: LocalVariable): void {
    addTo(this.locals, name, variable);
  }

  private pop(name: string): void {
    this.locals.get(name)?.pop();
  }
}

function typeOf(expression: Expression): CelType {
  return expression.type as CelType;
}

function isBind({ range, condition, accumulator }: Comprehension): boolean {
  return (
    range.kind === 'list' &&
    range.elements.length === 0 &&
    condition.kind === 'literal' &&
    condition.value === false &&
    accumulator !== '__result__'
  );
}

function literalSize(expression: Expression): Range | undefined {
  switch (expression.kind) {
    case 'list':
      return exactly(expression.elements.length);
    case 'map':
      return exactly(expression.entries.length);
    case 'literal': {
      const { value } = expression;
      if (typeof value === 'string') return exactly(codePointLength(value));
      return value instanceof Uint8Array ? exactly(value.length) : one;
    }
    default:
      return undefined;
  }
}

/** True for types whose values all have the same size. */
function isScalar(type: CelType): boolean {
  const inner = unwrappedOptional(type);
  return inner ? isScalar(inner) : ['bool', 'double', 'duration', 'int', 'timestamp', 'uint'].includes(type.kind);
}
