import { say, sayError, type Translate } from '../../base/index.ts';
import { showInvisible } from '../../formats/index.ts';
import {
  type Dialect,
  dispatch,
  flag,
  type Invocation,
  lackingCommands,
  type ParsedArguments,
  parseFlags,
  rootOf,
  subcommandOf,
  type Tool,
  UserFiles,
  withHelpAsFlag,
} from '../shared/index.ts';
import { allCommands } from './command-tree.ts';
import { type Docker, type DockerCommand, DockerExit } from './docker-command.ts';
import { completeDocker } from './docker-completion.ts';
import { countError, dockerHelp, withUsage } from './docker-help.ts';
import { type DockerMachine, EngineClient } from './engine-client.ts';
import { runInstalledDocker } from './installed-docker.ts';
import { findEngine } from './lab-engine.ts';

/** Commands that never go to an installed docker. Its login would open the real Docker Hub in a browser. */
const alwaysOurs = ['env', 'login'];

/** Runs one command line. Never rejects; returns the exit code. */
export function runDocker(machine: DockerMachine, args: readonly string[]): Promise<number> {
  return runCommandLine(machine, allCommands, args);
}

/** Runs one command line of docker or podman. Never rejects; returns the exit code. */
export async function runCommandLine(
  machine: DockerMachine,
  tool: Tool<DockerCommand>,
  args: readonly string[],
): Promise<number> {
  const textOf = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');
  const docker: Docker = {
    machine,
    engine: new EngineClient(machine, () => findEngine(machine)),
    userFiles: new UserFiles(machine.files),
    given: new Set(),
    groupFlags: {},
    print: (...lines) => machine.output.write(textOf(lines)),
    warn: (...lines) => machine.errors.write(textOf(lines)),
  };
  try {
    const installed = machine.environment['DRYDOCK_DOCKER'];
    if (installed && tool.name === 'docker' && !alwaysOurs.includes(args[0] ?? ''))
      return await runInstalledDocker(machine, installed, args);
    if (args[0] === '__complete') await machine.output.write(await completeDocker(docker.engine, tool, args.slice(1)));
    else await dispatch(dialectFor(docker), { ...rootOf(tool), args: withHelpAsFlag(args), unmatched: [] });
    return 0;
  } catch (error) {
    const { t } = machine.errors;
    const { exitCode, message, hint } = error instanceof DockerExit ? error : new DockerExit(1, sayError(error, t));
    const hintLine = (await docker.userFiles.hintLine({ args, message, hint }, t)) ?? '';
    await docker.warn(...[message, hintLine].filter(Boolean).map(showInvisible));
    return exitCode;
  }
}

const dialectFor = (docker: Docker): Dialect<DockerCommand> => ({
  parse,
  printHelp: ({ path, command }) => docker.print(dockerHelp(path, command)),
  warn: ({ warnings }) => docker.warn(...warnings(docker.machine.errors.t)),
  flagError({ path, command }, { message }) {
    const hint = message.startsWith('unknown ')
      ? (alternativeTo(message.split(' ').at(-1) ?? '', command, docker) ??
        docker.machine.errors.t("The built-in docker has only the flags that '{0} --help' lists.", path))
      : '';
    return path.split(' ')[1] === 'compose'
      ? new DockerExit(1, message, hint)
      : new DockerExit(125, withUsage(message, path, command), hint);
  },
  countError,
  // Each group parses its own flags: -f means two things in `compose -f x logs -f`. Cobra: TraverseChildren.
  async runGroup(group) {
    const { path, command } = group;
    const parsed = parse(group);
    const [name, ...args] = parsed.positional;
    if (command.version && parsed.values['version'] === true) return docker.print(command.version);
    if (parsed.values['help'] === true || name === undefined) return this.printHelp(group);
    if (parsed.warnedFlags.length > 0) await this.warn(parsed);
    const next = subcommandOf(group, name);
    if (next === undefined)
      throw new DockerExit(
        1,
        unknownCommand(path, command, name, docker.machine.errors.t),
        alternativeTo(name, command, docker),
      );
    return dispatch(dialectFor({ ...docker, groupFlags: parsed.values }), { ...group, ...next, args });
  },
  run: async ({ command }, { given, values, positional }) => command.run?.({ ...docker, given }, values, positional),
});

function parse({ command, flags, args }: Invocation): ParsedArguments {
  const help = flag.boolean('Print usage', { short: 'h' });
  return parseFlags({ help, ...flags }, args, command.run === undefined || command.flagsFirst);
}

function alternativeTo(word: string, { alternatives }: DockerCommand, { machine }: Docker): string | undefined {
  const alternative = alternatives?.get(word);
  return alternative && say(alternative, machine.errors.t);
}

function unknownCommand(path: string, group: DockerCommand, name: string, t: Translate): string {
  if (lackingCommands(group).includes(name))
    return t(
      "docker: Drydock's built-in docker does not have '{0} {1}'\n\nRun '{0} --help' to see what it has",
      path,
      name,
    );
  const problem = `docker: unknown command: ${path} ${name}`;
  return path === 'docker' ? `${problem}\n\nRun 'docker --help' for more information` : withUsage(problem, path, group);
}
