import { message, MessageError, ownValue } from '../../../base/index.ts';
import { flag, type FlagValues, inField, withField } from '../../shared/index.ts';
import { findComposeFiles, readComposeFiles } from './compose-files.ts';
import { composeWarning } from './compose-reports.ts';
import { ComposeValue, type Mapping, validating } from './compose-value.ts';
import { readDotenv, readRawEnv } from './dotenv.ts';
import type { VariableSource } from './interpolation.ts';
import { withoutTags } from './merge-rules.ts';
import { withProjectDefaults } from './model-defaults.ts';
import { type FileScope, type ProjectHost, ProjectReader } from './project-reader.ts';
import type { ValueTrail } from './value-trail.ts';

/** All files of a project as one document. `config` prints it, and the other commands make containers from it. */
export interface ComposeModel extends FileScope {
  readonly name: string;
  readonly files: readonly string[];
  /** In long syntax, with absolute paths and defaults. */
  readonly top: ComposeValue;
  /** The services that have no profile, or one that is on. */
  readonly enabled: ReadonlySet<string>;
  readonly trail: ValueTrail;
}

/** The flags between `compose` and its command. */
export const projectFlags = {
  'env-file': flag.texts('Specify an alternate environment file'),
  file: flag.texts('Compose configuration files', { short: 'f' }),
  profile: flag.texts('Specify a profile to enable'),
  'project-directory': flag.text('Specify an alternate working directory'),
  'project-name': flag.text('Project name', { short: 'p' }),
};

/** Reads the project's files. The services in `names` turn their profiles on. */
export async function loadModel(
  docker: ProjectHost,
  names: readonly string[],
  interpolates = true,
  readsEnvFiles = interpolates,
): Promise<ComposeModel> {
  const { machine } = docker;
  const {
    'env-file': envFiles,
    file: namedFiles,
    profile,
    'project-directory': directory,
    'project-name': givenName,
  } = docker.groupFlags as FlagValues<typeof projectFlags>;
  const workingFolder = machine.files.resolve(directory);
  const files =
    namedFiles.length > 0
      ? namedFiles.map((file) => machine.files.resolve(file))
      : await findComposeFiles({ ...machine, workingFolder });
  const folder = directory === '' ? machine.files.resolve(files[0] as string, '..') : workingFolder;
  const reader = new ProjectReader(docker, interpolates);
  const given = await reader.readVariables({ folder, variables: shellVariables(docker) }, envFiles);
  const name = projectName(
    givenName || given.valueOf('COMPOSE_PROJECT_NAME'),
    (await nameInFiles(reader, files, given)) || folder.replace(/.*[\\/]/, ''),
  );
  const variables = {
    ...given,
    valueOf: (key: string) => (key === 'COMPOSE_PROJECT_NAME' ? name : given.valueOf(key)),
  };
  const profiles = profile.length > 0 ? profile : (given.valueOf('COMPOSE_PROFILES')?.split(',') ?? []);
  return validating(files, async () => {
    const merged = await readComposeFiles(reader, files, { folder, variables });
    if (Object.keys(merged).length === 0) throw new Error('empty compose file');
    const top = new ComposeValue(withProjectDefaults(new ComposeValue(merged), name));
    const model = {
      name,
      folder,
      files,
      variables,
      top,
      trail: reader.trail,
      enabled: enabledServices(top.at('services'), profiles, names),
    };
    return readsEnvFiles ? { ...model, top: await withResolvedServices(model, reader) } : model;
  });
}

function shellVariables(docker: ProjectHost): VariableSource {
  return {
    valueOf: (name) => ownValue(docker.machine.environment, name),
    onMissing: (name) =>
      void composeWarning(docker, `The "${name}" variable is not set. Defaulting to a blank string.`),
  };
}

/** The name is read before the rest, which may use it as a variable. */
async function nameInFiles(
  reader: ProjectReader,
  files: readonly string[],
  variables: VariableSource,
): Promise<string> {
  let name: unknown;
  for (const file of files)
    for (const document of await reader.readDocuments(file)) name = withoutTags(document['name']) ?? name;
  return typeof name === 'string' ? String(reader.interpolate(name, { ...variables, onMissing() {} }, '.name')) : '';
}

function projectName(given: string | undefined, otherwise: string): string {
  const name = (given || otherwise)
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
  if (given && given !== name)
    throw new Error(
      `invalid project name "${given}": must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`,
    );
  if (name === '')
    throw new MessageError(
      message(
        'project name must not be empty: "{0}" has no Latin letters or digits. Add a line such as "name: myapp" to the Compose file.',
        otherwise,
      ),
    );
  return name;
}

function enabledServices(
  services: ComposeValue,
  profiles: readonly string[],
  names: readonly string[],
): ReadonlySet<string> {
  const profilesOf = (name: string) => services.at(name).at('profiles').texts();
  const active = new Set([...profiles.map((profile) => profile.trim()), ...names.flatMap(profilesOf)]);
  const isOn = (own: readonly string[]) => own.length === 0 || active.has('*') || own.some((name) => active.has(name));
  return new Set(services.keys().filter((name) => isOn(profilesOf(name))));
}

/** Reads the env and label files of the enabled services, and drops their build arguments that have no value. */
async function withResolvedServices(
  { top, enabled, variables }: ComposeModel,
  reader: ProjectReader,
): Promise<ComposeValue> {
  const resolved = new Map<string, Mapping>();
  for (const name of enabled) {
    const service = top.at('services').at(name);
    const build = service.at('build');
    const labelFiles = service
      .at('label_file')
      .texts()
      .map((path) => new ComposeValue({ path, required: true }));
    const environment = await inField(['services', name, 'env_file'], () =>
      readPairs('env', service.at('env_file').items(), service.at('environment'), variables, reader, name),
    );
    const labels = await inField(['services', name, 'label_file'], () =>
      readPairs('label', labelFiles, service.at('labels'), variables, reader),
    );
    const args = build.at('args').pairs(() => undefined);
    resolved.set(
      name,
      service.with({ environment, labels, env_file: undefined, build: build.raw && build.with({ args }) }),
    );
  }
  return new ComposeValue(top.with({ services: top.at('services').with(Object.fromEntries(resolved)) }));
}

/** The pairs of the files, and over them those that the service lists itself. */
async function readPairs(
  kind: 'env' | 'label',
  files: readonly ComposeValue[],
  listed: ComposeValue,
  outer: VariableSource,
  reader: ProjectReader,
  service?: string,
): Promise<Mapping> {
  const own = new Map(listed.named().map(([name, value]) => [name, value.text() ?? null]));
  const pairs = new Map<string, string>();
  const variables = { ...outer, valueOf: (name: string) => outer.valueOf(name) ?? own.get(name) ?? undefined };
  for (const [index, file] of files.entries()) {
    const path = file.at('path').text() ?? '';
    if (await reader.machine.files.stat(path)) {
      const text = await reader.readText(path);
      const read =
        file.at('format').text() === 'raw'
          ? readRawEnv(text, path, variables)
          : readDotenv(
              text,
              path,
              variables,
              pairs,
              (entry, source) => service && reader.trail.noteEnvFile(service, path, entry, source),
            );
      for (const [name, value] of read) pairs.set(name, reader.count(value));
    } else if (file.at('required').isTrue())
      throw withField([index], new Error(`${kind} file ${path} not found: stat ${path}: no such file or directory`));
  }
  return Object.fromEntries([...pairs, ...own]);
}
