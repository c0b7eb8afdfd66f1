import { signalContainer } from '../signal-container.ts';
import { flag } from '../../shared/index.ts';
import { readBuildArguments } from '../commands/build-command.ts';
import { type DockerCommand, type Docker, dockerCommand } from '../docker-command.ts';
import { DaemonError, ifFound } from '../engine-client.ts';
import { readImageName } from '../input/parse-flag-values.ts';
import { composeExec, composeRun } from './compose-exec-run.ts';
import { composeConfig } from './compose-config.ts';
import { composeImages, composePush } from './compose-images-push.ts';
import { composeKill, composeRm } from './compose-kill-rm.ts';
import { projectFlags } from './compose-model.ts';
import { chooseServices, loadProject } from './compose-project.ts';
import { reportState, reportStep } from './compose-reports.ts';
import { anyServices, composeUp, insteadOfWatch, orphansFlag, stopSecondsOf, timeoutFlag } from './compose-up.ts';
import { composeViews } from './compose-ps-logs.ts';
import { buildService, pullService } from './converge-project.ts';
import {
  allMembers,
  composeVersion,
  membersOf,
  projectFilter,
  startMembers,
  stopMembers,
} from './project-containers.ts';

type Named = readonly { readonly Name: string }[];

const versionLine = `Docker Compose version v${composeVersion}-drydock`;

const down = dockerCommand({
  summary: 'Stop and remove containers, networks',
  usage: anyServices,
  flags: {
    'remove-orphans': orphansFlag,
    rmi: flag.text('Remove images used by services: "all", or "local" for those without a custom tag'),
    timeout: timeoutFlag,
    volumes: flag.boolean('Remove the named volumes of the Compose file, and anonymous volumes', { short: 'v' }),
  },
  async run(docker, { rmi, 'remove-orphans': removeOrphans, timeout, volumes }, names) {
    if (!['', 'all', 'local'].includes(rmi)) throw new Error(`invalid value for --rmi: "${rmi}"`);
    const project = await loadProject(docker, 'name');
    const members = await (removeOrphans && names.length === 0
      ? allMembers(docker, project)
      : membersOf(docker, project, names));
    await stopMembers(docker, members, stopSecondsOf(docker, timeout), { volumes });
    const query = { filters: projectFilter(project) };
    const services = project.files.length === 0 ? [] : chooseServices(project, names);
    if (volumes)
      for (const { Name } of (await docker.engine.get<{ Volumes: Named | null }>('/volumes', query)).Volumes ?? []) {
        const isUsed = services.some(({ resources }) =>
          resources.some(({ name, isExternal }) => name === Name && !isExternal),
        );
        if (isUsed || project.files.length + names.length === 0) await remove(docker, 'Volume', Name);
      }
    const images = services.filter(
      ({ name, image }) => rmi === 'all' || (rmi === 'local' && image === `${project.name}-${name}`),
    );
    for (const image of new Set(images.map((service) => service.image)))
      await remove(docker, 'Image', readImageName(image).hasDefaultTag ? `${image}:latest` : image);
    for (const { Name } of await docker.engine.get<Named>('/networks', query)) await remove(docker, 'Network', Name);
  },
});

const build = dockerCommand({
  summary: 'Build or rebuild services',
  usage: anyServices,
  flags: {
    'build-arg': flag.texts('Set build-time variables for services'),
    'no-cache': flag.boolean('Do not use cache when building the image'),
    pull: flag.boolean('Always attempt to pull a newer version of the image'),
    quiet: flag.boolean('Suppress the build output', { short: 'q' }),
  },
  async run(docker, { pull, quiet, 'no-cache': noCache, 'build-arg': buildArg }, names) {
    const project = await loadProject(docker, 'file', names);
    const choices = {
      pull,
      quiet,
      nocache: noCache,
      args: await readBuildArguments(docker, buildArg),
    };
    for (const service of chooseServices(project, names)) await buildService(docker, service, choices);
  },
});

/** `docker compose`. */
export const composeCommands: DockerCommand = {
  summary: 'Define and run multi-container applications',
  version: versionLine,
  flags: { ...projectFlags, version: flag.boolean('Show the version', { short: 'v', hidden: true }) },
  commands: {
    ...composeViews,
    build,
    config: composeConfig,
    down,
    exec: composeExec,
    images: composeImages,
    kill: composeKill,
    push: composePush,
    rm: composeRm,
    run: composeRun,
    up: composeUp,
    pull: dockerCommand({
      summary: 'Pull service images',
      usage: anyServices,
      async run(docker, _flags, names) {
        for (const service of chooseServices(await loadProject(docker, 'file', names), names))
          await pullService(docker, service);
      },
    }),
    restart: dockerCommand({
      summary: 'Restart service containers',
      usage: anyServices,
      flags: { timeout: timeoutFlag },
      async run(docker, { timeout }, names) {
        for (const { Id, name } of await namedMembers(docker, names))
          await reportStep(docker, `Container ${name}`, ['Restarting', 'Started'], () =>
            signalContainer(docker, 'restart', { Id, name }, { t: stopSecondsOf(docker, timeout) }),
          );
      },
    }),
    start: dockerCommand({
      summary: 'Start services',
      usage: anyServices,
      async run(docker, _flags, names) {
        const members = await namedMembers(docker, names);
        if (members.length === 0)
          throw new Error(
            names[0] === undefined ? 'no container to start' : `service "${names[0]}" has no container to start`,
          );
        await startMembers(docker, members);
      },
    }),
    stop: dockerCommand({
      summary: 'Stop services',
      usage: anyServices,
      flags: { timeout: timeoutFlag },
      run: async (docker, { timeout }, names) =>
        stopMembers(docker, await namedMembers(docker, names), stopSecondsOf(docker, timeout)),
    }),
    version: dockerCommand({
      summary: 'Show the Docker Compose version information',
      run: ({ print }) => print(versionLine),
    }),
  },
  lacks: 'attach commit cp create events export pause scale stats top unpause volumes wait watch',
  alternatives: new Map([['watch', insteadOfWatch]]),
};

const namedMembers = async (docker: Docker, names: readonly string[]) =>
  membersOf(docker, await loadProject(docker, 'name'), names);

async function remove(docker: Docker, kind: string, name: string): Promise<void> {
  try {
    await reportStep(docker, `${kind} ${name}`, ['Removing', 'Removed'], () =>
      ifFound(docker.engine.delete(`/${kind.toLowerCase()}s/${name}`)),
    );
  } catch (error) {
    if (!(error instanceof DaemonError) || (error.status !== 403 && error.status !== 409)) throw error;
    await reportState(docker, `${kind} ${name}`, 'Resource is still in use');
  }
}
