/** Lists what a checkout of Drydock offers to programs, so that a release can be compared with a later one. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createHttpsTransport } from '../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../src/editor/extension/cluster/connection/kubeconfig.ts';

/** Names by the thing that has them, such as the flags by a command. */
export type Surface = ReadonlyMap<string, readonly string[]>;
type Entry = readonly [string, readonly string[]];

/** The surface of a checkout. `kubeconfig` is the path of that of a lab which it runs. */
export async function readSurface(checkout: string, kubeconfig: string): Promise<Surface> {
  return new Map([
    ...manifestSurface(checkout),
    ...sourceSurface(checkout),
    ...(await toolSurface(checkout)),
    ...(await apiSurface(kubeconfig)),
  ]);
}

/** One line for each thing: `kubectl get: --all-namespaces -A …`. */
export const formatSurface = (surface: Surface): string =>
  [...surface]
    .map(([thing, names]) => `${[`${thing}:`, ...[...new Set(names)].sort()].join(' ')}\n`)
    .sort()
    .join('');

/** What the text of formatSurface has and `today` lacks. */
export function lostSince(released: string, today: Surface): readonly string[] {
  return released
    .trimEnd()
    .split('\n')
    .flatMap((line) => {
      const [, thing = line, names = ''] = /^(.*?):(?: (.*))?$/.exec(line) ?? [];
      const kept = today.get(thing);
      if (kept === undefined) return [thing];
      return names.split(' ').flatMap((name) => (name === '' || kept.includes(name) ? [] : [`${thing}: ${name}`]));
    });
}

function manifestSurface(checkout: string): readonly Entry[] {
  const { contributes, scripts, bin, exports } = JSON.parse(readFileSync(path.join(checkout, 'package.json'), 'utf8'));
  const settings = [contributes.configuration].flat().flatMap(({ properties }) => Object.entries<any>(properties));
  const ids = (items: readonly any[] = []) => items.map(({ id }) => id);
  return [
    ...contributes.commands.map(({ command }: any): Entry => [`command ${command}`, []]),
    ...settings.map(
      ([name, setting]): Entry => [`setting ${name}`, [setting.type, setting.enum ?? []].flat().map(String)],
    ),
    ['views', ids(Object.values(contributes.views).flat())],
    ['terminal profiles', ids(contributes.terminal?.profiles)],
    ['npm run', Object.keys(scripts)],
    ['bin', Object.keys(bin ?? {})],
    ['package exports', Object.keys(exports ?? {})],
  ];
}

/** The file of a checkout below src. Folders have moved between releases, so it may have been in any of the wings. */
function sourceFile(checkout: string, ...places: readonly string[]): string | undefined {
  return places.map((place) => path.join(checkout, 'src', place)).find((file) => existsSync(file));
}

function sourceSurface(checkout: string): readonly Entry[] {
  const read = (wing: string, file: string) => {
    const found = sourceFile(checkout, `${wing}/${file}`, file);
    return found === undefined ? '' : readFileSync(found, 'utf8');
  };
  const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
  const block = (text: string, start: string) => text.split(start)[1]?.split('\n}')[0] ?? '';
  const flagsIn = (text: string) => matches(text, /([\w-]+)'?: \{ type:/g).map((name) => `--${name}`);
  const tableIn = (text: string) =>
    matches(block(text, 'const flags = {'), /^ {2}'?([\w-]+)'?:/gm).map((name) => `--${name}`);
  const options = read('lab', 'cli/options.ts');
  const parsedIn = (name: string) => flagsIn(block(options, `function ${name}(`));
  const commandFlags: Record<string, readonly string[]> = {
    up: [...parsedIn('parseUpOptions'), ...parsedIn('parse')],
    kubeconfig: parsedIn('parseKubeconfigOptions'),
    'etcd-env': parsedIn('parseEtcdEnvOptions'),
    files: parsedIn('parseFilesOptions'),
    doctor: parsedIn('parseDoctorOptions'),
    restore: tableIn(read('tools', 'kubectl/restore.ts')),
    workflow: tableIn(read('tools', 'workflow/command.ts')),
  };
  const api = block(read('editor', 'extension/main.ts'), 'export interface DrydockApi {');
  return [
    ...matches(options, /(?:^|= `)drydock ([a-z-]+)/gm).map(
      (name): Entry => [`drydock ${name}`, commandFlags[name] ?? []],
    ),
    ['extension exports', matches(api, /^ {2}(?:readonly )?(\w+)[:(]/gm)],
  ];
}

async function toolSurface(checkout: string): Promise<readonly Entry[]> {
  const load = async (place: string, earlier = place) => {
    const file = sourceFile(checkout, `tools/${place}`, earlier);
    return file && import(pathToFileURL(file).href);
  };
  const kubectl = await load('kubectl/root-command.ts');
  if (kubectl === undefined) return []; // the first release has no tools
  const listed = async (commands: string, flags: string) =>
    (await load(commands)).root ?? {
      commands: (await load(commands)).allCommands,
      flags: (await load(flags)).globalFlags,
    };
  const { globalFlags } = await load('kubectl/command-line/global-flags.ts');
  return [
    ...commandSurface('kubectl', { ...kubectl.root, flags: globalFlags }),
    ...commandSurface('docker', (await load('docker/command-tree.ts', 'docker/cli/command-tree.ts')).allCommands),
    ...commandSurface('helm', await listed('helm/commands/command-list.ts', 'helm/commands/command.ts')),
    ...commandSurface('etcdctl', await listed('etcdctl/command-list.ts', 'etcdctl/global-flags.ts')),
  ];
}

function commandSurface(words: string, { flags = {}, commands = {} }: any): readonly Entry[] {
  const names = Object.entries<any>(flags).flatMap(([name, { short }]) => [
    `--${name}`,
    ...(short ? [`-${short}`] : []),
  ]);
  const children = Object.entries<any>(commands).flatMap(([key, child]) =>
    [child.name ?? key, ...(child.aliases ?? [])].map((name): [string, unknown] => [name, child]),
  );
  return [[words, names], ...children.flatMap(([name, child]) => commandSurface(`${words} ${name}`, child))];
}

/** The server's routes, each resource with its verbs, and the fields of the lab's own kinds. */
async function apiSurface(kubeconfig: string): Promise<readonly Entry[]> {
  const transport = createHttpsTransport(parseCredentials(readFileSync(kubeconfig, 'utf8')));
  const get = (route: string): Promise<any> => transport.get(route);
  try {
    const paths: readonly string[] = (await get('/')).paths;
    const entries = paths.map((route): Entry => [`route ${route}`, []]);
    for (const route of paths.filter((each) => /^\/(api|apis\/[^/]+)\/v[^/]+$/.test(each)))
      for (const { name, verbs, shortNames = [] } of (await get(route)).resources)
        entries.push([`resource ${route}/${name}`, [...verbs, ...shortNames]]);
    const { schemas } = (await get('/openapi/v3/apis/lab.drydock.dev/v1alpha1')).components;
    for (const name of Object.keys(schemas).filter((each) => each.startsWith('dev.drydock.')))
      entries.push([`fields ${name}`, fieldsOf(schemas[name], '')]);
    return entries;
  } finally {
    transport.dispose();
  }
}

/** Such as `.spec.speed=number`. */
function fieldsOf(schema: any, at: string): readonly string[] {
  if (schema.items !== undefined) return fieldsOf(schema.items, `${at}[]`);
  const fields = Object.entries(schema.properties ?? {}).flatMap(([name, field]) => fieldsOf(field, `${at}.${name}`));
  if (fields.length > 0) return fields;
  return [
    `${at}=${schema.type ?? 'object'}`,
    ...(schema.enum ?? []).map((value: unknown) => `${at}=${JSON.stringify(value)}`),
  ];
}
