import { encodeText } from '../../../base/index.ts';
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
import { CelFormat } from '../functions/named-formats.ts';
import { CelList, CelMap, CelOpaque, CelOptional, codePointLength, type Value } from '../values/value.ts';

/**
 * The actual cost of a call, from its arguments and result.
 * Kubernetes: apiserver/pkg/cel/library/cost.go, CallCost; cel-go interpreter/runtimecost.go.
 */
export function callCost(name: string, overload: string, args: readonly Value[], result: Value): number {
  return (
    listLibraryCost(overload, args, result) ?? libraryCost(name, overload, args, result) ?? standardCost(overload, args)
  );
}

function traversal(size: number): number {
  return Math.ceil(size * traversalCost);
}

function matching(textSize: number, patternSize: number): number {
  return traversal(1 + textSize) * Math.ceil(patternSize * regexLength);
}

function listLibraryCost(overload: string, args: readonly Value[], result: Value): number | undefined {
  switch (overload) {
    case 'list_sets_contains_list':
    case 'list_sets_intersects_list':
      return 1 + sizeAt(args, 0) * sizeAt(args, 1);
    case 'list_sets_equivalent_list':
      return 1 + sizeAt(args, 0) * sizeAt(args, 1) * 2;
    case 'list_slice':
    case 'lists_range':
    case 'list_reverse':
      return allocating(1, actualSize(result));
    case 'list_flatten':
      return allocating(1, sizeAt(args, 0));
    case 'list_flatten_int':
      return allocating(Number(args[1] ?? 1n), sizeAt(args, 0));
    case 'list_distinct':
      return selfComparing(args[0]);
    default:
      if (!overload.startsWith('list_')) return undefined;
      if (overload.endsWith('_sort')) return selfComparing(args[0]);
      return overload.endsWith('_sortByAssociatedKeys') ? selfComparing(args[1]) : undefined;
  }
}

function allocating(factor: number, size: number): number {
  return Math.floor(size * factor) + 1 + listCost;
}

function selfComparing(list: Value | undefined): number {
  if (!(list instanceof CelList) || list.size === 0) return allocating(2, 0);
  const first = list.get(0);
  const factor = typeof first === 'string' || first instanceof Uint8Array ? 2 + traversalCost : 2;
  return allocating(factor, list.size * list.size);
}

function libraryCost(name: string, overload: string, args: readonly Value[], result: Value): number | undefined {
  if (name === 'check') return checkCost;
  if (unitCost.has(name)) return 1;
  if (perElement.has(name)) return dataSize(args[0] as Value);
  if (parsing.has(name)) return traversal(sizeAt(args, 0));
  switch (name) {
    case 'url':
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
    case 'jsonpatch.escapeKey':
      return traversal(sizeAt(args, 0));
    case 'replace':
    case 'split':
    case 'ip.isCanonical':
      return traversal(2 * sizeAt(args, 0));
    case 'fieldSelector':
    case 'labelSelector': {
      const length = sizeAt(args, 1);
      return listCost + traversal(length) + Math.ceil(Math.ceil(length * 0.5) * (listCost + structCost));
    }
    case 'join':
      return traversal(2 * actualSize(result));
    case 'find':
    case 'findAll':
      return matching(sizeAt(args, 0), sizeAt(args, 1));
    case 'ip':
      return overload === 'cidr_ip' ? 1 : traversal(sizeAt(args, 0));
    case 'containsIP':
      return traversal(2 * sizeAt(args, 0)) + (overload === 'cidr_contains_ip_string' ? traversal(sizeAt(args, 1)) : 0);
    case 'containsCIDR':
      return (
        traversal(2 * sizeAt(args, 0)) +
        traversal(sizeAt(args, 0)) +
        1 +
        (overload === 'cidr_contains_cidr_string' ? traversal(sizeAt(args, 1)) : 0)
      );
    case 'validate':
      return args[0] instanceof CelFormat ? matching(sizeAt(args, 1), args[0].patternLength) : undefined;
    case '_==_':
      return args[0] instanceof CelOpaque ? 1 : undefined;
    default:
      return undefined;
  }
}

function standardCost(overload: string, args: readonly Value[]): number {
  if (comparing.has(overload)) return traversal(Math.min(sizeAt(args, 0), sizeAt(args, 1)));
  switch (overload) {
    case 'starts_with_string':
    case 'ends_with_string':
    case 'string_to_bytes':
    case 'bytes_to_string':
    case 'strings_quote':
    case 'string_format':
      return traversal(sizeAt(args, 0));
    case 'in_list':
      return sizeAt(args, 1);
    case 'add_string':
    case 'add_bytes':
      return traversal(sizeAt(args, 0) + sizeAt(args, 1));
    case 'matches_string':
      return matching(sizeAt(args, 0), sizeAt(args, 1));
    case 'contains_string':
      return traversal(sizeAt(args, 0)) * traversal(sizeAt(args, 1));
    default:
      return 1;
  }
}

function sizeAt(args: readonly Value[], index: number): number {
  const value = args[index];
  return value === undefined ? 1 : actualSize(value);
}

/** The result of size(), or 1 for values without a size. */
function actualSize(value: Value): number {
  if (typeof value === 'string') return codePointLength(value);
  if (value instanceof Uint8Array) return value.length;
  if (value instanceof CelList || value instanceof CelMap) return value.size;
  if (value instanceof CelOpaque) return value.size ?? 1;
  if (value instanceof CelOptional && value.value !== undefined) return actualSize(value.value);
  return 1;
}

/** The cost of reading a whole value. */
function dataSize(value: Value): number {
  if (typeof value === 'string') return Math.floor(encodeText(value).length * traversalCost);
  if (value instanceof Uint8Array) return Math.floor(value.length * traversalCost);
  if (value instanceof CelList) return value.toArray().reduce<number>((sum, element) => sum + dataSize(element), 0);
  if (!(value instanceof CelMap)) return 1;
  return value.keys().reduce<number>((sum, key) => sum + dataSize(key) + dataSize(value.find(key) ?? null), 0);
}
