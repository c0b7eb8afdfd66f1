import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { requireTrust } from '../ui/require-trust.ts';

/** Run in the Lab. The argument of each command is the URI of a file or folder. */
export function runCommands({ cluster }: Parts) {
  const prepare = async () => {
    requireTrust();
    await cluster.own.start();
  };
  return {
    'drydock.run': prepare,
    'drydock.chooseWhatToRun': prepare,
    'drydock.runOnSave': prepare,
  } satisfies Partial<Commands>;
}
