import { parseScpOperand } from '../../../formats/index.ts';
import type { Process, Program } from '../../kernel/index.ts';
import { defineCommand, flag, UsageError } from '../../lib/index.ts';
import { serveStep } from './over-ssh.ts';
import { type Step, steps, type Transfer } from './transfer.ts';

/** The flags that ssh and scp share. */
export const loginFlags = {
  options: flag.texts('-o OPTION', 'Options for the login are accepted. A node needs none'),
  key: flag.noEffect('-i FILE', 'a node needs no key'),
  transfer: flag.noEffect('-q, -C, -4', 'there are no warnings, no progress and no IPv6'),
};

/** Where ssh or scp logs in. */
export interface Login {
  /** [USER@]HOST. Every user is root. */
  readonly target: string;
  readonly port: string;
  readonly options: readonly string[];
}

/** What differs between the scp of a node and that of the lab's terminal. */
interface ScpPlace {
  /** Does a step on a node. Resolves with the exit code of the session. */
  runRemote(process: Process, login: Login, step: Step, transfer: Transfer): Promise<number>;
  /** Why a local file must not be replaced. */
  refusalOf?(path: string): string | undefined;
}

/** Makes an scp, which copies files from, to and between nodes. */
export function defineScp({ runRemote, refusalOf }: ScpPlace): Program {
  return defineCommand({
    summary: 'Copy files from or to a node',
    usage: '[[USER@]HOST:]SOURCE... [[USER@]HOST:]TARGET',
    helpFlags: '-h',
    usageExitCode: 255,
    flags: {
      ...loginFlags,
      port: flag.text('-P PORT', 'Only 22 is open'),
      isRecursive: flag.boolean('-r', 'Copy folders too'),
      preserves: flag.boolean('-p', 'Keep modes and times'),
      protocol: flag.noEffect('-3, -B, -O', 'all files pass through this machine, without a password'),
      isServer: flag.boolean('--server', "Only for the scp of the lab's terminal, which starts this one through ssh"),
    },
    async run(process, { options, port = '22', isRecursive, preserves, isServer }, operands) {
      if (isServer) return serveStep(process);
      if (operands.length < 2) throw new UsageError('give a source and a target, as in: scp FILE node-2:');
      const transfer: Transfer = { isRecursive, preserves, entries: [], problems: [] };
      for (const [index, operand] of operands.entries()) {
        const kind = index < operands.length - 1 ? 'read' : 'write';
        const remote = parseScpOperand(operand);
        if (remote === undefined) {
          await steps[kind](process, operand, transfer, refusalOf);
          continue;
        }
        const login = { target: remote.host, port: remote.port ?? port, options };
        if ((await runRemote(process, login, { kind, path: remote.path }, transfer)) !== 0)
          throw new UsageError('Connection closed');
      }
      for (const problem of transfer.problems) await process.complain(`scp: ${problem}`);
      return transfer.problems.length > 0 ? 1 : 0;
    },
  });
}
