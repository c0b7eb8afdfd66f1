import { createRequire } from 'node:module';
import { Readable } from 'node:stream';
import type { ReadStream } from 'node:tty';
import { inEnglish, toDisposable } from '../../src/base/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { createDockerMachine } from '../../src/tools/docker/node/docker-machine.ts';
import { runDocker } from '../../src/tools/docker/run-docker.ts';
import { runEtcdctl } from '../../src/tools/etcdctl/run-etcdctl.ts';
import { runHelm } from '../../src/tools/helm/commands/run-helm.ts';
import type { ProgramCall } from '../../src/tools/shared/machine.ts';
import { createNodeFiles } from '../../src/tools/shared/node/files.ts';
import { toInput } from '../../src/tools/shared/node/terminal.ts';
import { runKubectl } from '../../src/tools/kubectl/run-kubectl.ts';

/** Where a command runs. */
export interface Shell {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** How long the command waits before it starts. */
  readonly startMs?: number;
  /** Stands in for the editor of `kubectl edit`. */
  readonly edit?: (file: string) => Promise<void>;
}

// Both are built as CommonJS, and load some modules only when they need them.
globalThis.require ??= createRequire(import.meta.url);
/** As long as a program takes to start. Scripts count on controllers having worked in between. */
const startMs = 150;
const thisMachine = createDockerMachine();
const programs = { docker: runDocker, etcdctl: runEtcdctl, helm: runHelm, kubectl: runKubectl };

/** True for commands of our kubectl, helm, docker and etcdctl that start no other program. */
export const canRunHere = ([name, ...args]: readonly string[]): boolean =>
  name === 'docker' ||
  name === 'etcdctl' ||
  name === 'helm' ||
  (name === 'kubectl' && !args.some((word) => /^(edit|diff$|--edit)/.test(word)));

/** Runs one of them in this process, which needs a tenth of the processor's time. */
export async function runHere([name, ...args]: readonly string[], { cwd, env, edit, ...shell }: Shell) {
  await realClock.sleep(shell.startMs ?? startMs);
  const chunks: Buffer[] = [];
  const never = () => toDisposable(() => undefined);
  const write = async (data: string | Uint8Array) => void chunks.push(Buffer.from(data));
  const output = { isTerminal: false, columns: 80, rows: 24, t: inEnglish, onResize: never, write };
  const machine = {
    ...thisMachine,
    environment: env,
    homeFolder: env['HOME'] ?? cwd,
    workingFolder: cwd,
    files: createNodeFiles(cwd),
    input: toInput(() => Readable.from([]) as ReadStream),
    output,
    errors: output,
    onInterrupt: never,
    ...(edit && {
      async run(call: ProgramCall) {
        await edit(call.args.at(-1) ?? '');
        return { exitCode: 0, output: '', errors: '' };
      },
    }),
  };
  const exitCode = await programs[name as keyof typeof programs](machine, args);
  return { exitCode, output: Buffer.concat(chunks).toString() };
}

/** Like runCommand of a transcript. Undefined for a line that needs a shell. */
export async function runLineHere(line: string, shell: Shell): Promise<string | undefined> {
  const words = (line.match(/(?:'[^']*'|[^\s'])+/g) ?? []).map((word) => word.replaceAll("'", ''));
  if (!/^\w+( ([\w./:=,@-]|'[^']*')+)*$/.test(line) || !canRunHere(words)) return undefined;
  const { exitCode, output } = await runHere(words, shell);
  return output.replace(/(?<=[^\n])$/, '\n') + (exitCode === 0 ? '' : `[exit ${exitCode}]\n`);
}
