import type { RequestListener } from 'node:http';
import path from 'node:path';
import { deflateSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { messageOf } from '../../../../src/base/index.ts';
import { buildKustomization } from '../../../../src/tools/kubectl/kustomize/build.ts';
import { parseGitAddress } from '../../../../src/tools/kubectl/kustomize/git-address.ts';
import { withDownloads } from '../../../../src/tools/kubectl/kustomize/with-downloads.ts';
import { createNodeFiles, type Machine } from '../../../../src/tools/shared/index.ts';
import { startGitServer } from '../../../add-ons/argo-cd/repo-server/git-server.ts';
import { createFakeMachine } from '../fake-machine.ts';

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;

async function startServer(other: RequestListener = (_, response) => response.end(configMap('file'))) {
  const server = await startGitServer(other);
  vi.stubEnv('NODE_EXTRA_CA_CERTS', server.network.NODE_EXTRA_CA_CERTS);
  onTestFinished(() => void vi.unstubAllEnvs());
  const machine = { ...createFakeMachine(), files: createNodeFiles(server.folder), environment: server.network };
  const build = (folder: string, more: Partial<Machine> = {}): Promise<string> =>
    buildKustomization(withDownloads({ ...machine, ...more }), folder).catch(messageOf);
  return { ...server, build };
}

it.each([
  ['github.com/a/b/c/d?ref=v1', 'https://github.com/a/b c/d v1'],
  ['https://github.com/a/b//c?timeout=90&version=v1', 'https://github.com/a/b c v1'],
  ['git::https://git.test/a/b/c.git/d?ref=x/y', 'https://git.test/a/b/c.git d x/y'],
  ['git@git.test:a/b.git//c', 'https://git.test/a/b.git c HEAD'],
  ['ssh://git@git.test:22/a/b', 'https://git.test/a/b  HEAD'],
  ['https://git.test/a/b/_git/c/d', 'https://git.test/a/b/_git/c d HEAD'],
  ['../a.git/b', ''],
  ['C:/a/b', ''],
])('reads the address %s', (text, parts) => {
  const address = parseGitAddress(text);
  expect(address ? `${address.repositoryUrl} ${address.folder} ${address.ref}` : '').toBe(parts);
});

it('keeps to timeout=, and refuses submodules=true if there are any', async () => {
  const { url, commit, build } = await startServer();
  commit('first', { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': configMap('a') });
  expect(await build(`${url}?timeout=1ms`)).toContain('hit 1ms timeout');
  expect(await build(`${url}?timeout=90&submodules=true`)).toBe(configMap('a'));
  commit('second', { '.gitmodules': '' });
  expect(await build(`${url}?submodules=true`)).toContain('downloads no submodules');
  expect(await build(`${url}?submodules=false`)).toBe(configMap('a'));
});

it('builds remote bases, components and files, and downloads a commit once', async () => {
  const { url, host, commit, write, build, requests } = await startServer();
  commit('first', {
    'base/kustomization.yaml': 'resources: [a.yaml]',
    'base/a.yaml': configMap('base'),
    'dev/kustomization.yaml': 'resources: [../base]',
    'part/kustomization.yaml': 'kind: Component\nnamePrefix: x-',
  });
  write('kustomization.yaml', `resources: ["${url}//dev", "https://${host}/a.yaml"]\ncomponents: ["${url}/part"]`);
  expect(await build('.')).toBe(`${configMap('x-base')}---\n${configMap('x-file')}`);
  expect(requests.filter((line) => line.startsWith('POST'))).toHaveLength(1);
  expect(await build(`${url}//dev?ref=none`)).toBe(`${url}: couldn't find remote ref none`);
});

it('takes the tag, if a branch has the same name', async () => {
  const { url, git, commit, build } = await startServer();
  commit('first', { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': configMap('tagged') });
  git('tag', 'v1');
  commit('second', { 'a.yaml': configMap('later') });
  git('branch', 'v1');
  expect(await build(`${url}?ref=v1`)).toBe(configMap('tagged'));
  expect(await build(`${url}?ref=refs/heads/v1`)).toBe(configMap('later'));
});

it('resolves a ref by the rules of git fetch', async () => {
  const { url, git, commit, build } = await startServer();
  const refs = ['tags/v1', 'heads/v1', 'heads/tags/v1', 'pull/1/head', 'remotes/origin/main', 'remotes/origin/HEAD'];
  for (const [index, ref] of refs.entries()) {
    commit(ref, { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': configMap(`c${index}`) });
    git('update-ref', `refs/${ref}`, 'HEAD');
  }
  for (const name of ['tags/v1', 'heads/v1', 'heads/tags/v1', 'pull/1/head', 'origin/main', 'origin']) {
    git('fetch', '--quiet', '.', name);
    expect(await build(`${url}?ref=${name}`), name).toBe(`${git('show', 'FETCH_HEAD:a.yaml').trim()}\n`);
  }
});

it('keeps a remote base from local files, and from itself', async () => {
  const { url, folder, commit, build } = await startServer();
  const cases = [
    [{ secretGenerator: [{ name: 'a', files: [path.join(folder, '.git', 'config')] }] }, 'no such file'],
    [{ resources: ['../../other'] }, 'must be within the repo'],
    [{ resources: ['file:///a/b'] }, 'reads no file:// repository'],
    [{ resources: [`${url}//3`] }, 'cycle detected'],
  ] as const;
  commit(
    'first',
    Object.fromEntries(cases.map(([file], index) => [`${index}/kustomization.yaml`, JSON.stringify(file)])),
  );
  for (const [index, [, problem]] of cases.entries()) expect(await build(`${url}//${index}`)).toContain(problem);
});

it('sends no request with downloads off, or from a container', async () => {
  const { url, network, build, requests } = await startServer();
  expect(await build(url, { environment: { ...network, DRYDOCK_DOWNLOADS: 'off' } })).toContain('switched off');
  expect(await build(url, { isContainer: true })).toContain("can't reach the internet");
  expect(requests).toEqual([]);
});

/** Objects of a pack, in hex, that declare their sizes. */
const blobOf256MiB = 'b080808008';
const deltaOf = (mebibytes: number): string =>
  `6501${deflateSync(Buffer.from([1, 0x80, 0x80, 0x80, mebibytes / 2])).toString('hex')}`;

it.each([
  ['a file', '', [blobOf256MiB], '128 MiB'],
  ['a file behind a filter', ' filter allow-reachable-sha1-in-want', [blobOf256MiB], '128 MiB'],
  ['a delta', '', [deltaOf(128), deltaOf(130)], '128 MiB'],
  ['many files', '', Array(9).fill(deltaOf(128)), '1024 MiB'],
])('refuses to unpack %s beyond the limit', async (_, capabilities, objects, limit) => {
  const packet = (text: string): string => (text.length + 4).toString(16).padStart(4, '0') + text;
  const head = packet(`${'a'.repeat(40)} HEAD\0shallow side-band-64k symref=HEAD:refs/heads/main${capabilities}\n`);
  const pack = Buffer.from(`000000020000000${objects.length}${objects.join('')}${'0'.repeat(40)}`, 'hex');
  const { host, build } = await startServer(({ method }, response) => {
    response.setHeader('content-type', 'application/x-git-upload-pack-advertisement');
    if (method === 'GET') response.end(`${packet('# service=git-upload-pack\n')}0000${head}0000`);
    else response.end(`${packet('NAK\n')}${packet(`\x01PACK${pack.toString('latin1')}`)}0000`, 'latin1');
  });
  expect(await build(`https://${host}/large.git`)).toContain(`too large: the lab downloads at most ${limit}`);
});
