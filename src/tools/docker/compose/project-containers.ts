import { signalContainer } from '../signal-container.ts';
import { placeholderWarning } from '../../../base/index.ts';
import type { Docker } from '../docker-command.ts';
import type { ListedContainer, TextMap } from '../engine-answers.ts';
import { ifFound } from '../engine-client.ts';
import { filtersQuery } from '../output/format-rows.ts';
import { chooseServices, type ComposeProject } from './compose-project.ts';
import { reportState, reportStep, warnOfService } from './compose-reports.ts';

/** A container of a project. Compose keeps everything that it knows in labels. */
export interface Member extends ListedContainer {
  readonly name: string;
  readonly service: string;
  readonly number: number;
  /** True for a container of `compose run`. */
  readonly isOneOff: boolean;
  readonly dependsOn: readonly (readonly [service: string, condition: string])[];
}

/** The version of the real Compose whose labels and texts this one has. */
export const composeVersion = '2.40.1';
const prefix = 'com.docker.compose.';
/** How often Compose looks at a container that it waits for. */
const lookAgainMs = 100;

/** The labels of something that belongs to a project. */
export function composeLabels(project: ComposeProject, own: TextMap): TextMap {
  return Object.fromEntries(
    Object.entries({ project: project.name, version: composeVersion, ...own }).map(([key, value]) => [
      prefix + key,
      value,
    ]),
  );
}

/** The value of one of Compose's labels, or an empty text. */
export function composeLabel({ Labels }: Pick<ListedContainer, 'Labels'>, key: string): string {
  return Labels?.[prefix + key] ?? '';
}

/** The parameter `filters` for what belongs to a project, or to any project. */
export function projectFilter(project?: ComposeProject): string {
  return filtersQuery([`label=${prefix}project${project === undefined ? '' : `=${project.name}`}`]);
}

/** All containers of a project, sorted by name. */
export async function allMembers({ engine }: Docker, project: ComposeProject): Promise<readonly Member[]> {
  const containers = await engine.containers({
    all: true,
    filters: projectFilter(project),
  });
  return containers
    .filter((container) => composeLabel(container, 'config-hash') !== '') // others only have the labels of their image
    .map((container) => ({
      ...container,
      name: container.Names[0]?.slice(1) ?? '',
      service: composeLabel(container, 'service'),
      number: Number(composeLabel(container, 'container-number')),
      isOneOff: composeLabel(container, 'oneoff') === 'True',
      dependsOn: composeLabel(container, 'depends_on')
        .split(',')
        .filter(Boolean)
        .map((text) => text.split(':') as [string, string]),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The containers of the named services, or of all services. Leaves out those of `compose run`. */
export async function membersOf(
  docker: Docker,
  project: ComposeProject,
  names: readonly string[],
): Promise<readonly Member[]> {
  return (await membersWithOneOffs(docker, project, names)).filter(({ isOneOff }) => !isOneOff);
}

/** The containers of the named services, or of all services, with those of `compose run`. */
export async function membersWithOneOffs(
  docker: Docker,
  project: ComposeProject,
  names: readonly string[],
): Promise<readonly Member[]> {
  const wanted = project.files.length === 0 ? names : chooseServices(project, names).map(({ name }) => name);
  return (await allMembers(docker, project)).filter(({ service }) => wanted.length === 0 || wanted.includes(service));
}

/** A container's name in logs: web-1 for shop-web-1. */
export function logName(member: Member): string {
  const short = `${member.service}-${member.number}`;
  return member.name === `${composeLabel(member, 'project')}-${short}` ? short : member.name;
}

/** Starts each container when the containers that it depends on are ready. `beforeStart` may attach to it. */
export function startMembers(
  docker: Docker,
  members: readonly Member[],
  beforeStart?: (member: Member) => Promise<void>,
): Promise<void> {
  const waits = new Map<string, Promise<void>>(); // the replicas of a service wait together
  return inOrder(members, needs, async (member) => {
    if (!waits.has(member.service)) waits.set(member.service, awaitDependencies(docker, member.dependsOn, members));
    await waits.get(member.service);
    await beforeStart?.(member);
    const start = () => docker.engine.post(`/containers/${member.Id}/start`);
    if (member.State === 'running') return;
    await (beforeStart ? start() : reportStep(docker, `Container ${member.name}`, ['Starting', 'Started'], start));
  });
}

/** Stops each container before the containers that it depends on. With `removal`, also removes it. */
export function stopMembers(
  docker: Docker,
  members: readonly Member[],
  seconds: number | undefined,
  removal?: { readonly volumes: boolean },
): Promise<void> {
  const { engine } = docker;
  return inOrder(
    members,
    (member, other) => needs(other, member),
    async ({ Id, name }) => {
      await reportStep(docker, `Container ${name}`, ['Stopping', 'Stopped'], () =>
        ifFound(signalContainer(docker, 'stop', { Id, name }, { t: seconds })),
      );
      if (removal === undefined) return;
      await reportStep(docker, `Container ${name}`, ['Removing', 'Removed'], () =>
        ifFound(engine.delete(`/containers/${Id}`, { force: true, v: removal.volumes })),
      );
    },
  );
}

/** Waits until the conditions of depends_on hold. Throws if they never will. */
export async function awaitDependencies(
  docker: Docker,
  dependsOn: Member['dependsOn'],
  members: readonly Member[],
): Promise<void> {
  for (const [service, condition] of dependsOn)
    for (const other of members)
      if (other.service === service && condition !== 'service_started') await awaitCondition(docker, other, condition);
}

/** Waits for a condition of depends_on, or for `running_or_healthy`. */
export async function awaitCondition(docker: Docker, { Id, name, service }: Member, condition: string): Promise<void> {
  const report = (state: string) => reportState(docker, `Container ${name}`, state);
  await report('Waiting');
  for (; ; await docker.machine.clock.sleep(lookAgainMs)) {
    const { State, DrydockPlaceholder: placeholder } = await docker.engine.inspect(Id);
    const { Status, ExitCode, Health } = State;
    if (condition === 'service_completed_successfully') {
      if (Status !== 'exited') continue;
      if (ExitCode === 0) return report('Exited');
      const problem = `service "${service}" didn't complete successfully: exit ${ExitCode}`;
      await report(problem);
      throw new Error(problem);
    }
    const isStrict = condition === 'service_healthy';
    const fail = async (problem: string) => {
      if (isStrict) await report('Error');
      throw new Error(`${isStrict ? 'dependency failed to start: ' : ''}container ${name} ${problem}`);
    };
    if (Status === 'exited') return fail(`exited (${ExitCode})`);
    if (Health?.Status === 'unhealthy')
      return fail(placeholder ? `is unhealthy: ${placeholderWarning(placeholder)}` : 'is unhealthy');
    if (!Health && isStrict) return fail('has no healthcheck configured');
    if (Health ? Health.Status === 'healthy' : Status === 'running') return report('Healthy');
  }
}

/** Says so if a container is only a placeholder. For a new container, the engine does that. */
export async function warnOfPlaceholder(docker: Docker, { service, DrydockPlaceholder }: Member): Promise<void> {
  if (DrydockPlaceholder) await warnOfService(docker, service, placeholderWarning(DrydockPlaceholder));
}

const needs = (member: Member, other: Member) => member.dependsOn.some(([service]) => service === other.service);

/** Acts on all containers at once, except that each waits for those that come before it. */
async function inOrder(
  members: readonly Member[],
  waitsFor: (member: Member, other: Member) => boolean,
  act: (member: Member) => Promise<void>,
): Promise<void> {
  const started = new Map<Member, Promise<void>>();
  const visit = (member: Member): Promise<void> => {
    if (!started.has(member)) {
      started.set(member, Promise.resolve()); // labels from different versions of a file may form a cycle
      started.set(
        member,
        Promise.all(members.filter((other) => waitsFor(member, other)).map(visit)).then(() => act(member)),
      );
    }
    return started.get(member) as Promise<void>;
  };
  await Promise.all(members.map(visit));
}
