// @module-tag rest
// Everything that leaves the computer, against a mock resolver and a proxy on loopback.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { rootCertificates } from 'node:tls';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { decodeText, DisposableStore, inEnglish, messageOf } from '../../../src/base/index.ts';
import { createOutbound } from '../../../src/control-plane/apiserver/http/outbound/outbound.ts';
import { proxyVariables } from '../../../src/editor/extension/proxy-variables.ts';
import { toolMachine } from '../../../src/lab/terminal/tools/tool-machine.ts';
import { createPackages, realClock } from '../../../src/platform/real/index.ts';
import { downloadNode } from '../../../src/platform/real/packages/download-node.ts';
import { openPythonIndex } from '../../../src/platform/real/packages/python-index.ts';
import { createHttpClient, createNodeMachine, downloadUrl, type Machine } from '../../../src/tools/shared/index.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { login, startSchoolProxy } from './school-proxy.ts';

const program = await buildProgram();
const mockNetwork = path.join(import.meta.dirname, 'mock-network.cjs');
const restoreNetwork = createRequire(import.meta.url)(mockNetwork) as () => void;

let busyAnswers = 0;
const proxy = await startSchoolProxy(({ url = '' }, response) => {
  const versions = { '18.0.0': { version: '18.0.0', dist: { tarball: 'https://1files.test/a.tgz' } } };
  if (busyAnswers-- > 0) response.writeHead(503).end();
  else if (url.includes('/simple/')) response.end('<a href="a-1.0-py3-none-any.whl">a</a>');
  else response.end(url.startsWith('/npm/') ? JSON.stringify({ versions }) : 'hello\n');
});
const folder = temporaryFolder();
const caFile = path.join(folder, 'ca.pem');
fs.writeFileSync(caFile, proxy.cert);
afterAll(async () => {
  restoreNetwork();
  proxy.close();
});

/** Only on Linux can a test add to the system's authorities. */
const trust = { [process.platform === 'linux' ? 'SSL_CERT_FILE' : 'NODE_EXTRA_CA_CERTS']: caFile };
const through = (url: string) => ({ https_proxy: url, http_proxy: url });
const school = { ...trust, ...through(`${login}@${proxy.host}`) };
const needsLogin = `the proxy ${proxy.host} answers 407 Proxy Authentication Required`;

const nodeMachine = createNodeMachine();
const get = (machine: Machine, url: string) =>
  downloadUrl(machine, url, { bytesMax: 99, tooLarge: '' }).then(({ bytes }) => decodeText(bytes), messageOf);
const tools = (environment: NodeJS.ProcessEnv, url = 'https://1files.test') =>
  get({ ...nodeMachine, connect: (server) => createHttpClient(server, undefined, { environment }) }, url);
async function pip(variables: NodeJS.ProcessEnv): Promise<string | undefined> {
  const environment = { PIP_CONFIG_FILE: '/dev/null', ...variables };
  const index = await openPythonIndex(
    { cacheFolder: folder, downloads: true, environment },
    'https://files.test/simple',
  );
  return index.list('a').then(([file]) => file?.name, messageOf);
}
const npmSettings = { HOME: folder, npm_config_registry: 'https://files.test/npm' };
const node = (variables: NodeJS.ProcessEnv) =>
  downloadNode('18', folder, { ...npmSettings, ...variables }, () => undefined).catch(messageOf);
const wheel = 'a-1.0-py3-none-any.whl';
/** The listing and the package have both arrived. */
const nodeArrived = 'its package has a wrong checksum';

describe.each([
  ['kubectl and helm', tools, 'hello\n'],
  ['pip', pip, wheel],
  ['the download of Node.js', node, nodeArrived],
])('%s', (_name, call, success) => {
  it.each([`${login}@${proxy.host}`, `https://${login}@${proxy.tlsHost}`])('gets through a proxy (%#)', async (url) => {
    expect(await call({ ...trust, ...through(url) })).toBe(success);
  });

  it.each([
    [`kim:secret@${proxy.host}`, needsLogin],
    ['kim:secret@gone.test:3128', "the proxy gone.test:3128 can't be reached"],
    ['socks5://kim:secret@gone.test:1080', 'the proxy gone.test:1080 uses socks5://'],
    [`${login}@${proxy.host}`, new RegExp(`(?=.*certificate).*the proxy ${proxy.host}`)],
  ])('names the cause of a failure, and no login (%#)', async (url, cause) => {
    const message = await call(through(url));
    expect(message).toMatch(cause);
    expect(message).not.toMatch(/kim|secret|12#/);
  });
});

it('asks for http:// addresses without CONNECT', async () => {
  expect(await tools(school, 'http://files.test')).toBe('hello\n');
  expect(await tools(through(proxy.host), 'http://files.test')).toBe(`proxyconnect tcp: ${needsLogin}`);
  expect(await pip({ ...school, PIP_INDEX_URL: 'http://files.test/simple', PIP_TRUSTED_HOST: 'files.test' })).toBe(
    wheel,
  );
});

it("takes pip's and npm's own settings, and tries again after a 503", async () => {
  busyAnswers = 1;
  expect(await pip({ PIP_PROXY: school.https_proxy, PIP_CERT: caFile })).toBe(wheel);
  const HOME = fs.mkdtempSync(path.join(folder, 'home-'));
  fs.writeFileSync(path.join(HOME, '.npmrc'), `https-proxy="${school.https_proxy}"\r\ncafile = ${caFile}\r\n`);
  expect(await node({ HOME })).toBe(nodeArrived);
});

it("gives npm the proxy and the system's authorities", async () => {
  const environment = { ...school, ...npmSettings, PATH: process.env['PATH'] };
  let output = '';
  await createPackages({ cacheFolder: folder, scratchFolder: folder, downloads: true, environment }).runNpm({
    args: ['view', 'a@18.0.0', 'version'],
    files: new Map(),
    shownFolder: '/app',
    signal: new AbortController().signal,
    onOutput: (_descriptor, text) => void (output += text),
    onFile: () => undefined,
  });
  expect(output).toBe('18.0.0\n');
});

async function openTerminal(variables: NodeJS.ProcessEnv): Promise<TerminalProcess> {
  const terminal = new TerminalProcess(
    program.cliPath,
    {
      settings: { labFolder: path.join(folder, 'lab'), ownFolder: path.join(folder, 'own'), language: 'en' },
      place: { workspaceFolders: [], kubeconfig: path.join(folder, 'kubeconfig') },
      isTrusted: true,
    },
    {
      ...variables,
      PATH: '',
      HOME: folder,
      XDG_CACHE_HOME: sharedCacheFolder,
      NODE_OPTIONS: `-r ${JSON.stringify(mockNetwork)}`,
    },
  );
  onTestFinished(() => terminal.close());
  await terminal.next('prompt');
  return terminal;
}

it("logs in with the password of VS Code's http.proxy, which the terminal does not show", async () => {
  const setting = (name: string) => (name === 'proxy' ? `http://${login}@${proxy.host}` : undefined);
  const terminal = await openTerminal({ ...trust, ...proxyVariables(setting, {}) });
  expect(await terminal.run('env | grep -i ^http | cut -d: -f3- | uniq')).toBe(`xxxxx@${proxy.host}\n`);
  expect(await terminal.run('curl -s http://files.test; kubectl get --raw / -s http://files.test')).toBe(
    'hello\nhello\n',
  );
  expect(await terminal.run('curl -x "$https_proxy" files.test')).toBe('hello\n');
});

it.each([
  ["the lab's terminal", (line: string) => ['shell', '-c', line]],
  ["the system's shell", (line: string) => line.split(' ')],
])('the tools in %s log in with that password, and do not print it', async (_name, argsOf) => {
  const cwd = fs.mkdtempSync(path.join(folder, 'compose-'));
  const service = '{image: nginx, environment: [https_proxy, "OTHER=$HTTP_PROXY"]}';
  fs.writeFileSync(path.join(cwd, 'compose.yaml'), `services: {a: ${service}}`);
  fs.writeFileSync(path.join(cwd, 'kubeconfig'), '');
  const env = {
    ...proxyVariables((name) => (name === 'proxy' ? `http://${login}@${proxy.host}` : undefined), {}),
    HOME: folder,
    DRYDOCK_LAB: path.join(folder, 'lab'),
    DRYDOCK_KUBECONFIG: path.join(cwd, 'kubeconfig'),
  };
  const run = async (line: string) =>
    (await promisify(execFile)(process.execPath, ['-r', mockNetwork, program.cliPath, ...argsOf(line)], { cwd, env }))
      .stdout;
  expect((await run('docker compose config')).match(/[^:]*@127/g)).toEqual(['xxxxx@127', 'xxxxx@127']);
  expect(await run('kubectl get --raw / -s http://files.test')).toBe('hello\n');
});

it("lets curl trust the computer's CURL_CA_BUNDLE, and the end of a long bundle", async () => {
  const terminal = await openTerminal({ ...through(school.https_proxy), CURL_CA_BUNDLE: caFile });
  expect(await terminal.run('curl https://files.test')).toBe('hello\n');
  const bundle = `${rootCertificates.join('\n')}\n`.repeat(3) + proxy.cert;
  fs.writeFileSync(path.join(folder, 'own', 'trusted', 'tmp', 'long.pem'), bundle);
  expect(await terminal.run('curl --cacert /tmp/long.pem https://files.test')).toBe('hello\n');
});

it('leads curl through the proxy of -x, also to this computer', async () => {
  const terminal = await openTerminal({ ...trust, ...through('gone.test:1') });
  const curl = `curl -x '${school.https_proxy}'`;
  const direct = 'curl: (6) Could not resolve host: files.test\n[6]';
  for (const [command, output] of Object.entries({
    [`${curl} https://files.test files.test`]: 'hello\nhello\n',
    [`${curl} -w '%{http_code}\\n' ${proxy.host}`]: '403\n', // directly, it would lack the login
    [`${curl} --noproxy files.test files.test`]: direct,
    "curl -x '' files.test": direct,
    'curl --proxy gone.test files.test': "curl: (5) the proxy gone.test:1080 can't be reached (ENOTFOUND)\n[5]",
    'curl -x a:b files.test': "curl: (5) the proxy's address is invalid. Use http://HOST:PORT\n[5]",
    'curl -x service.test:1 files.test':
      'curl: (7) the proxy service.test:1 is inside the lab. Forward its port to localhost\n[7]',
    [`${curl} --connect-to ::gone.test: files.test`]:
      'curl: (4) -x with --resolve or --connect-to is not supported in this lab\n[4]',
  }))
    expect.soft(await terminal.run(command), command).toBe(output);
});

it('leads curl and wget through the proxy, except to the lab and this computer', async () => {
  const terminal = await openTerminal(school);
  expect(await terminal.run('echo "$http_proxy"')).toBe(`${school.http_proxy}\n`);
  const status = `curl -sw '%{http_code}\\n'`; // a request that comes directly has no login
  for (const [command, output] of Object.entries({
    'curl https://files.test files.test': 'hello\nhello\n',
    'wget -qO- https://files.test files.test': 'hello\nhello\n',
    [`${status} https://${proxy.tlsHost} ${proxy.host.replace('127.0.0.1', 'loopback.test')}`]: '407\n407\n',
    [`https_proxy=kim:secret@${proxy.host} curl https://files.test`]: `curl: (56) ${needsLogin}\n[56]`,
    [`http_proxy=kim:secret@${proxy.host} wget -q files.test`]: `wget: ${needsLogin}\n[1]`,
    'http_proxy=gone.test:1 curl files.test': "curl: (5) the proxy gone.test:1 can't be reached (ENOTFOUND)\n[5]",
    "curl --noproxy '*' files.test": 'curl: (6) Could not resolve host: files.test\n[6]',
    'wget -Y off files.test': "wget: bad address 'files.test'\n[1]",
  }))
    expect.soft(await terminal.run(command), command).toBe(output);
  expect(await terminal.run('curl -s service.test')).toMatch(/10\.96\.0\.9.*\[7\]$/s);
  expect(await terminal.run('curl -v files.test')).not.toContain(btoa(login));
});

describe("a name that resolves into the lab's ranges", () => {
  it("is refused by the terminal's tools", async () => {
    const disposables = new DisposableStore();
    onTestFinished(() => disposables.dispose());
    const variables = { ...process.env }; // the machine removes the proxy's
    onTestFinished(() => void Object.assign(process.env, variables));
    const machine = toolMachine(
      { environment: {}, errors: { t: inEnglish } } as Parameters<typeof toolMachine>[0],
      disposables,
    );
    const refusal = /^service\.test \(10\.96\.0\.9\) is an address inside the lab/;
    expect(await get(machine, 'https://service.test')).toMatch(refusal);
    expect(await machine.refusalOf?.('http://service.test:2379')).toMatch(refusal);
    expect(await get(machine, `http://${proxy.host.replace('127.0.0.1', 'loopback.test')}`)).toBe('');
  });

  it("leads a webhook into the lab's network", async () => {
    const dial = (ip: string, port: number) => Promise.reject(new Error(`the lab got ${ip}:${port}`));
    const outbound = createOutbound({ clock: realClock, dialer: { dial } });
    onTestFinished(() => outbound.dispose());
    const call = (url: string) =>
      outbound.send({
        url,
        method: 'GET',
        headers: {},
        timeoutMs: 30_000,
        answerBytesMax: 99,
        skipsVerification: true,
      });
    expect(await call('https://service.test')).toMatchObject({ message: 'the lab got 10.96.0.9:443' });
    expect(await call(`https://${proxy.tlsHost.replace('127.0.0.1', 'loopback.test')}`)).toMatchObject({ code: 407 });
  });
});
