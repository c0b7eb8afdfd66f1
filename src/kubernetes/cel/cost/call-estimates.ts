import type { Expression } from '../syntax/expression.ts';
import { type CelType, sameType } from '../types.ts';
import {
  checkCost,
  comparing,
  listCost,
  parsing,
  perElement,
  regexLength,
  structCost,
  traversalCost,
  unitCost,
} from './prices.ts';
import {
  bounded,
  exactly,
  one,
  productOf,
  type Range,
  scaled,
  sumOf,
  unbounded,
  unionOf,
  unknownSize,
  zero,
} from './range.ts';

/** Estimates the size of the value at a path. A path is a variable, then fields, @items, @keys or @values. */
export type SizeEstimator = (path: readonly string[]) => Range | undefined;

/** A part of an expression, for estimates. Kubernetes: cel-go checker.AstNode. */
export interface CostNode {
  /** undefined if the value is not part of a variable. */
  readonly path: readonly string[] | undefined;
  readonly type: CelType;
  readonly expression?: Expression;
  readonly computedSize?: Range | undefined;
}

/** The estimated cost of a call and the size of its result. */
export interface CallEstimate {
  readonly cost: Range;
  readonly resultSize?: Range | undefined;
}

const nameFormatLength = 128;
const formatNameLength = 64n;
const addressSize: Range = { min: 4n, max: 16n };

const unitEquality: ReadonlySet<string> = new Set([
  'net.IP',
  'net.CIDR',
  'kubernetes.Quantity',
  'kubernetes.Semver',
  'kubernetes.authorization.Authorizer',
  'kubernetes.authorization.PathCheck',
  'kubernetes.authorization.GroupCheck',
  'kubernetes.authorization.ResourceCheck',
  'kubernetes.authorization.Decision',
]);

/** A call whose types are checked: it has the receiver and the arguments that its overload needs. */
export interface CostCall {
  readonly name: string;
  readonly overload: string;
  readonly target: CostNode;
  readonly args: readonly [CostNode, CostNode, CostNode];
  readonly argumentCosts: readonly [Range, Range, Range];
}

type SizeOf = (node: CostNode) => Range;

/** Estimates one overload, with its arguments but without the receiver. Kubernetes: cel-go checker/cost.go, functionCost. */
export function callEstimate(call: CostCall, sizeEstimator: SizeEstimator): CallEstimate {
  const sizeOf: SizeOf = (node) => node.computedSize ?? sizeEstimator(node.path ?? []) ?? unknownSize;
  const estimate = branching(call);
  if (estimate !== undefined) return estimate;
  const { cost, resultSize } = listExtensions(call, sizeOf) ?? library(call, sizeOf) ?? standard(call);
  return { cost: sumOf(cost, ...call.argumentCosts), resultSize };
}

const traversal = (size: Range): Range => scaled(size, traversalCost);
const matching = (text: Range, pattern: Range): Range =>
  productOf(traversal(sumOf(text, one)), scaled(pattern, regexLength));
const knownSize = (node: CostNode): Range => node.computedSize ?? unknownSize;

/** The calls that evaluate only some of their arguments. */
function branching({ overload, args, argumentCosts: [first, second, third] }: CostCall): CallEstimate | undefined {
  if (overload === 'logical_or' || overload === 'logical_and')
    return { cost: { min: first.min, max: sumOf(first, second).max } };
  if (overload !== 'conditional') return undefined;
  return { cost: sumOf(first, unionOf(second, third)), resultSize: unionOf(knownSize(args[1]), knownSize(args[2])) };
}

/** Kubernetes: cel-go ext/sets.go and ext/lists.go. */
function listExtensions(
  { overload, target, args: [first, second] }: CostCall,
  sizeOf: SizeOf,
): CallEstimate | undefined {
  switch (overload) {
    case 'list_sets_contains_list':
    case 'list_sets_intersects_list':
    case 'list_sets_equivalent_list': {
      const passes = overload === 'list_sets_equivalent_list' ? 2 : 1;
      return { cost: sumOf(scaled(productOf(sizeOf(first), sizeOf(second)), passes), one) };
    }
    case 'list_slice': {
      const end = constantOf(second, sizeOf(target).max);
      // As upstream, the number is unsigned, so an end before the start becomes a very long list.
      return allocating(1, exactly(BigInt.asUintN(64, end - constantOf(first, 0n))));
    }
    case 'lists_range':
      return allocating(1, exactly(constantOf(first, unbounded)));
    case 'list_reverse':
    case 'list_flatten':
      return allocating(1, sizeOf(target));
    case 'list_flatten_int':
      return allocating(Number(constantOf(first, unbounded)), sizeOf(target));
    case 'list_distinct':
      return allocating(2, productOf(sizeOf(target), sizeOf(target)));
    default: {
      if (!/^list_.*_sort(ByAssociatedKeys)?$/.test(overload)) return undefined;
      const size = sizeOf(overload.endsWith('_sort') ? target : first);
      return allocating(/^list_(string|bytes)_/.test(overload) ? 2 + traversalCost : 2, productOf(size, size));
    }
  }
}

function allocating(factor: number, size: Range): CallEstimate {
  return { cost: sumOf(scaled(size, factor), one, exactly(listCost)), resultSize: size };
}

function wholeConstant(node: CostNode | undefined): bigint | undefined {
  const expression = node?.expression;
  return expression?.kind === 'literal' && typeof expression.value === 'bigint' ? expression.value : undefined;
}

function constantOf(node: CostNode, otherwise: bigint): bigint {
  const value = wholeConstant(node) ?? otherwise;
  return value < 0n ? 0n : value;
}

/** Kubernetes: apiserver/pkg/cel/library/cost.go, EstimateCallCost. */
function library(
  { name, overload, target, args: [first, second] }: CostCall,
  sizeOf: SizeOf,
): CallEstimate | undefined {
  if (name === 'check') return { cost: exactly(checkCost) };
  if (unitCost.has(name)) return { cost: one };
  if (perElement.has(name)) return { cost: allElements(target, sizeOf) };
  if (parsing.has(name)) return { cost: traversal(sizeOf(first)) };
  switch (name) {
    case 'fieldSelector':
    case 'labelSelector':
      return {
        cost: sumOf(
          exactly(listCost),
          traversal(sizeOf(first)),
          scaled(scaled(sizeOf(first), 0.5), listCost + structCost),
        ),
      };
    case 'url':
    case 'jsonpatch.escapeKey':
      return { cost: traversal(sizeOf(first)), resultSize: sizeOf(first) };
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
      return { cost: traversal(sizeOf(target)), resultSize: sizeOf(target) };
    case 'replace':
      return replace(sizeOf(target), sizeOf(first), sizeOf(second));
    case 'split': {
      const limit = wholeConstant(second);
      const max = limit === undefined ? sizeOf(target).max : BigInt.asUintN(64, limit);
      return { cost: scaled(sizeOf(target), 2 * traversalCost), resultSize: { min: 0n, max } };
    }
    case 'join':
      return join(target, first, sizeOf);
    case 'find':
    case 'findAll':
      return { cost: matching(sizeOf(target), sizeOf(first)), resultSize: { min: 0n, max: sizeOf(target).max } };
    case 'ip':
      return { cost: overload === 'cidr_ip' ? one : traversal(sizeOf(first)) };
    case 'ip.isCanonical':
      return { cost: scaled(sizeOf(first), 2 * traversalCost) };
    case 'containsIP':
    case 'containsCIDR': {
      const compared = traversal(sumOf(addressSize, addressSize));
      const masked = name === 'containsCIDR' ? sumOf(compared, traversal(addressSize), one) : compared;
      return { cost: overload.endsWith('_string') ? sumOf(masked, traversal(sizeOf(first))) : masked };
    }
    case 'validate':
      return { cost: scaled(traversal(sizeOf(first)), nameFormatLength * regexLength) };
    case '_==_':
      return equality(first, second);
    default:
      return undefined;
  }
}

function allElements(target: CostNode, sizeOf: SizeOf): Range {
  const element = elementOf(target);
  if (element === undefined) return traversal(sizeOf(target));
  const { kind } = element.type;
  const each = kind === 'string' || kind === 'bytes' ? sumOf(one, traversal(sizeOf(element))) : one;
  return productOf(sizeOf(target), each);
}

function elementOf({ type, path }: CostNode): CostNode | undefined {
  const [element] = type.parameters;
  return element && { type: element, path: path && [...path, '@items'] };
}

function replace(size: Range, old: Range, replacement: Range): CallEstimate {
  const least = replacedSize(size.min, old.max, replacement.min, old.max <= replacement.min);
  const most = replacedSize(size.max, old.min, replacement.max, replacement.max <= old.min);
  return { cost: scaled(size, 2 * traversalCost), resultSize: { min: least, max: most } };
}

/** The least or the greatest size after `replace`. `isKept` says that an unchanged text has this size. */
function replacedSize(size: bigint, old: bigint, replacement: bigint, isKept: boolean): bigint {
  if (old === 0n) return bounded(bounded(size + 1n) * replacement + size);
  return isKept ? size : bounded(bounded(BigInt(Math.ceil(Number(size) / Number(old)))) * replacement);
}

function join(target: CostNode, separator: CostNode | undefined, sizeOf: SizeOf): CallEstimate {
  const listSize = sizeOf(target);
  const element = elementOf(target);
  let size: Range = element === undefined ? zero : productOf(listSize, sizeOf(element));
  if (separator !== undefined) {
    const count: Range = {
      min: listSize.min > 0n ? listSize.min - 1n : 0n,
      max: listSize.max > 0n ? listSize.max - 1n : 0n,
    };
    size = sumOf(size, productOf(sizeOf(separator), count));
  }
  return { cost: traversal(size), resultSize: size };
}

function equality(left: CostNode, right: CostNode): CallEstimate | undefined {
  if (!sameType(left.type, right.type)) return undefined;
  const { name } = left.type;
  if (unitEquality.has(name)) return { cost: one };
  if (name === 'kubernetes.NamedFormat') return { cost: traversal({ min: 1n, max: formatNameLength }) };
  return name === 'kubernetes.URL' ? { cost: traversal({ min: 1n, max: right.computedSize?.max ?? 1n }) } : undefined;
}

/** Kubernetes: cel-go checker/cost.go, functionCost. */
function standard({ overload, target, args }: CostCall): CallEstimate {
  const [first = unknownSize, second = unknownSize] = args.map(knownSize);
  if (comparing.has(overload)) {
    const max = first.max < second.max ? first.max : second.max;
    return { cost: traversal({ min: max > 0n ? 1n : 0n, max }) };
  }
  switch (overload) {
    case 'string_format':
      return { cost: traversal(knownSize(target)) };
    case 'string_to_bytes':
      return { cost: traversal(first), resultSize: { min: first.min, max: BigInt.asUintN(64, first.max * 4n) } };
    case 'bytes_to_string':
      return { cost: traversal(first), resultSize: { min: first.min / 4n, max: first.max } };
    case 'strings_quote':
      return {
        cost: traversal(first),
        resultSize: { min: BigInt.asUintN(64, first.min + 2n), max: BigInt.asUintN(64, first.max * 2n + 2n) },
      };
    case 'starts_with_string':
    case 'ends_with_string':
      return { cost: traversal(first) };
    case 'in_list':
      return { cost: second };
    case 'matches_string':
      return { cost: matching(knownSize(target), first) };
    case 'contains_string':
      return { cost: productOf(traversal(knownSize(target)), traversal(first)) };
    case 'add_string':
    case 'add_bytes':
      return { cost: traversal(sumOf(first, second)), resultSize: sumOf(first, second) };
    case 'add_list':
      return { cost: one, resultSize: sumOf(first, second) };
    default:
      return { cost: one };
  }
}
