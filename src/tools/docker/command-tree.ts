import { flag, type Tool } from '../shared/index.ts';
import { buildCommand } from './commands/build-command.ts';
import { buildxCommands } from './commands/buildx-commands.ts';
import { containerActions } from './commands/container-actions.ts';
import { diffCommand, portCommand, psCommand, topCommand } from './commands/container-lists.ts';
import { statsCommand } from './commands/container-stats.ts';
import { cpCommand } from './commands/copy-files.ts';
import { clientVersionLine, envCommand, infoCommand, versionCommand } from './commands/version-info-env.ts';
import { attachCommand, execCommand, logsCommand } from './commands/exec-attach-logs.ts';
import { imageActions, rmiCommand } from './commands/image-actions.ts';
import { historyCommand, imagesCommand, searchCommand } from './commands/image-lists.ts';
import { inspectCommand, inspectOf } from './commands/inspect-objects.ts';
import { networkCommands, volumeCommands } from './commands/networks-and-volumes.ts';
import { pruneCommands } from './commands/prune-unused.ts';
import { loginCommand, logoutCommand } from './commands/registry-login.ts';
import { createCommand, runCommand, startCommand } from './commands/run-container.ts';
import { composeCommands } from './compose/compose-commands.ts';
import type { DockerCommand } from './docker-command.ts';

/** These work with and without the word `container`. */
const forContainers = {
  ...containerActions,
  attach: attachCommand,
  cp: cpCommand,
  create: createCommand,
  diff: diffCommand,
  exec: execCommand,
  logs: logsCommand,
  port: portCommand,
  ps: psCommand,
  run: runCommand,
  start: startCommand,
  stats: statsCommand,
  top: topCommand,
};

/** These work with and without the word `image`. */
const forImages = { ...imageActions, build: buildCommand, history: historyCommand, rmi: rmiCommand };

const container: DockerCommand = {
  summary: 'Manage containers',
  commands: {
    ls: psCommand,
    list: psCommand,
    ...forContainers,
    remove: containerActions.rm,
    inspect: inspectOf('container'),
    prune: pruneCommands.container,
  },
  lacks: 'export pause unpause update',
};

const image: DockerCommand = {
  summary: 'Manage images',
  commands: {
    ls: imagesCommand,
    list: imagesCommand,
    rm: rmiCommand,
    remove: rmiCommand,
    ...forImages,
    inspect: inspectOf('image'),
    prune: pruneCommands.image,
  },
  lacks: 'import',
};

/** All commands of docker. */
export const allCommands: Tool<DockerCommand> = {
  name: 'docker',
  summary: "Drydock's built-in docker. It uses the engine and the registry of the lab, never your own Docker.",
  version: clientVersionLine,
  flags: { version: flag.boolean('Print version information and quit', { short: 'v' }) },
  commands: {
    ...forContainers,
    ...forImages,
    env: envCommand,
    images: imagesCommand,
    info: infoCommand,
    inspect: inspectCommand,
    login: loginCommand,
    logout: logoutCommand,
    search: searchCommand,
    version: versionCommand,
    buildx: buildxCommands,
    compose: composeCommands,
    container,
    image,
    network: networkCommands,
    system: {
      summary: 'Manage Docker',
      commands: { info: infoCommand, prune: pruneCommands.system },
      lacks: 'df events',
    },
    volume: volumeCommands,
  },
  lacks: `${container.lacks} ${image.lacks} builder config context events manifest node plugin secret service stack swarm trust`,
};
