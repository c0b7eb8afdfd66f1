import { patternProblem } from '../../../base/index.ts';
import { callFunction } from '../functions/call-function.ts';
import type { Issue } from '../issue.ts';
import {
  type Call,
  childrenOf,
  type Expression,
  type ListExpression,
  type MapExpression,
} from '../syntax/expression.ts';
import { type CelType, sameType, unwrappedOptional } from '../types.ts';
import { CelError } from '../values/value.ts';
import { checkFormatCall } from './string-format.ts';

type Found = Readonly<Record<'duration' | 'timestamp' | 'matches' | 'list' | 'map' | 'format', Issue[]>>;

/** Reports invalid constants, and lists and maps with mixed types. Kubernetes: cel-go cel/validator.go. */
export function checkLiterals(expression: Expression, issues: Issue[]): void {
  // Upstream has one validator for each of these, and runs them in this order.
  const found: Found = { duration: [], timestamp: [], matches: [], list: [], map: [], format: [] };
  const visit = (node: Expression, mayMix: boolean): void => {
    if (node.kind === 'call') {
      checkCall(node, found);
      checkFormatCall(node, found.format);
    }
    if (node.kind === 'list' && !mayMix) found.list.push(...mixedElements(node).slice(0, 1));
    if (node.kind === 'map' && !mayMix) found.map.push(...mixedEntries(node));
    for (const child of childrenOf(node)) visit(child, mayMix || (node.kind === 'call' && node.function === 'format'));
  };
  visit(expression, false);
  issues.push(...Object.values(found).flat());
}

function checkCall(call: Call, found: Found): void {
  const name = call.function;
  if (name !== 'duration' && name !== 'timestamp' && name !== 'matches') return;
  const [argument] = call.args;
  if (argument?.kind !== 'literal') return;
  const wrong =
    name === 'matches'
      ? typeof argument.value === 'string' && patternProblem(argument.value) !== undefined
      : callFunction(name, [argument.value]) instanceof CelError;
  if (wrong) found[name].push({ offset: argument.offset, message: `invalid ${name} argument` });
}

function mixedElements({ elements, optional }: ListExpression): Issue[] {
  const [first] = elements;
  if (first === undefined) return [];
  return elements.flatMap((element, index) => mismatch(typeOf(first, optional.has(0)), element, optional.has(index)));
}

function mixedEntries({ entries }: MapExpression): Issue[] {
  const [first] = entries;
  if (first === undefined) return [];
  return entries.flatMap(({ key, value, optional }) => [
    ...mismatch(typeOf(first.key, false), key, false),
    ...mismatch(typeOf(first.value, first.optional), value, optional),
  ]);
}

function mismatch(expected: CelType, element: Expression, isOptional: boolean): Issue[] {
  const type = typeOf(element, isOptional);
  const message = `expected type '${expected.text}' but found '${type.text}'`;
  return sameType(expected, type) ? [] : [{ offset: element.offset, message }];
}

function typeOf(element: Expression, isOptional: boolean): CelType {
  const type = element.type as CelType;
  return isOptional ? (unwrappedOptional(type) ?? type) : type;
}
