import { languageOf, messageOf, say, type Translate } from '../../base/index.ts';
import { parseSshCommand, type SshCommand } from '../../formats/index.ts';
import { resourceRefs, StatusError } from '../../kubernetes/api/index.ts';
import { type Machine, relaying } from '../shared/index.ts';
import { labFlags } from './config/lab-flags.ts';
import { describeError, fail } from './errors.ts';
import { createKubectl } from './kubectl.ts';
import { joinProcess, RemoteExitError } from './server/process-streams.ts';

const usage = `drydock ssh [-t | -T] [-n] [USER@]NODE [COMMAND]

Opens a shell on a simulated node, such as node-1, or runs one command line there.
It connects through the API server, needs no key, and always logs in as root.

  -t   give the command a terminal
  -T   use no terminal
  -n   send no input
`;

/** ssh's exit code for its own errors. */
const failureCode = 255;
/** Flags and options about keys, users and the transport. The result is the same without them. */
const flagsWithoutEffect = 'il4aCqx';
const optionsWithoutEffect =
  /^(?:StrictHostKeyChecking|UserKnownHostsFile|Identit(?:yFile|iesOnly)|User|BatchMode|LogLevel|ConnectTimeout|PasswordAuthentication|ServerAlive\w+)[= ]/i;

/** Runs `ssh` to a node of the lab. Resolves with the remote exit code, or 255. Never rejects. */
export async function runSsh(machine: Machine, args: readonly string[]): Promise<number> {
  const command = parseSshCommand(args);
  const wantsHelp = args[0] === '--help' || args[0] === '-h';
  if (wantsHelp || command.host === '') {
    await (wantsHelp ? machine.output : machine.errors).write(usage);
    return wantsHelp ? 0 : failureCode;
  }
  try {
    checkFlags(command, machine.errors.t);
    await connect(machine, command);
    return 0;
  } catch (error) {
    if (error instanceof RemoteExitError) return error.exitCode;
    const reason = error instanceof StatusError ? messageOf(error) : describeError(error).text.replace(/^error: /, '');
    await machine.errors.write(`ssh: ${reason}\n`);
    return failureCode;
  }
}

function checkFlags({ flags }: SshCommand, t: Translate): void {
  for (const { letter, value } of flags) {
    if (value === undefined) fail(`option requires an argument -- ${letter}`);
    if (`tTn${flagsWithoutEffect}`.includes(letter)) continue;
    if ((letter === 'o' && optionsWithoutEffect.test(value)) || (letter === 'p' && value === '22')) continue;
    const flag = letter === '-' ? `--${value}` : `-${letter} ${value}`.trim();
    fail(t('{0} is not supported for a simulated node. See: drydock ssh --help', flag));
  }
}

async function connect(machine: Machine, { host, flags, commandLine }: SshCommand): Promise<void> {
  const { input, output, errors, environment } = machine;
  const letters = flags.map(({ letter }) => letter);
  const sendsInput = !letters.includes('n');
  const choice = letters.findLast((letter) => letter === 't' || letter === 'T');
  const terminal = sendsInput && input.isTerminal && (choice === undefined ? commandLine === '' : choice === 't');
  if (choice === 't' && !terminal)
    await errors.write('Pseudo-terminal will not be allocated because stdin is not a terminal.\n');
  if (commandLine === '' && input.keyboardAdvice !== undefined)
    await errors.write(`${say(input.keyboardAdvice, errors.t)}\n`);
  const kubectl = await createKubectl(machine, await labFlags(machine), 'ssh');
  const { group, version, resource } = resourceRefs.Machine;
  try {
    await joinProcess(
      kubectl,
      `/apis/${group}/${version}/${resource}/${encodeURIComponent(host)}/exec`,
      { command: commandLine, language: languageOf(environment) },
      {
        stdout: relaying(output, 'program'),
        terminal,
        ...(sendsInput && { stdin: input }),
        ...(!terminal && { stderr: relaying(errors, 'program') }),
      },
    );
  } finally {
    kubectl.end();
  }
}
