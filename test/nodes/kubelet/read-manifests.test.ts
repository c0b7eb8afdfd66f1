import { expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { createFolderNode, FileSystem, Volume } from '../../../src/linux/kernel/index.ts';
import { readManifests } from '../../../src/nodes/kubelet/static/read-manifests.ts';

const manifest = (name: string, more = '') =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers: [{name: c, image: nginx}]\n  ${more}\n`;

function read(texts: Record<string, string>, path = '/m', prepare?: (files: FileSystem) => void) {
  const files = new FileSystem(new Volume(createFolderNode(undefined)));
  files.makeFolders('/m');
  for (const [name, text] of Object.entries(texts)) files.writeFile(`/m/${name}`, encodeText(text));
  prepare?.(files);
  return readManifests({ files, path, nodeName: 'n' });
}
const unparsed = (why: string) => `/m/a: couldn't parse as pod(${why}), please check config file`;

it('reads files with any extension but no dot files, and the last of two with one name wins', () => {
  const texts = { '.swp': manifest('x'), 'a.yaml.bak': manifest('a'), 'a.yaml': manifest('a'), b: manifest('b') };
  const { pods, problems } = read(texts, '/m/', (files) => files.makeFolders('/m/old'));
  expect(pods.map(({ file, pod }) => `${file} ${pod.metadata.namespace}/${pod.metadata.name}`)).toEqual([
    '/m/a.yaml.bak default/a-n',
    '/m/b default/b-n',
  ]);
  expect(problems.map(({ logLine }) => logLine)).toEqual([
    '"Ignoring manifest file" err="/m/a.yaml.bak has a pod with the same name" path="/m/a.yaml"',
    '"Provided manifest path is a directory, not recursing into manifest path" path="/m/old"',
  ]);
});

it('gives a pod a new uid only if its meaning changes', () => {
  const uidOf = (a: string) => read({ a }, '/m/a').pods[0]?.pod.metadata.uid;
  const uid = uidOf(manifest('a'));
  const json = {
    spec: { containers: [{ image: 'nginx', name: 'c' }] },
    metadata: { name: 'a' },
    kind: 'Pod',
    apiVersion: 'v1',
  };
  const same = [
    JSON.stringify(json, undefined, '\t'),
    `\ufeff# note\n${manifest('a')}`.replaceAll('\n', '\r\n'),
    manifest('a', 'restartPolicy: Always'),
    manifest('a', 'unknownField: 1'),
    `${manifest('a')}---\n${manifest('b')}`,
  ];
  expect(same.map(uidOf)).toEqual(same.map(() => uid));
  expect(uid).toMatch(/^[0-9a-f]{32}$/);
  expect(uidOf(manifest('a', 'restartPolicy: Never'))).not.toBe(uid);
});

it.each([
  ['', unparsed("Object 'Kind' is missing in 'null'")],
  ['a: b: c', unparsed('yaml: mapping values are not allowed in this context')],
  [
    'kind: pod\napiVersion: v1',
    unparsed('no kind "pod" is registered for version "v1" in scheme "pkg/api/legacyscheme/scheme.go:30"'),
  ],
  [
    manifest('a', 'hostNetwork: 1'),
    unparsed('json: cannot unmarshal number into Go struct field PodSpec.spec.hostNetwork of type bool'),
  ],
  ['kind: Pod\napiVersion: v1', 'invalid pod: name is needed for the pod'],
  ['kind: Pod\napiVersion: v1\nmetadata: {name: a}', 'invalid pod: [spec.containers: Required value]'],
  [manifest('a', 'serviceAccount: x'), 'static pods may not reference serviceaccounts'],
  [manifest('a', 'volumes: [{name: v, configMap: {name: x}}]'), 'static pods may not reference configmaps'],
  ['#'.repeat(300_000), 'the read limit is reached: in the lab, a manifest has at most 256 KiB'],
])('refuses the wrong manifest %#, and reads the others', (a, message) => {
  const { pods, problems } = read({ a, b: manifest('b') });
  expect([pods.length, ...problems.map((problem) => problem.message)]).toEqual([1, message]);
});

it.each([
  ['cannot be parsed', 'kind:\u00a0Pod\napiVersion: v1', 1],
  ['has the wrong type', 'kind: Pod\napiVersion: v1\nmetadata:\n  name:\u00a0a', 4],
  ['is invalid', 'kind: Pod\napiVersion: v1\nmetadata:\n\u00a0\u00a0name: a', 4],
])('names a pasted character in a manifest that %s', (_, a, line) => {
  expect(read({ a }).problems[0]?.message).toMatch(new RegExp(`line ${line} of the file has a no-break space`));
});

it('limits the number and the total size of files, and reports a missing folder', () => {
  const many = (count: number, more: string) =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [at, manifest(`p${at}`, more)]));
  expect(read(many(200, ''))).toMatchObject({ pods: { length: 128 }, problems: { length: 1 } });
  expect(read(many(9, '#'.repeat(250_000)))).toMatchObject({ pods: { length: 5 }, problems: { length: 1 } });
  expect(read({}, '/x').problems[0]?.logLine).toBe(
    '"Unable to read config path" err="path does not exist, ignoring" path="/x"',
  );
});

it('parses a file again only if it has changed', () => {
  const files = new FileSystem(new Volume(createFolderNode(undefined)));
  const podOf = (name: string) => {
    files.writeFile('/a', encodeText(manifest(name)));
    return readManifests({ files, path: '/a', nodeName: 'n' }).pods[0]?.pod;
  };
  expect(podOf('a')).toBe(podOf('a'));
  expect(podOf('b')?.metadata.name).toBe('b-n');
});
