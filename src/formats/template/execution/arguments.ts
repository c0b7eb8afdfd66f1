import { nodeText, type OperandNode } from '../syntax/syntax-tree.ts';
import type { NumberNode } from '../syntax/number.ts';
import {
  Element,
  GoComplex,
  goInt,
  type GoValue,
  mapOf,
  type Operand,
  type ParameterType,
  parameterTypeName,
  typeName,
  typeOf,
  valueOf,
  wholeNumberOf,
} from '../values.ts';

/** Ends the template with an error message. */
export type Fail = (message: string) => never;

/** Converts a value to a parameter's type. Go: text/template, validateType. */
export function toParameter(operand: Operand, type: ParameterType, fail: Fail): Operand {
  if (type === 'value') return operand;
  const value = valueOf(operand);
  if (type === 'any') return value ?? null;
  if (operand === undefined) {
    if (type === 'list') return [];
    return type === 'map' ? {} : fail(`invalid value; expected ${type}`);
  }
  const expected = parameterTypeName(type);
  const given = value === undefined ? 'interface {}' : typeName(value);
  // A map whose type only has a name of its own fits too.
  const isNamedMap = type === 'map' && mapOf(value) === value && typeOf(value)?.zero === undefined;
  if (given !== expected && !(isNamedMap && value !== undefined))
    fail(`wrong type for value; expected ${expected}; got ${given}`);
  return wholeNumberOf(value) ?? value;
}

/** Converts a constant to a parameter's type. Go: text/template, evalArg. */
export function constantToParameter(node: OperandNode, type: ParameterType, fail: Fail): Operand {
  if (type === 'any' || type === 'value') return constantOf(node, fail);
  const source = nodeText(node);
  switch (type) {
    case 'bool':
      return node.kind === 'bool' ? node.value : fail(`expected bool; found ${source}`);
    case 'string':
      return node.kind === 'string' ? node.value : fail(`expected string; found ${source}`);
    case 'float64':
      return (node.kind === 'number' ? node.real : undefined) ?? fail(`expected float; found ${source}`);
    case 'int':
    case 'int64':
      return (node.kind === 'number' ? node.whole : undefined) ?? fail(`expected integer; found ${source}`);
    default:
      return fail(`can't handle ${source} for arg of type ${parameterTypeName(type)}`);
  }
}

/** The value of a constant if no particular type is needed. */
export function constantOf(node: OperandNode, fail: Fail): GoValue {
  if (node.kind === 'bool' || node.kind === 'string') return node.value;
  return node.kind === 'number' ? numberOf(node, fail) : fail(`can't evaluate command ${nodeText(node)}`);
}

function numberOf(node: NumberNode, fail: Fail): GoValue {
  if (node.imaginary !== undefined) return new GoComplex(node.real ?? 0, node.imaginary);
  const isWhole = node.source.startsWith("'") || /^0[xX][^pP]*$/.test(node.source) || !/[.eEpP]/.test(node.source);
  if (!isWhole) return node.real;
  return node.whole === undefined ? fail(`${node.source} overflows int`) : goInt(node.whole);
}

/** Converts the result of a function. null becomes a nil without a known type. */
export function fromResult(result: Operand): Operand {
  return result === null ? new Element(null) : result;
}
