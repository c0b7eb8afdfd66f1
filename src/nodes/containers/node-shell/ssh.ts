import { type ByteWriter, DisposableStore, toDisposable } from '../../../base/index.ts';
import { loginFlags } from '../../../linux/commands/scp/index.ts';
import type { Process, Program } from '../../../linux/kernel/index.ts';
import { defineCommand, flag, UsageError } from '../../../linux/lib/index.ts';
import type { ExecStreams } from '../cri.ts';
import type { NodeAccess } from './node-access.ts';
import { runRemote } from './remote-session.ts';

/** A shell on another node. Nothing listens on port 22, so a pod can't do the same. */
export const ssh = (node: NodeAccess): Program =>
  defineCommand({
    summary: 'Open a shell on another node, or run a command there',
    usage: '[USER@]HOST [COMMAND]...',
    helpFlags: '-h',
    flagsFirst: true,
    usageExitCode: 255,
    // OpenSSH takes flags after the host too.
    rewrite(args) {
      const hostAt = endOfFlags(args, 0);
      const commandAt = endOfFlags(args, hostAt + 1);
      return args.toSpliced(hostAt, 1).toSpliced(commandAt - 1, 0, ...args.slice(hostAt, hostAt + 1));
    },
    flags: {
      ...loginFlags,
      port: flag.text('-p PORT', 'Only 22 is open'),
      user: flag.noEffect('-l USER', 'every user is root'),
      readsNothing: flag.boolean('-n', 'Do not read standard input'),
      tty: flag.lastOf({
        always: flag.boolean('-t', 'Give the command a terminal'),
        never: flag.boolean('-T', 'Give the shell no terminal'),
      }),
    },
    async run(process, { options, port = '22', readsNothing, tty }, [target, ...command]) {
      if (target === undefined) throw new UsageError('name a node, as in: ssh node-2');
      const wantsTty = !readsNothing && (tty === undefined ? command.length === 0 : tty === 'always');
      const terminal = wantsTty ? process.file(0)?.terminal : undefined;
      const session = new DisposableStore();
      process.onExit(() => session.dispose());
      if (terminal !== undefined) {
        const { mode } = terminal;
        terminal.mode = 'raw';
        session.add(toDisposable(() => (terminal.mode = mode)));
      }

      const stdin = { read: () => process.read().catch(() => undefined), cancel: () => undefined };
      const io: ExecStreams = {
        ...(!readsNothing && { stdin }),
        stdout: writerTo(process, 1),
        stderr: writerTo(process, 2),
        tty: terminal !== undefined,
        onResize(listener) {
          if (terminal === undefined) return;
          listener(terminal);
          session.add(terminal.onResize(() => listener(terminal)));
        },
      };
      return runRemote(node, process, { target, port, options }, command.join(' '), io).finally(() =>
        session.dispose(),
      );
    },
  });

function endOfFlags(args: readonly string[], from: number): number {
  let at = from;
  while (args[at]?.startsWith('-')) at += /^-[nqtTC4]*[oipl]$/.test(args[at] ?? '') ? 2 : 1;
  return at;
}

function writerTo(process: Process, descriptor: number): ByteWriter {
  // This terminal puts a carriage return before each line feed again.
  const withoutReturns = (chunk: Uint8Array) => chunk.filter((byte, at) => byte !== 13 || chunk[at + 1] !== 10);
  return {
    write: (chunk) => process.write(descriptor, process.file(descriptor)?.terminal ? withoutReturns(chunk) : chunk),
    end: () => undefined,
    abort: () => undefined,
  };
}
