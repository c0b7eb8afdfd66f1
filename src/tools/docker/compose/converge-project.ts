import { signalContainer } from '../signal-container.ts';
import { checkGrantSources, copyGrants } from './compose-grants.ts';
import { dockerDifferences, encodeText, messageOf, placeholderWarning } from '../../../base/index.ts';
import { dockerNameOf } from '../../../formats/index.ts';
import { valueChangesField } from '../input/value-changes.ts';
import { withComputerPaths } from '../input/bind-sources.ts';
import { sha256 } from '../../../platform/index.ts';
import { sendBuild } from '../commands/build-command.ts';
import { requestPull } from '../commands/image-actions.ts';
import type { Docker } from '../docker-command.ts';
import type { CreatedContainer } from '../engine-answers.ts';
import { ifFound } from '../engine-client.ts';
import { packContext } from '../input/pack-context.ts';
import { splitVolume } from '../input/parse-flag-values.ts';
import { noProgress } from '../output/show-progress.ts';
import type { ComposeProject } from './compose-project.ts';
import { composeWarning, reportState, reportStep, warnOfService } from './compose-reports.ts';
import type { ComposeService } from './compose-service.ts';
import {
  allMembers,
  composeLabel,
  composeLabels,
  type Member,
  stopMembers,
  warnOfPlaceholder,
} from './project-containers.ts';

export interface BuildChoices {
  readonly args?: object;
  readonly nocache?: boolean;
  readonly pull?: boolean;
  readonly quiet?: boolean;
}

/** Builds the image of a service, if it has a `build`. */
export async function buildService(
  docker: Docker,
  { name, image, build }: ComposeService,
  { args, nocache, pull, quiet }: BuildChoices = {},
): Promise<void> {
  if (build === undefined) return;
  const query = {
    t: [image, ...build.tags],
    buildargs: JSON.stringify({ ...build.args, ...args }),
    labels: JSON.stringify({ ...build.labels, 'com.docker.compose.image.builder': 'classic' }),
    target: build.target,
    nocache,
    pull,
  };
  const output = quiet ? noProgress : docker.machine.output;
  const send = async () => sendBuild(docker, await packBuild(docker, build), query, output);
  await (quiet ? send() : reportStep(docker, `Service ${name}`, ['Building', 'Built'], send));
  if (!quiet) await reportState(docker, name, 'Built');
}

/** An inline Dockerfile takes the way of `docker build -f -`. */
function packBuild(docker: Docker, { context, dockerfile, inlineDockerfile }: NonNullable<ComposeService['build']>) {
  const { machine } = docker;
  if (inlineDockerfile) {
    const input = { ...machine.input, readAll: async () => encodeText(inlineDockerfile) };
    return packContext({ ...docker, machine: { ...machine, input } }, context, '-');
  }
  // Without a name, packContext also finds `dockerfile` in lower case.
  return packContext(docker, context, dockerfile === 'Dockerfile' ? '' : machine.files.resolve(context, dockerfile));
}

/** Pulls the image of a service, unless the service builds it. */
export async function pullService(docker: Docker, { name, image, build }: ComposeService): Promise<void> {
  if (build !== undefined) return;
  await docker.warn(` ${name} Pulling`);
  await requestPull(docker, image, noProgress).catch(async (error: unknown) => {
    await docker.warn(` ${name} Error ${messageOf(error).replace('Error response from daemon: ', '')}`);
    throw error;
  });
  await docker.warn(` ${name} Pulled`);
}

/** The keys without effect that only tune a service or its build, or that matter only with the internet. Others are refused. */
const tuningKeys: ReadonlySet<string> = new Set(
  `annotations attach blkio_config cgroup cgroup_parent cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period
  cpu_rt_runtime cpu_shares cpuset develop dns dns_opt dns_search domainname group_add ipc isolation logging mac_address
  mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit platform pull_refresh_after
  shm_size storage_opt sysctls ulimits userns_mode build.cache_from build.cache_to build.extra_hosts build.isolation
  build.network build.no_cache build.no_cache_filter build.platforms build.provenance build.pull build.sbom
  build.shm_size build.ulimits`.split(/\s+/),
);

/** Makes sure that the images, networks and volumes of services exist. It pulls before it builds. */
export async function prepareServices(
  docker: Docker,
  project: ComposeProject,
  services: readonly ComposeService[],
  rebuilds: boolean,
): Promise<void> {
  const { engine } = docker;
  const isMissing = async (service: ComposeService) => (await ifFound(imageIdOf(docker, service))) === undefined;
  const built = new Set(
    services.flatMap(({ image, build }) => (build ? [image, ...build.tags] : [])).map((name) => dockerNameOf(name)),
  );
  const pulled = services.filter(({ image }) => !built.has(dockerNameOf(image)));
  for (const { name, ignored } of services) {
    const refused = ignored.filter((key) => !tuningKeys.has(key));
    if (refused.length > 0) throw new Error(dockerDifferences.composeKeys(name, refused.join(', ')).text);
  }
  for (const service of services) {
    const { name, ignored, pullPolicy } = service;
    if (ignored.length > 0)
      await composeWarning(docker, dockerDifferences.composeTuning(`services.${name}`, ignored.join(', ')).text);
    if (pulled.includes(service) && ((await isMissing(service)) ? pullPolicy !== 'never' : pullPolicy === 'always'))
      await pullService(docker, service);
  }
  let hasBuilt = false;
  for (const service of services) {
    if (service.build === undefined) continue;
    if (!rebuilds && service.pullPolicy !== 'build' && !(await isMissing(service))) continue;
    if (!hasBuilt) await announcePlaceholders(docker, pulled);
    hasBuilt = true;
    await buildService(docker, service);
  }
  const resources = [...new Set(services.flatMap((service) => service.resources))];
  for (const { kind, key, name, isExternal, hasDriverOptions, labels, fields } of resources) {
    if (await ifFound(engine.get(`/${kind}s/${name}`))) continue;
    if (isExternal)
      throw new Error(
        kind === 'volume'
          ? `external volume "${name}" not found`
          : `network ${name} declared as external, but could not be found`,
      );
    if (hasDriverOptions && kind === 'volume') throw new Error(dockerDifferences.volumeOptions(key).text);
    if (hasDriverOptions)
      await composeWarning(docker, dockerDifferences.composeTuning(`networks.${key}`, 'driver_opts').text);
    const body = { ...fields, Name: name, Labels: { ...labels, ...composeLabels(project, { [kind]: key }) } };
    await reportStep(docker, `${kind === 'volume' ? 'Volume' : 'Network'} ${name}`, ['Creating', 'Created'], () =>
      engine.post(`/${kind}s/create`, {}, body),
    );
  }
}

/** A build can take minutes, so the user first learns which services will only be placeholders. */
async function announcePlaceholders(docker: Docker, services: readonly ComposeService[]): Promise<void> {
  for (const { name, image } of services) {
    const found = await ifFound(docker.engine.get<{ readonly program?: string }>(`/drydock/placeholder/${image}`));
    if (found?.program !== undefined) await warnOfService(docker, name, placeholderWarning(found.program));
  }
}

/** Creates, replaces and removes containers until a service has what the file asks for. Starts none. */
export async function convergeService(
  docker: Docker,
  project: ComposeProject,
  service: ComposeService,
  recreates: 'changed' | 'all' | 'none',
  stopSeconds?: number,
): Promise<void> {
  const { name, containerName, replicas } = service;
  if (containerName !== undefined && replicas > 1)
    throw new Error(
      `WARNING: The "${name}" service is using the custom container name "${containerName}". Docker requires each container to have a unique name. Remove the custom name to scale the service`,
    );
  const nameOf = (number: number) => containerName ?? `${project.name}-${name}-${number}`;
  const members = (await allMembers(docker, project))
    .filter((member) => member.service === name && !member.isOneOff)
    .sort((a, b) => a.number - b.number);
  await stopMembers(docker, members.slice(replicas), stopSeconds, { volumes: false });
  const imageId = await imageIdOf(docker, service);
  for (const member of members.slice(0, replicas)) {
    const hasChanged = composeLabel(member, 'config-hash') !== hashOf(service) || member.ImageID !== imageId;
    if (recreates === 'all' || (recreates === 'changed' && hasChanged))
      await reportStep(docker, `Container ${member.name}`, ['Recreate', 'Recreated'], async () => {
        // The new container comes first: if the engine refuses it, the old one and its volumes stay.
        const id = await createMember(docker, project, service, nameOf(member.number), member.number, member);
        await signalContainer(docker, 'stop', member, { t: stopSeconds });
        await docker.engine.delete(`/containers/${member.Id}`);
        await docker.engine.post(`/containers/${id}/rename`, { name: nameOf(member.number) });
      });
    else {
      if (member.State === 'running') await reportState(docker, `Container ${member.name}`, 'Running');
      await warnOfPlaceholder(docker, member);
    }
  }
  for (let added = 1; added <= replicas - members.length; added++) {
    const number = (members.at(-1)?.number ?? 0) + added;
    await reportStep(docker, `Container ${nameOf(number)}`, ['Creating', 'Created'], () =>
      createMember(docker, project, service, nameOf(number), number),
    );
  }
}

/**
 * Creates a container and returns its ID. One without a number belongs to `compose run`. One that replaces another
 * takes over its anonymous volumes, and has a temporary name.
 */
export async function createMember(
  docker: Docker,
  project: ComposeProject,
  service: ComposeService,
  name: string,
  number?: number,
  replaced?: Member,
): Promise<string> {
  await checkGrantSources(docker, service.grants);
  const linkNames = project.services.flatMap(({ links }) =>
    links.flatMap(([other, alias]) => (other === service.name && alias ? alias : [])),
  );
  const endpoints = service.networks.map(({ resource, aliases }) => {
    const Aliases = number === undefined ? [name] : [name, service.name, ...aliases, ...linkNames];
    return [resource.name, { Aliases }] as const;
  });
  const { Binds } = service.hostConfig;
  const inherited = (replaced?.Mounts ?? [])
    .filter(
      ({ Name = '', Destination }) =>
        /^[\da-f]{64}$/.test(Name) && !Binds.some((bind) => splitVolume(bind).target === Destination),
    )
    .map(({ Name, Destination }) => `${Name}:${Destination}`);
  const labels = composeLabels(project, {
    service: service.name,
    ...(number === undefined ? { oneoff: 'True' } : { oneoff: 'False', 'container-number': String(number) }),
    'config-hash': hashOf(service),
    depends_on: [...service.dependsOn].map(([other, condition]) => `${other}:${condition}:false`).join(','),
    image: await imageIdOf(docker, service),
    'project.config_files': project.files.join(','),
    'project.working_dir': project.folder,
  });
  const body = {
    ...service.config,
    ...valueChangesField(service.valueChanges()),
    Image: service.image,
    Labels: { ...service.labels, ...labels },
    HostConfig: { ...service.hostConfig, Binds: [...Binds, ...inherited] },
    NetworkingConfig: { EndpointsConfig: Object.fromEntries(endpoints.slice(0, 1)) },
  };
  const query = { name: replaced === undefined ? name : `${replaced.Id.slice(0, 12)}_${name}` };
  const { Id, Warnings } = await docker.engine.post<CreatedContainer>(
    '/containers/create',
    query,
    await withComputerPaths(docker.machine.files, body),
  );
  for (const warning of Warnings ?? []) await warnOfService(docker, service.name, warning);
  await copyGrants(docker, Id, service.grants);
  for (const [network, endpoint] of endpoints.slice(1))
    await docker.engine.post(`/networks/${network}/connect`, {}, { Container: Id, EndpointConfig: endpoint });
  return Id;
}

async function imageIdOf({ engine }: Docker, { image }: ComposeService): Promise<string> {
  return (await engine.get<{ Id: string }>(`/images/${image}/json`)).Id;
}

/** Changes when a service needs new containers. */
function hashOf({ image, containerName, config, hostConfig, networks, labels, grants }: ComposeService): string {
  return sha256(encodeText(JSON.stringify([image, containerName, config, hostConfig, networks, labels, ...grants])));
}
