import { serverText } from '../../../base/index.ts';
import type { Process } from './process.ts';

/** What each container has been told. */
const told = new WeakMap<object, Set<string>>();

/** Says once in a container that something passes only in the lab. `outcome` goes on after "this would". */
export function warnOfLeniency(process: Process, outcome: string): void {
  warnOnce(
    process,
    process.system.spec.isBuildStep
      ? serverText('drydock: With real Docker this would {0}', outcome)
      : serverText('drydock: On a real cluster this would {0}', outcome),
  );
}

/** True, with a warning, if a mistake must pass: earlier releases ran it, and one of them may have built the image. */
export function tolerates(process: Process, mistake: string): boolean {
  if (process.system.spec.isLenient !== true) return false;
  warnOnce(
    process,
    process.system.spec.isBuildStep
      ? serverText('drydock: With real Docker this would fail: {0}', mistake)
      : serverText('drydock: On a real cluster this would fail: {0}', mistake),
  );
  return true;
}

function warnOnce(process: Process, warning: string): void {
  const { table } = process.system;
  const warnings = told.get(table) ?? new Set<string>();
  if (warnings.has(warning)) return;
  told.set(table, warnings.add(warning));
  process.post(2, `${warning}.\n`);
}
