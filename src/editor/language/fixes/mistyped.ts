import type { Node } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import { errorAt, rangeOf } from '../documents/nodes.ts';
import { changeTo, type Problem, withMeant } from '../problem.ts';

/** An error at a wrong word. If the right word is known, the error suggests it, and its fix writes it. */
export function mistyped(
  node: Node,
  code: Problem['code'],
  message: string,
  meant: string | undefined,
  translate: Translate,
): Problem {
  return errorAt(node, code, withMeant(message, meant, translate), changeTo(rangeOf(node), meant, translate));
}
