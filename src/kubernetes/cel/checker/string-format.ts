import { clauseOf, FormatError, interpolate, wrongType } from '../functions/string-format.ts';
import type { Issue } from '../issue.ts';
import { type Call, childrenOf, type Expression } from '../syntax/expression.ts';
import type { TypeKind } from '../types.ts';

/** Reports mistakes in 'constant'.format([…]). Kubernetes: cel-go ext/formatting.go, stringFormatValidator. */
export function checkFormatCall(call: Call, issues: Issue[]): void {
  const [list] = call.args;
  if (
    call.function !== 'format' ||
    call.target?.kind !== 'literal' ||
    typeof call.target.value !== 'string' ||
    list?.kind !== 'list'
  )
    return;
  const { elements } = list;
  let wrongAt = call.offset;
  let used = 0;
  try {
    interpolate(call.target.value, elements.length, (verb, index) => {
      used = index + 1;
      const wrong = firstWrong(elements[index] as Expression, clauseOf(verb).kinds, verb === 's');
      if (wrong === undefined) return '';
      wrongAt = wrong.offset;
      throw wrongType(verb, wrong.type?.name);
    });
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    issues.push({ offset: wrongAt, message: error.message });
    return;
  }
  if (used < elements.length)
    issues.push({
      offset: call.offset,
      message: `too many arguments supplied to string.format (expected ${used}, got ${elements.length})`,
    });
}

function firstWrong(expression: Expression, kinds: readonly TypeKind[], inside: boolean): Expression | undefined {
  const kind = expression.type?.kind ?? 'dyn';
  if (kind !== 'dyn' && !kinds.includes(kind)) return expression;
  if (!inside || (expression.kind !== 'list' && expression.kind !== 'map')) return undefined;
  for (const part of childrenOf(expression)) {
    const wrong = firstWrong(part, kinds, true);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}
