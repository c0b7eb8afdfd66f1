import { shownName } from './shown-name.ts';
import { isNodeHost } from '../../formats/index.ts';
import { copyOverSsh, defineScp } from '../../linux/commands/scp/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { UsageError } from '../../linux/lib/index.ts';
import type { TerminalContext } from './context.ts';

/** Copies files between the terminal and nodes. It logs in with `ssh`, so it needs the same permissions. */
export function createScp({ t, variables }: TerminalContext, ssh: Program): Program {
  return defineScp({
    runRemote(process, { target, port, options }, step, transfer) {
      if (!isNodeHost(target))
        throw new UsageError(
          t(
            '{0} is not a node of the lab. Copy the files to this terminal first, and then from here.',
            shownName(target),
          ),
        );
      const args = ['ssh', '-p', port, ...options.flatMap((option) => ['-o', option]), target];
      return copyOverSsh(process, { program: ssh, args }, step, transfer);
    },
    refusalOf: (path) =>
      variables.get('KUBECONFIG')?.split(':').includes(path)
        ? t(
            'this terminal reaches the lab through this file, so it is not replaced. Copy to ~/admin.conf, and run: export KUBECONFIG=~/admin.conf',
          )
        : undefined,
  });
}
