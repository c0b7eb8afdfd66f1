import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { fieldsOf, textOf } from '../../../../base/index.ts';
import { findOnPath } from '../../../../platform/real/systems/index.ts';
import { buildArguments } from '../../../../project/images/index.ts';
import { t } from '../../ui/l10n.ts';
import type { ImageBuild } from './image-builds.ts';
import type { LocalCluster } from './local-clusters.ts';

/** A program's name and its arguments. No shell reads them. */
export type Command = readonly [string, ...string[]];

/** Builds an image in the open folder. */
export const buildCommand = ({ root, recipe, builtImage }: ImageBuild): Command => [
  'docker',
  'build',
  ...buildArguments(path, root, recipe, builtImage),
];

/** Copies an image from Docker to the nodes. Undefined if the cluster sees Docker's images by itself. */
export function loadCommand(cluster: LocalCluster, image: string): Command | undefined {
  const name = nameInTool(cluster);
  if (cluster.tool === 'kind') return ['kind', 'load', 'docker-image', `--name=${name}`, image];
  if (cluster.tool === 'k3d') return ['k3d', 'image', 'import', `--cluster=${name}`, image];
  return cluster.tool === 'minikube' ? ['minikube', 'image', 'load', `--profile=${name}`, image] : undefined;
}

/** What a cluster's own tool calls it, such as study for the context kind-study. */
export function nameInTool({ tool, name, cluster }: LocalCluster): string {
  const after = (prefix: string) => (cluster.startsWith(prefix) ? cluster : name).slice(prefix.length);
  if (tool === 'kind' || tool === 'k3d') return after(`${tool}-`);
  if (tool === 'Colima') return cluster === 'colima' ? 'default' : after('colima-') || 'default';
  return cluster;
}

/**
 * The user's variables without what leads to the lab. A VS Code that was started from a Drydock terminal inherits that,
 * and kind calls whichever docker is on its PATH.
 */
export function realEnvironment(inherited: NodeJS.ProcessEnv, platform: NodeJS.Platform): NodeJS.ProcessEnv {
  const isWindows = platform === 'win32';
  const delimiter = isWindows ? ';' : ':';
  const all = new Map(Object.entries(inherited).map(([name, value]) => [isWindows ? name.toUpperCase() : name, value]));
  const dropped = isLabDockerConfig(all.get('DOCKER_CERT_PATH'))
    ? /^(DRYDOCK|ELECTRON|DOCKER)_/
    : /^(DRYDOCK|ELECTRON)_/;
  const folders = (all.get('PATH') ?? '')
    .split(delimiter)
    .map((folder) => folder.replace(/^"(.*)"$/, '$1'))
    .filter((folder) => path.isAbsolute(folder) && !existsSync(path.join(folder, 'drydock-edit')));
  return { ...Object.fromEntries([...all].filter(([name]) => !dropped.test(name))), PATH: folders.join(delimiter) };
}

/** `dockerVariables` puts this login into the lab's folder for Docker clients. */
function isLabDockerConfig(folder: string | undefined): boolean {
  try {
    return folder !== undefined && readFileSync(path.join(folder, 'config.json'), 'utf8').includes('"drydock.invalid"');
  } catch {
    return false; // other folders of certificates have no such file
  }
}

/** The settings that send docker to another engine than its default. Either variable wins over config.json. */
export function dockerEngineChoices(environment: NodeJS.ProcessEnv): readonly string[] {
  const variables = ['DOCKER_HOST', 'DOCKER_CONTEXT'].filter((name) => environment[name]);
  if (variables.length > 0) return variables.map((name) => `${name}=${environment[name]}`);
  const context = readCurrentContext(environment['DOCKER_CONFIG'] || path.join(homedir(), '.docker'));
  return context === '' || context === 'default' ? [] : [`docker context: ${context}`];
}

function readCurrentContext(folder: string): string {
  try {
    return textOf(fieldsOf(JSON.parse(readFileSync(path.join(folder, 'config.json'), 'utf8')))['currentContext']);
  } catch {
    return ''; // docker also goes on without a missing or broken file
  }
}

/** Throws if the program is not installed. On Windows only an .exe counts, because a script would need a shell. */
export function findRealProgram(name: string, environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): string {
  const fileName = platform === 'win32' ? `${name}.exe` : name;
  const file = findOnPath(fileName, environment['PATH'] ?? '', platform);
  if (file !== undefined) return file;
  throw new Error(t('The real {0} is not on your PATH. Install it, and then restart VS Code.', fileName));
}
