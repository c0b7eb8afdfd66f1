import type { ImageConfig } from '../../images/index.ts';
import { keySet } from '../../formats/index.ts';
import { count, flag, listOf, mapOf, orNull, struct, text, texts } from './json-shapes.ts';

const set = mapOf(struct({}));
const runFields = {
  User: text,
  ExposedPorts: set,
  Env: texts,
  Entrypoint: orNull(texts),
  Cmd: orNull(texts),
  Volumes: set,
  WorkingDir: text,
  Labels: mapOf(text),
  StopSignal: text,
  Shell: orNull(texts),
  /** Its times are nanoseconds. */
  Healthcheck: orNull(struct({ Test: texts, Interval: count, Timeout: count, StartPeriod: count, Retries: count })),
};

/** How an image runs. OCI: image-spec, config. */
export const runConfig = struct(runFields);
export type RunConfig = ReturnType<typeof runConfig>;

export const endpointConfig = struct({ Aliases: texts, IPAMConfig: struct({ IPv4Address: text }) });

/** The body of POST /containers/create. */
export const createRequest = struct({
  ...runFields,
  Image: text,
  Hostname: text,
  AttachStdin: flag,
  AttachStdout: flag,
  AttachStderr: flag,
  Tty: flag,
  OpenStdin: flag,
  StdinOnce: flag,
  StopTimeout: orNull(count),
  /** Only the built-in client sends these. Each is a ValueChange. */
  DrydockValueChanges: listOf(
    struct({
      name: text,
      cause: text,
      origin: text,
      detail: orNull(text),
      usedIn: orNull(text),
      written: orNull(text),
      value: orNull(text),
      writtenLength: count,
      length: count,
    }),
  ),
  HostConfig: struct({
    AutoRemove: flag,
    Binds: texts,
    Mounts: listOf(struct({ Type: text, Source: text, Target: text, ReadOnly: flag })),
    Tmpfs: mapOf(text),
    Links: texts,
    ExtraHosts: texts,
    Memory: count,
    NanoCpus: count,
    Privileged: flag,
    CapAdd: texts,
    CapDrop: texts,
    SecurityOpt: orNull(texts),
    Init: orNull(flag),
    Dns: texts,
    VolumesFrom: texts,
    NetworkMode: text,
    PortBindings: mapOf(listOf(struct({ HostIp: text, HostPort: text }))),
    PublishAllPorts: flag,
    ReadonlyRootfs: flag,
    RestartPolicy: struct({ Name: text, MaximumRetryCount: count }),
  }),
  NetworkingConfig: struct({ EndpointsConfig: mapOf(endpointConfig) }),
});
export type CreateRequest = ReturnType<typeof createRequest>;

/** The only entry of SecurityOpt that has an effect. */
export const noNewPrivilegesOption = /^no-new-privileges(?:[:=](?:true|false))?$/;

/** Fills in what a container does not say from its image. */
export function withImageDefaults<T extends RunConfig>(own: T, image: RunConfig): T {
  const ownCheck = Object.entries(own.Healthcheck ?? {}).filter(
    ([, value]) => (typeof value === 'number' ? value : value.length) > 0,
  );
  const hasEntrypoint = (own.Entrypoint ?? []).length > 0;
  return {
    ...own,
    User: own.User || image.User,
    WorkingDir: own.WorkingDir || image.WorkingDir,
    StopSignal: own.StopSignal || image.StopSignal,
    ExposedPorts: { ...image.ExposedPorts, ...own.ExposedPorts },
    Volumes: { ...image.Volumes, ...own.Volumes },
    Labels: { ...image.Labels, ...own.Labels },
    Env: toEnv(variablesOf([...image.Env, ...own.Env])),
    Entrypoint: own.Entrypoint?.join('') === '' ? null : (own.Entrypoint ?? image.Entrypoint),
    Cmd: hasEntrypoint || (own.Cmd ?? []).length > 0 ? own.Cmd : image.Cmd,
    Healthcheck:
      image.Healthcheck === null ? own.Healthcheck : { ...image.Healthcheck, ...Object.fromEntries(ownCheck) },
  };
}

/** Reads lines like NAME=value. A name alone removes the variable. */
export function variablesOf(env: readonly string[]): Map<string, string> {
  const variables = new Map<string, string>();
  for (const line of env) {
    const at = line.indexOf('=');
    if (at < 0) variables.delete(line);
    else variables.set(line.slice(0, at), line.slice(at + 1));
  }
  return variables;
}

export const toEnv = (variables: Iterable<readonly [string, string]>) => Array.from(variables, (one) => one.join('='));
export const commandOf = ({ Entrypoint, Cmd }: RunConfig) => [...(Entrypoint ?? []), ...(Cmd ?? [])];

/** The config as the container runtime reads it. */
export const toImageConfig = (config: RunConfig): ImageConfig => ({
  entrypoint: config.Entrypoint ?? [],
  command: config.Cmd ?? [],
  environment: Object.fromEntries(variablesOf(config.Env)),
  workingFolder: config.WorkingDir || '/',
  user: config.User || 'root',
  exposedPorts: Object.keys(config.ExposedPorts),
  stopSignal: config.StopSignal || 'SIGTERM',
});

export const fromImageConfig = (config: ImageConfig): RunConfig => ({
  ...runConfig(null, ''),
  Entrypoint: config.entrypoint.length === 0 ? null : config.entrypoint,
  Cmd: config.command.length === 0 ? null : config.command,
  Env: toEnv(Object.entries(config.environment)),
  WorkingDir: config.workingFolder === '/' ? '' : config.workingFolder,
  User: config.user === 'root' ? '' : config.user,
  ExposedPorts: keySet(config.exposedPorts),
  StopSignal: config.stopSignal === 'SIGTERM' ? '' : config.stopSignal,
});
