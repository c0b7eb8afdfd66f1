// @module-tag long
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Clock } from '../../../../src/platform/index.ts';
import { createRepoServer, openDownload } from '../../../../src/platform/real/index.ts';
import { answer, readServerStamp } from '../../../../src/add-ons/argo-cd/repo-server/answer.ts';
import { isPublicAddress } from '../../../../src/tools/remote/public-address.ts';
import { packed } from '../../../tools/helm/commands/chart-server.ts';
import { buildParts } from '../../../support/program.ts';
import { startGitServer } from './git-server.ts';

const named = (name: string) => ({ 'k8s/map.yaml': `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}` });
const requestFor = (repoURL: string, targetRevision = '') => ({
  source: { repoURL, targetRevision, path: 'k8s' },
  name: 'shop',
  namespace: 'shop',
  apiVersions: [],
});

/** The name of the one object, or the problem. */
async function read(url: string, network: NodeJS.ProcessEnv | undefined, target = '') {
  const rendered = await answer(requestFor(url, target), undefined, network);
  return 'problem' in rendered ? rendered.problem : rendered.objects[0]?.metadata.name;
}

it('downloads a branch, a tag or a commit', async () => {
  const { url, network, commit, git } = await startGitServer();
  expect(await read(url, network)).toBe('The repository has no commit yet. Run git push.');
  for (const name of ['first', 'second', 'third']) commit(name, named(name));
  git('tag', '-am', 'Release', 'v1', 'HEAD~');
  git('tag', 'main', 'HEAD~');
  const old = git('rev-parse', 'HEAD~2');
  const expected = { HEAD: 'third', main: 'third', v1: 'second', [old]: 'first', [old.slice(0, 8)]: 'first' };
  for (const [target, name] of Object.entries(expected)) expect(await read(url, network, target), target).toBe(name);
  for (const target of ['master', 'a'.repeat(40)])
    expect(await read(url, network, target)).toMatch(`Unable to resolve '${target}'`);
  expect(await answer(requestFor(url, 'v1'), undefined, network)).toMatchObject({
    revision: git('rev-parse', 'HEAD~'),
    subject: 'second',
  });
});

it('sends no request without downloads, permission or a trusted certificate, or with a login', async () => {
  const { url, network, requests } = await startGitServer();
  expect(await read(url, undefined)).toMatch(/^Downloads are switched off/);
  for (const host of ['127.0.0.1', 'localhost', '0x7f.1', '[::ffff:127.0.0.1]'])
    expect(await read(url.replace('127.0.0.1', host), { ...network, DRYDOCK_GIT_HOSTS: '' })).toMatch(
      /^The lab does not call .* private network/,
    );
  expect(await read(url, { ...network, NODE_EXTRA_CA_CERTS: '' })).toMatch(/^the certificate of .* is not trusted/);
  expect(await read(url.replace('//', '//kim:secret@'), network)).toBe(
    'The lab reads only public repositories. Remove the user and the password from the address.',
  );
  expect(await read(`${url}?x`, network)).toMatch(/^repoURL is not the address/);
  expect(requests).toEqual([]);
});

it('checks each redirect, limits the size, and quotes no page', async () => {
  const other = await startGitServer();
  const { host, network, commit } = await startGitServer(({ url = '' }, response) => {
    const name = url.split('/')[1] ?? '';
    const target = { moved: '/shop.git', away: other.url, plain: `http://${host}` }[name];
    if (target) response.writeHead(301, { location: url.replace(`/${name}`, target) }).end();
    else if (name === 'private') response.writeHead(401).end();
    else response.end(name === 'large' ? Buffer.alloc(33 * 1024 ** 2) : '<p>Welcome');
  });
  commit('first', named('first'));
  const expected = {
    moved: /^first$/,
    away: /^The lab does not call/,
    plain: /does not use HTTPS$/,
    private: /^repository not found: .* If it is private/,
    large: /at most 32 MiB/,
    page: /^repository not found: \S+ does not answer as a git server\. Check the address\.$/,
  };
  for (const [name, result] of Object.entries(expected))
    expect(await read(`https://${host}/${name}`, network)).toMatch(result);
  expect(other.requests).toEqual([]);
});

it('downloads a large file only if it is read, when the server has filters', async () => {
  const { url, network, commit, git, requests } = await startGitServer();
  for (const name of ['allowFilter', 'allowAnySHA1InWant']) git('config', `uploadpack.${name}`, 'true');
  const filler = () => randomBytes(100_000).toString('hex');
  commit('first', { 'slides.pdf': filler(), 'k8s/map.yaml': `${named('large')['k8s/map.yaml']} # ${filler()}` });
  expect(await read(url, network)).toBe('large');
  expect(requests.map((line) => line.split(' ')[0])).toEqual(['GET', 'POST', 'POST']);
});

it("downloads a chart's dependency, and asks again after a broken download", async () => {
  const archive = await packed('words', '1.2.0');
  const index = 'apiVersion: v1\nentries: {words: [{name: words, version: 1.2.0, urls: [a.tgz]}]}';
  let isBroken = false;
  const { url, host, folder, network, commit, requests } = await startGitServer((request, response) =>
    isBroken ? response.destroy() : response.end(request.url === '/a.tgz' ? archive : index),
  );
  commit('first', {
    'k8s/Chart.yaml': `{apiVersion: v2, name: a, version: 1.0.0, dependencies: [{name: words, version: 1.x, repository: "https://${host}"}]}`,
    'k8s/templates/a.yaml': named('"v{{ .Subcharts.words.Chart.Version }}"')['k8s/map.yaml'],
  });
  expect(await read(folder, undefined)).toMatch(/^The lab cannot download the dependency words/);
  expect(requests).toEqual([]);
  expect(await read(url, network)).toBe('v1.2.0');

  isBroken = true;
  const tell = vi.fn();
  await answer(requestFor(url), tell, network);
  expect(tell.mock.lastCall).toEqual([[['server', '']]]);
});

it("downloads an Application's remote base only with downloads", async () => {
  const { url, folder, network, commit } = await startGitServer();
  commit('first', {
    'k8s/kustomization.yaml': `resources: ["${url}//base"]`,
    'base/kustomization.yaml': 'configMapGenerator: [{name: base}]',
  });
  expect(await read(folder, undefined)).toContain('Downloads are switched off');
  expect(await read(folder, network)).toMatch(/^base-/);
});

it('ends a download that falls silent', async () => {
  const { host, network } = await startGitServer((_, response) => response.write('a'));
  const settings = { environment: network, caFile: undefined, headers: {}, silenceMsMax: 3000 };
  const download = await openDownload(new URL(`https://${host}`), settings);
  await expect(download?.response.toArray()).rejects.toThrow(`${host} has sent nothing for 3 seconds`);
});

it('asks a proxy for an unknown host only if the user has allowed that host', async () => {
  const { port, network, commit } = await startGitServer();
  commit('first', named('first'));
  const tunnels = new Set<string | undefined>();
  const proxy = createServer().on('connect', ({ url }, socket) => {
    tunnels.add(url);
    socket.on('error', () => undefined).write('HTTP/1.1 200 OK\r\n\r\n');
    socket.pipe(connect(port, '127.0.0.1').on('error', () => undefined)).pipe(socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const proxied = { ...network, HTTPS_PROXY: `127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  expect(await read('https://git.test/shop.git', proxied)).toMatch(/your proxy .* DRYDOCK_GIT_HOSTS=git\.test$/);
  expect([...tunnels]).toEqual([]);
  expect(await read('https://git.test/shop.git', { ...proxied, DRYDOCK_GIT_HOSTS: 'git.test' })).toBe('first');
  expect([...tunnels]).toEqual(['git.test:443']);
});

it('asks the server every three minutes, without a download', async () => {
  const { url, network, commit, folder, requests } = await startGitServer();
  commit('first', named('first'));
  const dist = path.join(folder, '.git', 'dist');
  await buildParts(['repo-server', 'yaml', 're2js'], dist);
  for (const [name, value] of Object.entries(network)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const schedule = vi.fn((_ms: number, _look: () => unknown) => ({ dispose: () => undefined }));
  const onChange = vi.fn();
  const server = createRepoServer(path.join(dist, 'repo-server.js'), {
    downloads: true,
    clock: { schedule } as unknown as Clock,
  });
  expect((await server.ask(requestFor(url), onChange)).value).toMatchObject({ subject: 'first' });

  requests.length = 0;
  await schedule.mock.lastCall?.[1]();
  expect([requests, onChange.mock.calls]).toEqual([['GET /shop.git/info/refs?service=git-upload-pack'], []]);
  commit('second', named('second'));
  await schedule.mock.lastCall?.[1]();
  expect(onChange).toHaveBeenCalledOnce();
  expect(schedule.mock.calls.map(([ms]) => ms)).toEqual([180_000, 180_000]);
});

it('does not download again and again for a hash that the repository lacks', async () => {
  const { url, network, commit } = await startGitServer();
  commit('first', named('first'));
  const request = requestFor(url, 'abcdef1');
  const tell = vi.fn();
  await answer(request, tell, network);
  expect(tell.mock.lastCall?.[0][0][1]).toBe(await readServerStamp(request.source, network));
});

it('ends a busy process whose buffers outgrow the limit', () => {
  const file = new URL('../../../../src/platform/real/limit-memory.ts', import.meta.url);
  const program = `(await import('${file}')).limitMemory(2e8); globalThis.kept = Buffer.alloc(2e8, 1); for (;;);`;
  const { error, stderr, status } = spawnSync(process.execPath, ['-e', program], { timeout: 20_000, encoding: 'utf8' });
  expect({ error, stderr }).toEqual({ error: undefined, stderr: '' });
  expect(status).not.toBe(0);
});

it("counts special ranges and the computer's own subnets as private", () => {
  const addresses = `0.0.0.0 10.1.2.3 100.64.0.1 169.254.1.1 172.31.0.1 172.32.0.1 192.168.0.1 255.255.255.255 11.0.0.9
    11.0.1.9 ::1 ::ffff:a00:1 64:ff9b::a00:1 64:ff9b::b00:9 64:ff9b::11.0.1.9
    fd00::1 fe80::1 2002:a00:1:: 2a00:1::9 2a00:2::9`.split(/\s+/);
  expect(addresses.filter((each) => isPublicAddress(each, ['11.0.0.5/24', '2a00:1::5/64']))).toEqual([
    '172.32.0.1',
    '11.0.1.9',
    '64:ff9b::11.0.1.9',
    '2a00:2::9',
  ]);
});
