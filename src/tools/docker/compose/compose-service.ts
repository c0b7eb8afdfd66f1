import { platformFlag } from '../input/ignored-flags.ts';
import { keySet } from '../../../formats/index.ts';
import type { TextMap } from '../engine-answers.ts';
import { readMemoryBytes, readNanoCpus, readPorts, readRestartPolicy } from '../input/parse-flag-values.ts';
import { grantBinds, readGrants } from './compose-grants.ts';
import type { ComposeModel } from './compose-model.ts';
import { type ComposeValue, isMapping } from './compose-value.ts';
import { inField, withField } from '../../shared/index.ts';

/** A network or a volume of a project. */
export interface SharedResource {
  readonly kind: 'network' | 'volume';
  /** Its name in the file. */
  readonly key: string;
  /** Its name in the engine. */
  readonly name: string;
  readonly isExternal: boolean;
  readonly hasDriverOptions: boolean;
  readonly labels: TextMap;
  /** More fields for the request that creates it. */
  readonly fields: object;
}

/** What a service needs to know of its project. */
export interface ServiceSurroundings extends ComposeModel {
  readonly resources: Readonly<Record<SharedResource['kind'], ReadonlyMap<string, SharedResource>>>;
}

export type ComposeService = ReturnType<typeof readService>;

/** The other keys of a service are refused, unless they only tune. */
const usedKeys = `build cap_add cap_drop command configs container_name cpus depends_on deploy entrypoint env_file
  environment expose extra_hosts healthcheck hostname image init labels links mem_limit network_mode networks platform
  ports privileged profiles pull_policy read_only restart scale secrets security_opt stdin_open stop_grace_period
  label_file stop_signal tmpfs tty user volumes working_dir`.split(/\s+/);
const usedBuildKeys = ['args', 'context', 'dockerfile', 'dockerfile_inline', 'labels', 'tags', 'target'];

/** Reads one service of a model. `config` and `hostConfig` are parts of POST /containers/create. */
export function readService(name: string, service: ComposeValue, project: ServiceSurroundings) {
  const resourceOf = (kind: SharedResource['kind'], key: string) => {
    const found = project.resources[kind].get(key);
    if (found === undefined)
      throw withField([`${kind}s`, key], invalidProject(`service "${name}" refers to undefined ${kind} ${key}`));
    return found;
  };
  const build = buildOf(service.at('build'));
  const image = service.at('image').text();
  if (!image && build === undefined)
    throw withField(
      image === undefined ? [] : ['image'],
      invalidProject(`service "${name}" has neither an image nor a build context specified`),
    );
  const networks = service
    .at('networks')
    .named()
    .map(([key, options]) => ({
      resource: resourceOf('network', key),
      aliases: options.at('aliases').texts(),
    }));
  const mounts = mountsOf(service, (key) => resourceOf('volume', key));
  const grants = readGrants(service, project.top, project.variables);
  const ports = service.at('ports').items().map(portText);
  const portBindings = inField(['ports'], () => readPorts(ports));
  const links = service
    .at('links')
    .texts()
    .map((link) => link.split(':') as [service: string, alias?: string]);
  return {
    name,
    image: image || `${project.name}-${name}`,
    /** False if the file has no `image`, and the name is the default. */
    namesImage: Boolean(image),
    build,
    pullPolicy: service.at('pull_policy').text(),
    containerName: service.at('container_name').text(),
    replicas: service.at('scale').count() ?? service.at('deploy').at('replicas').count() ?? 1,
    /** The condition for each service that it waits for. */
    dependsOn: new Map(dependenciesOf(service.at('depends_on')).filter(([other]) => project.enabled.has(other))),
    links,
    networks,
    resources: [...networks.map(({ resource }) => resource), ...mounts.volumes],
    labels: service.at('labels').pairs(),
    grants,
    ignored: ignoredKeysOf(service),
    valueChanges: () => project.trail.changesOf(name, service.raw),
    config: {
      ...processOf(service),
      Env: Object.entries(service.at('environment').pairs(() => undefined)).map((pair) => pair.join('=')),
      ExposedPorts: keySet(
        Object.keys(inField(['expose'], () => readPorts([...ports, ...service.at('expose').texts()]))),
      ),
      Volumes: keySet(mounts.anonymous),
    },
    hostConfig: {
      ...limitsOf(service),
      Binds: [...mounts.binds, ...grantBinds(grants.filter(({ target }) => !mounts.targets.has(target)))],
      Tmpfs: mounts.tmpfs,
      PortBindings: portBindings,
      NetworkMode: service.at('network_mode').text() ?? networks[0]?.resource.name,
      ExtraHosts: inField(['extra_hosts'], () => service.at('extra_hosts').hosts()).map((host) =>
        host.replace('=', ':'),
      ),
    },
  };
}

/** The parts of a file do not fit together. */
export function invalidProject(problem: string): Error {
  return new Error(`${problem}: invalid compose project`);
}

function ignoredKeysOf(service: ComposeValue): readonly string[] {
  const build = service.at('build');
  const unusedIn = (mapping: ComposeValue, used: readonly string[]) =>
    mapping.keys().filter((key) => !used.includes(key) && !key.startsWith('x-'));
  const ofBuild = isMapping(build.raw) ? unusedIn(build, usedBuildKeys).map((key) => `build.${key}`) : [];
  const platform = service.at('platform').text() || platformFlag.default;
  const networkMode = service.at('network_mode').text() ?? '';
  return [
    ...unusedIn(service, usedKeys),
    ...(platform === platformFlag.default ? [] : ['platform']),
    ...(networkMode.startsWith('service:') ? [`network_mode: ${networkMode}`] : []),
    ...ofBuild,
  ];
}

function processOf(service: ComposeValue) {
  const graceNanoseconds = service.at('stop_grace_period').nanoseconds();
  return {
    Cmd: inField(['command'], () => service.at('command').words()),
    Entrypoint: inField(['entrypoint'], () => service.at('entrypoint').words()),
    Hostname: service.at('hostname').text(),
    User: service.at('user').text(),
    WorkingDir: service.at('working_dir').text(),
    Tty: service.at('tty').isTrue(),
    OpenStdin: service.at('stdin_open').isTrue(),
    StopSignal: service.at('stop_signal').text(),
    StopTimeout: graceNanoseconds === undefined ? undefined : Math.floor(graceNanoseconds / 1e9),
    Healthcheck: inField(['healthcheck'], () => healthcheckOf(service.at('healthcheck'))),
  };
}

function limitsOf(service: ComposeValue) {
  const limits = service.at('deploy').at('resources').at('limits');
  const policy = service.at('deploy').at('restart_policy');
  // A missing list stays out of the service's hash. Another hash makes `up` recreate a container, without its files.
  const listOf = (key: string) => (service.at(key).raw === undefined ? undefined : service.at(key).texts());
  const condition = policy.at('condition').text()?.replace('any', 'always').replace('none', 'no');
  return {
    RestartPolicy: inField(condition ? ['deploy', 'restart_policy'] : ['restart'], () =>
      readRestartPolicy(
        condition ? `${condition}:${policy.at('max_attempts').count() ?? 0}` : (service.at('restart').text() ?? 'no'),
      ),
    ),
    Memory: readMemoryBytes(limits.at('memory').text() ?? service.at('mem_limit').text() ?? '0'),
    NanoCpus: readNanoCpus(limits.at('cpus').text() ?? service.at('cpus').text() ?? '0'),
    Init: service.at('init').isTrue(),
    Privileged: service.at('privileged').isTrue(),
    ReadonlyRootfs: service.at('read_only').isTrue(),
    CapAdd: listOf('cap_add'),
    CapDrop: listOf('cap_drop'),
    SecurityOpt: listOf('security_opt'),
  };
}

function buildOf(build: ComposeValue) {
  if (build.raw === undefined) return undefined;
  return {
    context: build.at('context').text() ?? '',
    /** Relative to the context. */
    dockerfile: build.at('dockerfile').text() || 'Dockerfile',
    inlineDockerfile: build.at('dockerfile_inline').text(),
    args: build.at('args').pairs(),
    labels: build.at('labels').pairs(),
    tags: build.at('tags').texts(),
    target: build.at('target').text(),
  };
}

function dependenciesOf(value: ComposeValue) {
  return value.named().map(([other, options]) => [other, options.at('condition').text() ?? 'service_started'] as const);
}

function portText(port: ComposeValue): string {
  if (!isMapping(port.raw)) return port.text() ?? '';
  return `${['host_ip', 'published', 'target'].map((key) => port.at(key).text() ?? '').join(':')}/${port.at('protocol').text() ?? 'tcp'}`;
}

function mountsOf(service: ComposeValue, volumeOf: (key: string) => SharedResource) {
  const binds: string[] = [];
  const anonymous: string[] = [];
  const volumes: SharedResource[] = [];
  const listedTmpfs = service.at('tmpfs').oneOrMore();
  const tmpfs = listedTmpfs.map((item) => `${item.text()}:`.split(':', 2));
  // Of two mounts at one path, Compose keeps the last.
  const mounts = new Map(
    service
      .at('volumes')
      .items()
      .map(mountOf)
      .map((mount) => [mount.target.replace(/\/+$/, ''), mount]),
  );
  for (const { type, source, target, options } of mounts.values()) {
    const bind = (from: string) => binds.push(`${from}:${target}:${options || 'rw'}`);
    if (type === 'tmpfs') tmpfs.push([target, '']);
    else if (source === '') anonymous.push(target);
    else if (type === 'bind') bind(source);
    else {
      volumes.push(volumeOf(source));
      bind(volumeOf(source).name);
    }
  }
  return { targets: new Set(mounts.keys()), binds, anonymous, volumes, tmpfs: Object.fromEntries(tmpfs) as TextMap };
}

function mountOf(item: ComposeValue) {
  const [type = '', source = '', target = ''] = ['type', 'source', 'target'].map((key) => item.at(key).text());
  const options = [
    item.at('read_only').isTrue() && 'ro',
    item.at('bind').at('selinux').text(),
    item.at('bind').at('propagation').text(),
    item.at('volume').at('nocopy').isTrue() && 'nocopy',
  ];
  return { type, source, target, options: options.filter(Boolean).join(',') };
}

function healthcheckOf(check: ComposeValue): object | undefined {
  if (check.raw === undefined) return undefined;
  if (check.at('disable').isTrue()) return { Test: ['NONE'] };
  const { raw } = check.at('test');
  const test = typeof raw === 'string' ? ['CMD-SHELL', raw] : check.at('test').words();
  if (!['CMD', 'CMD-SHELL', 'NONE', undefined].includes(test?.[0]))
    throw withField(['test'], new Error('healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"'));
  return {
    Test: test,
    Interval: check.at('interval').nanoseconds(),
    Timeout: check.at('timeout').nanoseconds(),
    StartPeriod: check.at('start_period').nanoseconds(),
    StartInterval: check.at('start_interval').nanoseconds(),
    Retries: check.at('retries').count(),
  };
}
