import { ownValue } from '../../../base/index.ts';
import { type Operator, operators } from './edits/operators.ts';
import { fail, Unsupported } from './errors.ts';
import { isCancel, keys, quoteKeys } from './keys.ts';
import { motions, type Target } from './motions/motions.ts';
import { readTextObject } from './motions/text-objects.ts';
import { readPrompt } from './prompt.ts';
import { checkRegister, readCommand, refuseTyping } from './read-command.ts';
import { inTextOrder } from './selection.ts';
import type { Prefix, ViState } from './state.ts';
import { indentEnd, nextColumn } from './text/characters.ts';
import type { Region } from './text/region.ts';

/** Commands that stand for an operator and a motion. */
const shorthands: Readonly<Record<string, string>> = {
  x: 'dl',
  [keys.delete]: 'dl',
  X: 'dh',
  D: 'd$',
  C: 'c$',
  s: 'cl',
  S: 'c_',
  Y: 'y_',
};
/** They are refused only after their motion, which would otherwise run by itself: `=ip` would type a "p". */
const missingOperators: readonly string[] = ['=', '!', 'gq', 'gw', 'g?', 'g@', 'gc', 'zf'];

/** True for the commands that runOperator takes. */
export const isOperator = (name: string): boolean =>
  Object.hasOwn(operators, name) || Object.hasOwn(shorthands, name) || missingOperators.includes(name);

/** Reads an operator's motion or text object, and applies the operator. */
export async function runOperator(vi: ViState, command: string, outer: Prefix): Promise<void> {
  const [name = command, implied] = ownValue(shorthands, command) ?? '';
  const { name: motion, prefix } =
    implied === undefined ? await readCommand(vi, outer) : { name: implied, prefix: outer };
  const target = await readTarget(vi, name, motion, prefix).catch((error: unknown) => {
    if (error instanceof Unsupported && name === 'c') return refuseTyping(vi, error);
    throw error;
  });
  if (name === '!') await readPrompt(vi, ':', '!');
  const operator = ownValue<Operator>(operators, name);
  if (operator === undefined) throw new Unsupported(quoteKeys(name));
  const region = regionOf(vi, target, name === 'd');
  vi.cursor = region.start;
  await operator(vi, region, { register: prefix.register, isJump: target.isJump });
  if (name !== 'y') vi.last.change = { prefix, keys: vi.input.log, extent: undefined };
}

async function readTarget(vi: ViState, operator: string, name: string, prefix: Prefix): Promise<Target> {
  if (isCancel(name)) fail();
  const motion = motions.get(operator.endsWith(name) ? '_' : name);
  const target =
    name === 'i' || name === 'a'
      ? await readTextObject(vi, name, prefix.count)
      : await motion?.(vi, { ...prefix, operator });
  if (target === undefined) throw new Unsupported(quoteKeys(operator + name));
  checkRegister(prefix.register);
  return target;
}

/** Vim: `:help exclusive-linewise` and `:help d-special`. */
function regionOf({ buffer, cursor }: ViState, { from = cursor, to, reach }: Target, deletes: boolean): Region {
  let [start, end] = inTextOrder(from, to);
  if (reach === 'lines') return { shape: 'lines', start, end };
  const startsInIndent = start.column <= indentEnd(buffer.line(start.row));
  if (reach === 'inclusive') end = { ...end, column: nextColumn(buffer.line(end.row), end.column) };
  else if (reach === 'exclusive' && end.column === 0 && end.row > start.row) {
    end = buffer.endOf(end.row - 1);
    if (startsInIndent) return { shape: 'lines', start, end };
  }
  const leavesOnlyBlanks = startsInIndent && /^[ \t]*$/.test(buffer.line(end.row).slice(end.column));
  return { shape: deletes && end.row > start.row && leavesOnlyBlanks ? 'lines' : 'characters', start, end };
}
