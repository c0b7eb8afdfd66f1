import { flag, FlagError, operandCount, type Tool } from '../../shared/index.ts';
import { allCommands } from '../command-tree.ts';
import { buildCommand } from '../commands/build-command.ts';
import { containerActions } from '../commands/container-actions.ts';
import { topCommand } from '../commands/container-lists.ts';
import { logsCommand } from '../commands/exec-attach-logs.ts';
import { imageActions, rmiCommand } from '../commands/image-actions.ts';
import { historyCommand } from '../commands/image-lists.ts';
import { inspectCommand } from '../commands/inspect-objects.ts';
import { createCommand, runCommand, startCommand } from '../commands/run-container.ts';
import type { DockerCommand } from '../docker-command.ts';
import type { DockerMachine } from '../engine-client.ts';
import { runCommandLine } from '../run-docker.ts';
import { nameForId, newNames, resolveName, withAliases } from './local-names.ts';

/** Runs one command line of `podman`: docker's commands with Podman's conventions. Resolves with the exit code. */
export function runPodman(machine: DockerMachine, args: readonly string[]): Promise<number> {
  return runCommandLine(machine, podmanCommands, args);
}

const build: DockerCommand = {
  ...buildCommand,
  summary: 'Build an image from a Containerfile or Dockerfile',
  async run(docker, flags, args) {
    const tag = (flags['tag'] as readonly string[]).flatMap((name) => (flags['push'] ? name : newNames(name)));
    return buildCommand.run?.({ ...docker, prefersContainerfile: true }, { ...flags, tag }, args);
  },
};

const tag: DockerCommand = {
  ...imageActions.tag,
  async run(docker, flags, [typed = '', target = '']) {
    const source = await resolveName(docker, typed);
    for (const name of newNames(target)) await imageActions.tag.run?.(docker, flags, [source, name]);
  },
};

const commit: DockerCommand = {
  ...containerActions.commit,
  async run(docker, flags, args) {
    await containerActions.commit.run?.(docker, flags, args);
    const [, name] = args;
    if (name === undefined) return;
    for (const alias of newNames(name).slice(1)) await imageActions.tag.run?.(docker, {}, [name, alias]);
  },
};

const save: DockerCommand = {
  ...imageActions.save,
  flags: { ...imageActions.save.flags, format: flag.text('The archive format', { default: 'docker-archive' }) },
  async run(docker, flags, names) {
    if (flags['format'] !== 'docker-archive') throw new FlagError('only --format docker-archive is supported');
    await imageActions.save.run?.(docker, flags, await withAliases(docker, names));
  },
};

const rmi: DockerCommand = {
  ...rmiCommand,
  async run(docker, flags, args) {
    const names = await Promise.all(args.map((typed) => nameForId(docker, typed)));
    await rmiCommand.run?.(docker, flags, await withAliases(docker, names));
  },
};

const noMachine: DockerCommand = {
  summary: 'Has no effect',
  run: ({ warn, machine }) =>
    warn(machine.errors.t('The lab needs no virtual machine: its engine runs whenever the lab does.')),
};

/** For a command whose first argument is an image. */
function withResolvedImage(command: DockerCommand): DockerCommand {
  return {
    ...command,
    run: async (docker, flags, [image = '', ...rest]) =>
      command.run?.(docker, flags, [await resolveName(docker, image), ...rest]),
  };
}

/** Adds --latest to a command whose arguments are containers. */
function withLatestFlag(command: DockerCommand): DockerCommand {
  return {
    ...command,
    count: [0, operandCount(command)[1]],
    flags: { ...command.flags, latest: flag.boolean('Use the container that was created last', { short: 'l' }) },
    async run(docker, flags, names) {
      if (!flags['latest']) {
        if (names.length === 0) throw new FlagError('this command requires a container, or --latest');
        return command.run?.(docker, flags, names);
      }
      if (names.length > 0) throw new FlagError('--latest and containers cannot be used together');
      const [latest] = await docker.engine.containers({ all: true, limit: 1 });
      if (latest === undefined) throw new Error('Error: no such container');
      return command.run?.(docker, flags, [latest.Id]);
    },
  };
}

const { stop, restart, kill, rm } = containerActions;

/** Podman's version of each command of docker that differs. */
const replacements = new Map<DockerCommand, DockerCommand>([
  [buildCommand, build],
  [imageActions.tag, tag],
  [imageActions.save, save],
  [containerActions.commit, commit],
  [rmiCommand, rmi],
  ...[runCommand, createCommand, historyCommand].map((each) => [each, withResolvedImage(each)] as const),
  ...[inspectCommand, logsCommand, topCommand, startCommand, stop, restart, kill, rm].map(
    (each) => [each, withLatestFlag(each)] as const,
  ),
]);

function replaceCommands({ commands = {} }: DockerCommand): Record<string, DockerCommand> {
  return Object.fromEntries(
    Object.entries(commands).map(([name, each]) => [
      name,
      each.commands ? { ...each, commands: replaceCommands(each) } : (replacements.get(each) ?? each),
    ]),
  );
}

/** All commands of podman. */
export const podmanCommands: Tool<DockerCommand> = {
  ...allCommands,
  name: 'podman',
  commands: {
    ...replaceCommands(allCommands),
    machine: {
      summary: 'The lab needs no virtual machine',
      commands: { init: noMachine, start: noMachine },
      lacks: 'info inspect list ls rm set ssh stop',
    },
  },
  lacks: `${allCommands.lacks} generate healthcheck kube mount play pod unshare untag`,
};
