import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { needs } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { showResult } from '../tools/kubectl/invocation.ts';
import { startInvocationServer } from '../tools/kubectl/invocation-server.ts';
import { findRecentKubectl } from '../tools/kubectl/kubectl.ts';
import { type Place, playOurs, playReal } from '../tools/kubectl/play-invocation.ts';
import { sampleOf } from './sample.ts';

/* Every kind with a wrong apiVersion or letter case, in our kubectl and the real one. Each has a server of its own. */

const real = findRecentKubectl();

interface Type {
  readonly apiVersion: string;
  readonly kind: string;
}

const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'webpages.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'WebPage', plural: 'webpages' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
};

const deploymentSpec = {
  selector: { matchLabels: { app: 'web' } },
  template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
};

const groupOf = (apiVersion: string) => apiVersion.replace(/[^/]*$/, '');
const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Each makes wrong types of a right one. Those that exist are left out later. */
const mistakes: Record<string, (type: Type, all: readonly Type[]) => readonly Type[]> = {
  'another group': ({ kind }, all) =>
    [...new Set([...all.map((type) => type.apiVersion), 'core/v1', 'extensions/v1beta1'])].map((apiVersion) => ({
      apiVersion,
      kind,
    })),
  'another version': ({ apiVersion, kind }) =>
    ['v1beta1', 'v2', '1'].map((version) => ({ apiVersion: groupOf(apiVersion) + version, kind })),
  'only the group': ({ apiVersion, kind }) => [{ apiVersion: groupOf(apiVersion).slice(0, -1) || 'core', kind }],
  'a slash too many': ({ apiVersion, kind }) => [{ apiVersion: `/${apiVersion}`, kind }],
  'capitals in apiVersion': ({ apiVersion, kind }) =>
    [capitalize(apiVersion), apiVersion.replace(/v(?=\d+$)/, 'V')].map((wrong) => ({ apiVersion: wrong, kind })),
  'a kind in lower case': ({ apiVersion, kind }) => [{ apiVersion, kind: kind.toLowerCase() }],
  'other capitals in the kind': ({ apiVersion, kind }) =>
    [kind.toUpperCase(), capitalize(kind.toLowerCase()), `${kind}s`].map((wrong) => ({ apiVersion, kind: wrong })),
};

/** The real kubectl needs a tenth of a second to validate an object of an unknown kind. These commands don't validate. */
const quickCommands = [
  'apply --validate=false',
  'apply --validate=false --dry-run=client',
  'get -o name',
  'replace --validate=false',
  'delete',
  'delete --dry-run=client',
  'create --validate=false',
];
const commands = [
  'apply',
  'apply --dry-run=client',
  'apply --dry-run=server',
  'apply --server-side',
  'apply --force',
  'diff',
  'replace',
  'create --dry-run=client',
  'create --dry-run=server',
  'create',
  ...quickCommands,
];
/** These kinds get all commands. */
const sampledKinds = ['Deployment', 'ConfigMap', 'ClusterRole', 'WebPage'];

/** With these command lines, only the text of the error may differ. */
const otherErrors: Record<string, RegExp> = {
  // Without validation, the real one says that the kind is missing.
  'a slash too many': /--validate=false|^kubectl (get|delete|diff) /,
  // The real one prints the whole patch as a Go map.
  'a kind in lower case': /^kubectl (apply( --validate=false| --dry-run=server| --force)?|diff) -f existing/,
};

const objectOf = (type: Type, name = 'wrong') => ({ ...type, metadata: { name } });
const right = (name: string) => objectOf({ apiVersion: 'v1', kind: 'ConfigMap' }, name);
const documents = (objects: readonly object[]) => objects.map((object) => `---\n${JSON.stringify(object)}\n`).join('');

/** The real kubectl prints a file's errors after the server's, and joins them: `[a, b]`. Ours keeps the file's order. */
function sortErrors(errors: string): string {
  const split = errors.replace(/^\[(.*)\]$/ms, (_, joined: string) =>
    joined.replace(/, (?=resource mapping|unable to)/g, '\n'),
  );
  return split
    .split(/(?<=\n)/)
    .sort()
    .join('');
}

/** Runs the commands on files with these mistakes, and returns all that they print and store. */
async function play(mistake: string, run: (line: string, place: Place) => ReturnType<typeof playOurs>) {
  const server = await startInvocationServer();
  const folder = temporaryFolder();
  const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text, { mode: 0o600 });
  const environment = { KUBECONFIG: path.join(folder, 'kubeconfig'), HOME: folder, PATH: process.env['PATH'] };
  const place = { folder, environment };
  try {
    write('kubeconfig', server.kubeconfig);
    write('definition.yaml', documents([definition]));
    await playOurs('kubectl create -f definition.yaml', place);
    const listTypes = async () => (await playOurs('kubectl api-resources --no-headers', place)).output;
    await expect.poll(listTypes).toContain('WebPage');
    const all = [...(await listTypes()).matchAll(/(\S+) +(?:true|false) +(\w+)$/gm)].map(
      ([, apiVersion = '', kind = '']) => ({ apiVersion, kind }),
    );
    expect(all.length).toBeGreaterThan(50);
    const exists = (wrong: Type) =>
      all.some((type) => type.apiVersion === wrong.apiVersion && type.kind === wrong.kind);
    const wrongOf = (types: readonly Type[]) =>
      types
        .flatMap((type) => mistakes[mistake]?.(type, all) ?? [])
        .filter((type) => !exists(type))
        .map((type) => objectOf(type));
    const some = sampledKinds.flatMap((kind) => wrongOf(all.filter((type) => type.kind === kind)).slice(0, 1));
    const existing = all
      .filter(({ kind }) => sampledKinds.includes(kind))
      .map((type) => ({ ...objectOf(type), ...(type.kind === 'Deployment' && { spec: deploymentSpec }) }));
    const list = { apiVersion: 'v1', kind: 'List', items: [right('first'), some[0], right('last')] };
    const files = [
      ['one.yaml', some.slice(0, 1), commands],
      ['some.yaml', [right('before'), ...some, right('after')], commands],
      ['list.yaml', [right('above'), list, right('below')], commands],
      ['all.yaml', wrongOf(all), quickCommands],
      ['right.yaml', existing, ['apply']],
      ['existing.yaml', some, commands.filter((verb) => !verb.startsWith('create'))],
    ] as const;
    server.takeState();
    const results: string[] = [];
    for (const [name, objects, verbs] of files) {
      write(name, documents(objects));
      for (const line of verbs.map((verb) => `kubectl ${verb} -f ${name}`)) {
        const result = await run(line, place);
        const errors = otherErrors[mistake]?.test(line) ? '' : sortErrors(result.errors);
        results.push(`${line}\n${showResult({ ...result, errors, state: server.takeState() })}`);
      }
    }
    return results;
  } finally {
    await server.close();
  }
}

describe('our kubectl does the same as the real one for', needs(real !== undefined, 'kubectl 1.34 or later'), () => {
  it.for(sampleOf('mistakes', Object.keys(mistakes), 1))('%s', { timeout: 600_000 }, async (mistake) => {
    const wanted = await play(mistake, (line, place) => playReal(real?.path ?? '', line, place));
    const ours = await play(mistake, playOurs);
    for (const [index, result] of ours.entries()) expect(result).toBe(wanted[index]);
  });
});
