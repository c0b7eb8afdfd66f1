import { shortText } from '../../../base/index.ts';
import type { Pod } from '../../api/index.ts';
import { openLog } from '../fixes.ts';
import { message } from '../message.ts';
import { sourceOf } from '../pod-source.ts';
import { quote } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';

/** How far back `repeatedErrorAdvice` wants the log to go. */
export const recentLogSeconds: number = 30;
const timesMin = 3;
const lengthMax = 300;
/** Not in a path, and not in `0 failed` or `error=null`. */
const error =
  /(?<![\w/.-]|\b(?:0|no) )(?:error|fatal|panic|cannot|can't|could not|failed|refused|denied)\b(?!"?[=:] ?(?:0\b|null|nil|<nil>|""|false|none))/i;
const harmless = /\b(?:INFO|DEBUG)\b|level"?[=:] ?"?(?:info|debug)|favicon\.ico/;

/** A pod that looks healthy, but whose program writes the same error again and again. The line is shown, not explained. */
export function repeatedErrorAdvice(pod: Pod, container: string, log: string, view: HealthView): Reason | undefined {
  const lines = log.split('\n').filter((line) => error.test(line) && !harmless.test(line));
  // Times, addresses and counters differ from line to line.
  const shapes = lines.map((line) => line.replace(/\d+/g, '0'));
  const line = lines.findLast((_, at) => shapes.filter((shape) => shape === shapes[at]).length >= timesMin);
  if (line === undefined) return undefined;
  const object = refOf(pod, 'Pod');
  const source = sourceOf(pod, view);
  return {
    id: 'log-repeats',
    health: 'none',
    advice: 'observation',
    object,
    ...(source === undefined || source.object === pod ? {} : { writtenAs: source.ref }),
    sentence: message('{0} has repeated an error in the last {1} seconds.', container, recentLogSeconds),
    short: message('repeats an error'),
    proof: quote(message('Its log says'), shortText(line.trim(), lengthMax)),
    fixes: [openLog(object, container)],
  };
}
