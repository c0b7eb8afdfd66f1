import { isNodeHost } from '../../formats/index.ts';
import { copyOverSsh, defineScp } from '../../linux/commands/scp/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { UsageError } from '../../linux/lib/index.ts';
import type { TerminalContext } from './context.ts';

/** Copies files between the terminal and nodes. It logs in with `ssh`, so it needs the same permissions. */
export function createScp({ texts, variables }: TerminalContext, ssh: Program): Program {
  return defineScp({
    runRemote(process, { target, port, options }, step, transfer) {
      if (!isNodeHost(target)) throw new UsageError(texts.copyInTwoSteps(target));
      const args = ['ssh', '-p', port, ...options.flatMap((option) => ['-o', option]), target];
      return copyOverSsh(process, { program: ssh, args }, step, transfer);
    },
    refusalOf: (path) => (variables.get('KUBECONFIG')?.split(':').includes(path) ? texts.ownKubeconfig : undefined),
  });
}
