import { type Difference, serverText } from '../../../base/index.ts';
import type { Process } from './process.ts';

/** What each container has been told. */
const told = new WeakMap<object, Set<string>>();

/** Says once in a container that the original would act differently. `outcome` goes on after "this would". */
export function warnOfDifference(process: Process, outcome: string): void {
  const { spec, table } = process.system;
  const warning = spec.isBuildStep
    ? serverText('drydock: With real Docker this would {0}', outcome)
    : serverText('drydock: On a real cluster this would {0}', outcome);
  const warnings = told.get(table) ?? new Set<string>();
  if (warnings.has(warning)) return;
  told.set(table, warnings.add(warning));
  process.post(2, `${warning}.\n`);
}

/** Prints what the original prints when it fails. The pod gets the cause as an event, because a probe's output is not seen. */
export async function failAsOriginal(process: Process, failure: Difference, stream: 1 | 2): Promise<void> {
  if (failure.class === 'fails' && failure.cause !== undefined) process.system.noteDifference(failure.cause);
  await (stream === 1 ? process.print(failure.text) : process.complain(failure.text));
}
