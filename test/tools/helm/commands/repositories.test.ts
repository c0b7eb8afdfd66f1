import { readFileSync, statSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { runHelm } from '../../../../src/tools/helm/commands/run-helm.ts';
import { indexBytesMax, parseIndex } from '../../../../src/tools/helm/repository/chart-index.ts';
import {
  ConnectionError,
  createNodeMachine,
  createRejectingClient,
  type Machine,
} from '../../../../src/tools/shared/index.ts';
import { createNodeFiles } from '../../../../src/tools/shared/node/files.ts';
import { testCertificates } from '../../../control-plane/apiserver/http/harness.ts';
import { createFakeMachine } from '../../kubectl/fake-machine.ts';
import { digestOf, packed, playRepositories, repositoryScript, serve, serveRepository } from './chart-server.ts';
import { copyCharts, withoutExtras } from './play.ts';

/** The real clock, but a sleep ends at once and is noted in `waitsMs`. */
function hurriedClock(waitsMs: number[] = []): Machine['clock'] {
  const sleep = async (delayMs: number) => {
    waitsMs.push(delayMs);
  };
  return Object.assign(Object.create(createNodeMachine().clock), { sleep });
}

/** Our helm with real files and sockets, and no cluster. */
const helmIn =
  (folder: string, more: Partial<Machine> = {}) =>
  async (line: string): Promise<string> => {
    const { output, printed } = createFakeMachine();
    const environment = { DRYDOCK_LAB: path.join(folder, 'lab') };
    const machine = { ...createNodeMachine(), files: createNodeFiles(folder), environment, output, errors: output };
    const exitCode = await runHelm(
      { ...machine, clock: hurriedClock(), ...more },
      line.replaceAll("'", '').split(' ').slice(1),
    );
    return printed.output + (exitCode === 0 ? '' : `[exit ${exitCode}]\n`);
  };

const indexOf = (url: string) => `apiVersion: v1\nentries:\n  web: [{ name: web, version: 1.0.0, urls: ["${url}"] }]`;

// UPDATE=1 npm run test:long helm records it with the real helm.
it('prints what Helm 4 prints for repositories', async () => {
  const folder = copyCharts();
  const played = await playRepositories(folder, (line) => helmIn(folder)(line).then(withoutExtras));
  expect(played).toBe(readFileSync(repositoryScript, 'utf8'));
});

it('sends a password only to its repository, unless --pass-credentials is given', async () => {
  const [folder, archive] = [copyCharts(), await packed('web', '1.0.0')];
  const seen: IncomingHttpHeaders['authorization'][] = [];
  const other = await serve(({ headers }, answer) => answer.end(seen.push(headers.authorization) && archive));
  const own = await serve(({ url }, answer) =>
    url === '/index.yaml' ? answer.end(indexOf('web.tgz')) : answer.writeHead(302, { location: other }).end(),
  );
  const helm = helmIn(folder);
  await helm(`helm repo add a ${own} --username me --password secret`);
  expect((await helm('helm pull a/web')) + (await helm('helm pull a/web --pass-credentials'))).toBe('');
  expect(seen).toEqual([undefined, `Basic ${btoa('me:secret')}`]);
  if (process.platform !== 'win32')
    expect(statSync(path.join(folder, 'lab/helm/config/repositories.yaml')).mode & 0o777).toBe(0o600);
});

it('calls no registry with downloads off', async () => {
  let requests = 0;
  const url = await serve((_, answer) => answer.end(String(++requests)));
  const folder = copyCharts();
  const pull = (variables: object) =>
    helmIn(folder, { environment: { DRYDOCK_LAB: folder, ...variables } })(
      `helm pull ${url.replace('http', 'oci')}/web --plain-http`,
    );
  expect(await pull({ DRYDOCK_DOWNLOADS: 'off' })).toContain('Hint: Downloads are switched off');
  expect(requests).toBe(0);
});

it("logs in at a registry's token server, checks a pinned digest, and explains a pull limit", async () => {
  const source = await serveRepository();
  const tokens = await serve(({ headers }, answer) =>
    answer.writeHead(headers.authorization === `Basic ${btoa('me:secret')}` ? 200 : 401).end('{"token":"abc"}'),
  );
  const url = await serve(async ({ url: asked = '', headers: { authorization = '' } }, answer) => {
    const found = await fetch(source + asked.replace(/sha256:0+$/, '3.0.0'), { headers: { authorization } });
    answer.writeHead(found.status, { 'www-authenticate': `Bearer realm="${tokens}"` }).end(await found.bytes());
  });
  const helm = helmIn(copyCharts());
  const pull = (chart: string, password = 'secret') =>
    helm(`helm pull ${url.replace('http', 'oci')}/all/${chart} --plain-http --username me --password ${password}`);
  const [digest] = /sha256:\w+/.exec(await pull('hooks:3.0.0')) ?? [];
  expect(await pull(`hooks@${digest}`)).toMatch(/^Pulled: /);
  expect(await pull(`hooks@sha256:${'0'.repeat(64)}`)).toContain('mismatched digest');
  expect(await pull('hooks', 'wrong')).toContain('response status code 401');
  expect(await pull('busy')).toContain("Hint: The server's pull limit");
});

/** A registry with the chart web:1.0.0, whose token has an escape. `failures` are its next statuses, by path. */
async function serveRegistry() {
  const files = new Map<string, Uint8Array | string>([['token', '{"token":"a\\/b\\u003d"}']]);
  const failures = new Map<string, number[]>();
  const put = (kind: string, data: Uint8Array | string) => {
    files.set(`${kind}/${digestOf(data)}`, data);
    return { digest: digestOf(data) };
  };
  const mediaType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';
  const manifest = JSON.stringify({ layers: [{ mediaType, ...put('blobs', await packed('web', '1.0.0')) }] });
  files.set('manifests/1.0.0', manifest).set('tags/list', '{"tags":["1.0.0"]}');
  const url: string = await serve(({ url: asked = '', headers }, answer) => {
    const name = asked.replace(/^\/v2\/web\/|\?.*/g, '');
    if (name !== 'token' && headers.authorization !== 'Bearer a/b=')
      return answer.writeHead(401, { 'www-authenticate': `Bearer realm="${url}/v2/web/token"` }).end();
    const status = failures.get(name)?.shift() ?? (files.has(name) ? 200 : 404);
    return answer.writeHead(status, { 'retry-after': '60' }).end(files.get(name));
  });
  const waitsMs: number[] = [];
  const helm = helmIn(copyCharts(), { clock: hurriedClock(waitsMs) });
  const show = (flags = '') => helm(`helm show chart ${url.replace('http', 'oci')}/web --plain-http${flags}`);
  return { files, failures, put, manifest, waitsMs, show };
}

it('asks a busy registry again, five times at most', async () => {
  const { failures, waitsMs, show } = await serveRegistry();
  failures.set('token', [502]).set('tags/list', [408]).set('manifests/1.0.0', [429, 503]);
  expect(await show()).toContain('version: 1.0.0');
  expect(waitsMs.splice(0)).toEqual([250, 250, 3000, 500]);
  failures.set('manifests/1.0.0', Array(6).fill(503));
  expect(await show()).toContain('response status code 503');
  expect(waitsMs).toEqual([250, 500, 1000, 2000, 3000]);
});

it.each([
  ['{"errors":[{"code":"TOOMANYREQUESTS","message":"slow down"}]}', 'toomanyrequests: slow down'],
  ['{"errors":[{"code":"NAME_UNKNOWN"},{"code":"DENIED","message":"a\\u001bb"}]}', 'name unknown; denied: a b'],
  ['<html>', 'Too Many Requests'],
  ['x'.repeat(100_000), 'Too Many Requests'],
])("quotes a registry's own error, if it sends one (%#)", async (body, text) => {
  const url = await serve((_, answer) => answer.writeHead(429).end(body));
  const printed = await helmIn(copyCharts())(`helm pull ${url.replace('http', 'oci')}/web --plain-http`);
  expect(printed).toContain(`response status code 429: ${text}\nHint: The server's pull limit`);
});

it('says that a download broke off', async () => {
  const url = await serve((_, answer) =>
    answer.writeHead(200, { 'content-length': 99 }).write('{', () => answer.socket?.end()),
  );
  const helm = helmIn(copyCharts());
  for (const line of [`pull ${url.replace('http', 'oci')}/web --plain-http`, `repo add a ${url}`])
    expect(await helm(`helm ${line}`)).toContain('unexpected EOF\nHint: The download broke off. Try again.');
});

it('finds the chart in an index, and checks the digest of its manifest', async () => {
  const { files, put, manifest, show } = await serveRegistry();
  const index = (...manifests: object[]) => JSON.stringify({ manifests });
  const image = put('manifests', '{"layers":[]}');
  const chart = put('manifests', manifest);
  const root = index(image, put('manifests', index(chart)));
  files.set('manifests/1.0.0', root);
  expect(await show()).toMatch(new RegExp(`Digest: ${digestOf(root)}\n[^]*version: 1.0.0`));
  files.set(`manifests/${chart.digest}`, `${manifest} `);
  expect(await show()).toContain('mismatched digest');
  files.set('manifests/1.0.0', index(image));
  expect(await show()).toContain('Hint: This is an image, not a chart.');
  files.set('manifests/1.0.0', index({ digest: 'none' }));
  expect(await show()).toContain('invalid digest "none"');
});

it('names the tags that only --version reaches', async () => {
  const { files, show } = await serveRegistry();
  files.set('tags/list', '{"tags":["artifacthub.io","v2.0.0"]}');
  const hint = 'Hint: Helm takes a tag such as v1.2.3 only if --version names it exactly. There are: v2.0.0\n';
  expect(await show()).toContain(hint);
  expect(await show(' --version 2.0.0')).toContain(hint);
});

it("checks a repository's certificate, and remembers --ca-file", async () => {
  const [folder, { authority, server }] = [copyCharts(), await testCertificates()];
  const url = await serve((_, answer) => answer.end(indexOf('web.tgz')), {
    cert: server.certificatePem,
    key: server.keyPem,
  });
  writeFileSync(path.join(folder, 'ca.crt'), authority.certificatePem);
  const helm = helmIn(folder);
  expect(await helm(`helm repo add a ${url}`)).toMatch(/signed by unknown authority\nHint: .* --ca-file/);
  await helm(`helm repo add a ${url} --ca-file ca.crt`);
  await helm(`helm repo add b ${url} --insecure-skip-tls-verify`);
  expect(await helm('helm repo update a b')).toMatch(/Update Complete.*\n$/);
});

it('says what to do offline, and searches the saved index', async () => {
  const folder = copyCharts();
  const url = await serve((_, answer) =>
    answer.setHeader('content-encoding', 'gzip').end(gzipSync(indexOf('web.tgz'))),
  );
  await helmIn(folder)(`helm repo add a ${url}`);
  const offline = helmIn(folder, { connect: () => createRejectingClient(new ConnectionError('no such host')) });
  const hint = `Hint: The server does not answer. Check the address, and that this computer is online (behind a proxy, set HTTPS_PROXY).
Offline, helm installs a folder (./mine) or a .tgz file. 'helm create mine' starts a chart.\n[exit 1]\n`;
  expect(await offline('helm pull a/web')).toBe(`Error: Get "${url}/web.tgz": no such host\n${hint}`);
  expect(await offline('helm repo update')).toBe(`Hang tight while we grab the latest from your chart repositories...
...Unable to get an update from the "a" chart repository (${url}):
\tGet "${url}/index.yaml": no such host
Error: failed to update the following repositories: [${url}]\n${hint}`);
  expect(JSON.parse(await offline('helm search repo -o json'))).toMatchObject([{ name: 'a/web', version: '1.0.0' }]);
});

it('gives up on an index that never ends, and on one that unpacks beyond the limit', async () => {
  const large = Buffer.concat(Array(indexBytesMax / 1024 ** 2 + 1).fill(gzipSync(Buffer.alloc(1024 ** 2))));
  const url = await serve((asked, answer) =>
    asked.url === '/slow/index.yaml'
      ? answer.write('apiVersion: v1\n')
      : answer.setHeader('content-encoding', 'gzip').end(large),
  );
  const helm = helmIn(copyCharts());
  expect(await helm(`helm repo add a ${url}/slow --timeout 200ms`)).toMatch(/index.yaml": context deadline exceeded/);
  expect(await helm(`helm repo add a ${url}`)).toMatch(/index.yaml is larger than 64 MiB, the most that Drydock's/);
  expect(await helm('helm repo list')).toBe('no repositories to show\n');
});

it('reads an index with a byte order mark, CRLF, wrong entries and control characters', () => {
  const text = `\ufeffapiVersion: v1
entries:
  none:
  __proto__: [null, 5, { name: ../a, version: 1.0.0 }, { name: a, version: 2, description: "x\\e[2J\\ny", urls: 5 }]`;
  expect([...parseIndex(Buffer.from(text.replaceAll('\n', '\r\n')))]).toEqual([
    ['none', []],
    ['__proto__', [{ name: 'a', version: '2', appVersion: '', description: 'x[2J y', keywords: [], urls: [] }]],
  ]);
});

it('keeps its repositories in the home folder of a container', async () => {
  const folder = copyCharts();
  const url = await serve((_, answer) => answer.end(indexOf('web.tgz')));
  await helmIn(folder, { isContainer: true, homeFolder: folder })(`helm repo add a ${url}`);
  expect(readFileSync(path.join(folder, '.config/helm/repositories.yaml'), 'utf8')).toContain(`url: ${url}\n`);
});
