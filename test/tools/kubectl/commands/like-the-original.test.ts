import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { needsPosix } from '../../../support/needs.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { type InvocationServer, startInvocationServer } from '../invocation-server.ts';
import { playOurs } from '../play-invocation.ts';

const folder = temporaryFolder();
const kubeconfig = path.join(folder, 'kubeconfig');
let server: InvocationServer;

const kubectl = (line: string, PATH = '') =>
  playOurs(`kubectl ${line}`, { folder, environment: { KUBECONFIG: kubeconfig, PATH } });
const failure = (errors: string) => ({ output: '', errors: `${errors}\n`, exitCode: 1 });

async function create(object: object): Promise<void> {
  writeFileSync(path.join(folder, 'object.json'), JSON.stringify(object));
  expect(await kubectl('create -f object.json')).toMatchObject({ exitCode: 0 });
}

beforeAll(async () => {
  server = await startInvocationServer();
  writeFileSync(kubeconfig, server.kubeconfig, { mode: 0o600 });
  await kubectl('create deployment shop --image=nginx');
});
afterAll(() => server.close());

it('describe names the ports that have names', async () => {
  const ports = [{ name: 'http', containerPort: 80 }, { containerPort: 81 }];
  const spec = { containers: [{ name: 'web', image: 'nginx', ports }] };
  await create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec });
  expect((await kubectl('describe pod web')).output).toMatch(
    /Ports: +80\/TCP \(http\), 81\/TCP\n +Host Ports: +0\/TCP \(http\), 0\/TCP\n/,
  );
});

it('wait names every late object, and those that are ready', async () => {
  for (const name of ['one', 'two']) await kubectl(`create configmap ${name}`);
  await kubectl('create configmap ready --from-literal=a=b');
  expect(await kubectl('wait cm/one cm/ready cm/two --for=jsonpath={.data.a}=b --timeout=200ms')).toEqual({
    output: 'configmap/ready condition met\n',
    errors: ['one', 'two'].map((name) => `timed out waiting for the condition on configmaps/${name}\n`).join(''),
    exitCode: 1,
  });
});

it('wait goes on after a missing object', async () => {
  await kubectl('create configmap late');
  expect(await kubectl('wait cm/late cm/nope --for=jsonpath={.data.a}=b --timeout=200ms')).toEqual(
    failure(
      'timed out waiting for the condition on configmaps/late\nError from server (NotFound): configmaps "nope" not found',
    ),
  );
});

it('a raw watch fails at --request-timeout', async () => {
  expect(await kubectl('get --raw /api/v1/secrets?watch=1 --request-timeout=2s')).toMatchObject({
    errors: 'error: context deadline exceeded\n',
    exitCode: 1,
  });
});

it('--request-timeout may be longer than a timer of Node.js', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  expect(await kubectl('get deployments --request-timeout=1000h')).toMatchObject({ errors: '', exitCode: 0 });
  expect(warn).not.toHaveBeenCalled();
});

it('explain says that it lacks the format of OpenAPI v2', async () => {
  expect(await kubectl('explain deployment --output=plaintext-openapiv2')).toEqual(
    failure('error: --output=plaintext-openapiv2 is not supported in this lab'),
  );
});

it.each(['get deployments --watch', 'events --watch'])('%s ends at --request-timeout', async (line) => {
  expect(await kubectl(`${line} --request-timeout=2s`)).toMatchObject({ errors: '', exitCode: 0 });
});

it('rollout history gives the workload itself to a template without -o', async () => {
  expect((await kubectl('rollout history deployment/shop --template={{.kind}}')).output).toBe('Deployment\n');
});

it('create role names the group that lacks the resource', async () => {
  const { errors } = await kubectl('create role reader --verb=get --resource=deployments.aps');
  expect(errors).toMatch(/^the server doesn't have a resource type "deployments" in group "aps"\n/);
});

it('a group to act as may contain commas', async () => {
  const groups = '--as-group=cn=dev,ou=teams --as-group=ops';
  const { output } = await kubectl(`auth whoami --as=mina ${groups} -o jsonpath={.status.userInfo.groups}`);
  expect(JSON.parse(output)).toEqual(['cn=dev,ou=teams', 'ops', 'system:authenticated']);
});

it('finds a resource by its kind in lower case', async () => {
  await create({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'boats.sea.test' },
    spec: {
      group: 'sea.test',
      scope: 'Namespaced',
      names: { plural: 'boats', singular: 'boat', kind: 'Vessel' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  });
  await expect.poll(async () => (await kubectl('get vessel.sea.test')).exitCode, { timeout: 10_000 }).toBe(0);
});

it('config set joins wrapped base64, and refuses other text', async () => {
  const set = 'config set clusters.other.certificate-authority-data';
  await kubectl(`${set} 'YWJj\nZGVm'`);
  expect((await kubectl('config view --raw')).output).toContain('certificate-authority-data: YWJjZGVm\n');
  expect(await kubectl(`${set} YW!j`)).toEqual(
    failure('error: error decoding input value: illegal base64 data at input byte 2'),
  );
});

it.each(['set env -f - -', 'set env -f - -e -', 'apply -f - -f -'])('%s can’t read stdin twice', async (line) => {
  expect(await kubectl(line)).toEqual(failure('error: standard input cannot be used for multiple arguments'));
});

it('plugin list warns of plugins that would never run', needsPosix, async () => {
  const modes = { 'a/kubectl-get': 0o755, 'a/kubectl-hi': 0o755, 'b/kubectl-hi': 0o644 };
  for (const name of ['a', 'b']) mkdirSync(path.join(folder, name));
  for (const [name, mode] of Object.entries(modes)) writeFileSync(path.join(folder, name), '', { mode });
  expect(await kubectl('plugin list --name-only', `${folder}/a:${folder}/b`)).toEqual({
    output: 'The following compatible plugins are available:\n\nkubectl-get\nkubectl-hi\nkubectl-hi\n',
    errors: `  - warning: kubectl-get overwrites existing command: "kubectl get"
  - warning: <folder>/b/kubectl-hi identified as a kubectl plugin, but it is not executable
  - warning: <folder>/b/kubectl-hi is overshadowed by a similarly named plugin: <folder>/a/kubectl-hi
error: 3 plugin warnings were found
`,
    exitCode: 1,
  });
});

it.each([
  ['--as-group=a,b', 'hint: "a,b" is one group. For several groups, repeat the flag: --as-group=a --as-group=b\n'],
  ['--as-group=cn=dev,ou=teams', ''],
  ['--as-group=a --as-group=b', ''],
])('gives a hint only for a group that looks like a list: %s', async (flags, errors) => {
  expect(await kubectl(`get deployments -o name --as=ann --as-group=system:masters ${flags}`)).toMatchObject({
    errors,
    exitCode: 0,
  });
});
