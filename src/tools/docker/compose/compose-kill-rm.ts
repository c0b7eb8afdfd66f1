import { signalContainer } from '../signal-container.ts';
import { flag } from '../../shared/index.ts';
import { dockerCommand } from '../docker-command.ts';
import { ifFound } from '../engine-client.ts';
import { createAsker } from '../output/ask-user.ts';
import { loadProject } from './compose-project.ts';
import { reportStep } from './compose-reports.ts';
import { anyServices } from './compose-up.ts';
import { allMembers, type Member, membersOf, membersWithOneOffs, stopMembers } from './project-containers.ts';

/** `docker compose kill`. */
export const composeKill = dockerCommand({
  summary: 'Force stop service containers',
  usage: anyServices,
  flags: {
    'remove-orphans': flag.boolean('Also kill containers of services that are not in the Compose file'),
    signal: flag.text('The signal to send. Default: SIGKILL', { short: 's' }),
  },
  async run(docker, { 'remove-orphans': withOrphans, signal }, names) {
    const project = await loadProject(docker, 'name');
    const members = await (withOrphans && names.length === 0
      ? allMembers(docker, project)
      : membersWithOneOffs(docker, project, names));
    const running = members.filter(isActive);
    if (running.length === 0) return docker.warn('no container to kill');
    for (const { Id, name } of running)
      await reportStep(docker, `Container ${name}`, ['Killing', 'Killed'], () =>
        signalContainer(docker, 'kill', { Id, name }, { signal: signal || 'SIGKILL' }),
      );
  },
});

/** `docker compose rm`. It leaves running containers alone, unless it is told to stop them. */
export const composeRm = dockerCommand({
  summary: 'Remove stopped service containers',
  usage: anyServices,
  flags: {
    force: flag.boolean("Don't ask to confirm removal", { short: 'f' }),
    stop: flag.boolean('Stop the containers first', { short: 's' }),
    volumes: flag.boolean('Also remove their anonymous volumes', { short: 'v' }),
  },
  async run(docker, { force, stop, volumes }, names) {
    const project = await loadProject(docker, 'name');
    if (stop) await stopMembers(docker, await membersOf(docker, project, names), undefined);
    const stopped = (await membersWithOneOffs(docker, project, names)).filter((member) => !isActive(member));
    if (stopped.length === 0) return docker.warn('No stopped containers');

    const plan = `Going to remove ${stopped.map(({ name }) => name).join(', ')}`;
    if (force) await docker.print(plan);
    else if (!/^y(?:es)?$/i.test(await createAsker(docker)(`? ${plan} (y/N) `))) return;
    for (const { Id, name } of stopped)
      await reportStep(docker, `Container ${name}`, ['Removing', 'Removed'], () =>
        ifFound(docker.engine.delete(`/containers/${Id}`, { force, v: volumes })),
      );
  },
});

function isActive({ State }: Member): boolean {
  return State === 'running' || State === 'restarting';
}
