// @module-tag long
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import net, { type AddressInfo } from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAuthority, issueServerCertificate } from '../../src/control-plane/apiserver/http/crypto/certificates.ts';
import { transportOver } from '../../src/editor/extension/cluster/connection/https-transport.ts';
import { createLoginClient } from '../../src/editor/extension/cluster/other-cluster/login-client.ts';
import { createLogin } from '../../src/editor/extension/cluster/other-cluster/login.ts';
import { createRealWorld, realClock } from '../../src/platform/real/index.ts';
import { runHelm } from '../../src/tools/helm/index.ts';
import { runKubectl } from '../../src/tools/kubectl/index.ts';
import { createNodeMachine } from '../../src/tools/shared/index.ts';
import { findProxy } from '../../src/platform/real/outbound/index.ts';
import { base64, createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { createFakeMachine } from './kubectl/fake-machine.ts';
import { needsLinux } from '../support/needs.ts';
import '../support/run-here.ts';

const world = createRealWorld('/nonexistent');
const authority = await createAuthority('test', world);
const serving = await issueServerCertificate(authority, 'api', ['api.example'], [], world);
const trusted = { 'certificate-authority-data': base64(authority.certificatePem) };
const nodeMachine = createNodeMachine();

let home: ReturnType<typeof createHome>;
/** The waits that the client has asked its clock for, in milliseconds. */
let waits: number[];
const clock = Object.assign(Object.create(realClock), { sleep: async (ms: number) => void waits.push(ms) });
beforeEach(() => {
  [home, waits] = [createHome(), []];
});
afterEach(() => {
  vi.unstubAllEnvs();
});

async function listen(server: http.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

type Refusal = readonly [status: number, retryAfter?: string | undefined];

/** A server that gives these refusals first, and then answers everything. */
async function serve(...refusals: Refusal[]) {
  const requests: string[] = [];
  const server = https.createServer({ key: serving.keyPem, cert: serving.certificatePem }, async (request, answer) => {
    requests.push(`${request.method} ${(await request.toArray()).join('')}`.trim());
    const [status = 200, retryAfter] = refusals.shift() ?? [];
    answer.writeHead(status, retryAfter === undefined ? {} : { 'retry-after': retryAfter });
    answer.end(status === 200 ? '{"items":[],"gitVersion":"v1.36.0"}' : 'Too many requests');
  });
  const port = await listen(server);
  return { requests, port, cluster: { server: `https://127.0.0.1:${port}`, 'tls-server-name': 'api.example' } };
}

/** Resolves with 'ok', or with the error's text. */
async function runTool(run: typeof runKubectl, ...args: readonly string[]): Promise<string> {
  const { input, output, errors, printed } = createFakeMachine();
  const machine = { ...nodeMachine, input, output, errors, clock };
  return (await run(machine, [...args, '--kubeconfig', path.join(home.folder, '.kube/config')])) === 0
    ? 'ok'
    : printed.errors;
}

function editor(options = {}, ownClock = clock) {
  const login = { ...createLogin('prod', { ...home.options, ...options }), environment: process.env };
  const transport = transportOver(createLoginClient(login, ownClock));
  onTestFinished(() => transport.dispose());
  return {
    transport,
    answer: transport.get('/api').then(
      () => 'ok',
      (error: Error) => error.message,
    ),
  };
}

const clients = {
  kubectl: () => runTool(runKubectl, 'get', '--raw=/api', '--context=prod'),
  helm: () => runTool(runHelm, 'list', '--kube-context=prod'),
  'the editor': () => editor().answer,
};
const use = (cluster: object, user: object = {}) => home.setContexts({ prod: { cluster, user } });
const plugin = (script: string, more = {}) => ({
  exec: {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: process.execPath,
    args: ['-e', `${script}; console.log('{"status":{"token":"t"}}')`],
    interactiveMode: 'Never',
    ...more,
  },
});

describe.each(Object.entries(clients))('%s on another cluster', (_, ask) => {
  it('waits for Retry-After after a 429 or a 5xx', async () => {
    use({ ...(await serve([429, '2'], [503, '3'])).cluster, ...trusted });
    expect([await ask(), waits]).toEqual(['ok', [2000, 3000]]);
  });

  it('gives up after 10 retries', async () => {
    const { cluster, requests } = await serve(...Array<Refusal>(12).fill([429, '1']));
    use({ ...cluster, ...trusted });
    expect(await ask()).toMatch(/too many requests/i);
    expect(requests).toHaveLength(11);
  });

  it.each<[number, string | undefined]>([
    [429, undefined],
    [429, 'Wed, 21 Oct 2026 07:28:00 GMT'],
    [429, '99999999999'],
    [403, '1'],
  ])('does not repeat a %s with Retry-After %s', async (status, retryAfter) => {
    const { cluster, requests } = await serve([status, retryAfter]);
    use({ ...cluster, ...trusted });
    expect([(await ask()) === 'ok', requests.length]).toEqual([false, 1]);
  });

  it('gives a plugin all fields of the cluster', async () => {
    const { cluster } = await serve();
    const file = path.join(home.folder, 'info');
    const script = `fs.writeFileSync(${JSON.stringify(file)}, process.env.KUBERNETES_EXEC_INFO)`;
    const more = { 'proxy-url': (await serveProxy(cluster.server)).url, 'disable-compression': true };
    const extensions = [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'a' } }];
    const fromFile = { 'certificate-authority': home.write('ca.crt', authority.certificatePem) };
    use({ ...cluster, ...more, ...fromFile, extensions }, plugin(script, { provideClusterInfo: true }));
    expect(await ask()).toBe('ok');
    expect(JSON.parse(home.read('info'))).toEqual({
      kind: 'ExecCredential',
      apiVersion: 'client.authentication.k8s.io/v1',
      spec: { cluster: { ...cluster, ...more, ...trusted, config: { audience: 'a' } }, interactive: false },
    });
  });

  it('takes an empty https_proxy for none', async () => {
    const { cluster } = await serve();
    // A name that is not exempt as loopback, and still leads only to the test's server.
    use({ ...cluster, ...trusted, server: cluster.server.replace('127.0.0.1', '[::ffff:127.0.0.1]') });
    const proxy = await serveProxy(cluster.server);
    const through = async (environment: Readonly<Record<string, string>>) => {
      for (const name of ['HTTPS_PROXY', 'https_proxy', 'NO_PROXY', 'no_proxy'])
        vi.stubEnv(name, environment[name] ?? '');
      proxy.tunnels.length = 0;
      return [await ask(), proxy.tunnels.length > 0];
    };
    expect(await through({})).toEqual(['ok', false]);
    expect(await through({ https_proxy: proxy.url })).toEqual(['ok', true]);
    expect(await through({ https_proxy: proxy.url, NO_PROXY: '::ffff:0:0/96' })).toEqual(['ok', false]);
  });

  it("trusts the system's authorities, unless the kubeconfig names one", needsLinux, async () => {
    const { cluster } = await serve();
    use(cluster);
    expect(await ask()).toContain('certificate signed by unknown authority');
    const file = home.write('certs/company.pem', authority.certificatePem);
    vi.stubEnv('SSL_CERT_FILE', file);
    expect(await ask()).toBe('ok');
    vi.stubEnv('SSL_CERT_FILE', '/nonexistent');
    vi.stubEnv('SSL_CERT_DIR', `/nonexistent:${path.dirname(file)}`);
    expect(await ask()).toBe('ok');
    use({ ...cluster, 'certificate-authority-data': base64((await createAuthority('other', world)).certificatePem) });
    expect(await ask()).toContain('certificate signed by unknown authority');
  });
});

/** A proxy that leads every tunnel to one server of the test. */
async function serveProxy(server: string) {
  const tunnels: string[] = [];
  const proxy = http.createServer().on('connect', ({ url = '' }, client) => {
    tunnels.push(url);
    const target = net.connect(Number(new URL(server).port), '127.0.0.1', () => {
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      target.pipe(client).pipe(target);
    });
    for (const socket of [client, target]) socket.on('error', () => undefined);
  });
  return { tunnels, url: `http://127.0.0.1:${await listen(proxy)}` };
}

it('keeps to --request-timeout while a proxy is silent', async () => {
  const silent = http
    .createServer()
    .on('connect', (_, client) => void setTimeout(() => client.destroy(), 3000).unref());
  const host = `127.0.0.1:${await listen(silent)}`;
  use({ ...(await serve()).cluster, ...trusted, 'proxy-url': `http://${host}` });
  expect(await runTool(runKubectl, 'get', '--raw=/api', '--context=prod', '--request-timeout=100ms')).toBe(
    `Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers) (through the proxy ${host})\n`,
  );
});

describe('Retry-After', () => {
  it('repeats a write with its body', async () => {
    const { cluster, requests } = await serve([429, '1']);
    use({ ...cluster, ...trusted });
    expect(await runTool(runKubectl, 'create', '--raw=/a', '-f', home.write('body', '{}'), '--context=prod')).toBe(
      'ok',
    );
    expect(requests).toEqual(['POST {}', 'POST {}']);
  });

  it('does not wait past --request-timeout', async () => {
    use({ ...(await serve([429, '3'], [429, '3'])).cluster, ...trusted });
    expect([await runTool(runKubectl, 'get', '--raw=/api', '--context=prod', '--request-timeout=5s'), waits]).toEqual([
      'Error from server (TooManyRequests): the server has received too many requests and has asked us to try again later\n',
      [3000],
    ]);
  });

  it('sends nothing more after the editor has left the cluster', async () => {
    const { cluster, requests } = await serve([429, '30']);
    use({ ...cluster, ...trusted });
    const sleep = (ms: number, signal: AbortSignal) => {
      queueMicrotask(() => transport.dispose());
      return realClock.sleep(ms, signal);
    };
    const { transport, answer } = editor({}, { sleep });
    expect([await answer, requests.length]).toEqual(['the connection to the cluster is closed', 1]);
  });
});

describe('a plugin that waits for the user', () => {
  /** It goes on only after the test has seen its text. */
  const waiting = () =>
    plugin(
      `console.error('Touch your key.'); while (!fs.existsSync(${JSON.stringify(path.join(home.folder, 'go'))})) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20)`,
    );

  it('is heard at once in a terminal', async () => {
    use({ ...(await serve()).cluster, ...trusted }, waiting());
    const script = `globalThis.require = process.getBuiltinModule('module').createRequire(process.cwd() + '/'); import('./src/tools/kubectl/main.ts')`;
    const args = ['-e', script, 'main', 'get', '--raw=/api', '--context=prod'];
    const env = { KUBECONFIG: path.join(home.folder, '.kube/config') };
    const kubectl = spawn(process.execPath, ['--no-warnings', ...args], { env, stdio: ['ignore', 'ignore', 'pipe'] });
    onTestFinished(() => void kubectl.kill());
    const [text] = await once(kubectl.stderr, 'data');
    home.write('go', '');
    expect([String(text), (await once(kubectl, 'close'))[0]]).toEqual(['Touch your key.\n', 0]);
  }, 60_000);

  it('is heard at once in the editor', async () => {
    use({ ...(await serve()).cluster, ...trusted }, waiting());
    const onPluginPrompt = (text: string) => home.write('go', text);
    expect([await editor({ onPluginPrompt }).answer, home.read('go')]).toEqual(['ok', 'Touch your key.']);
  });
});

it.each([
  ['10.0.0.0/8', 'https://10.1.2.3:6443', true],
  ['10.0.0.0/8', 'https://11.1.2.3', false],
  ['10.0.0.0/99, /, :443, nonsense/8,,', 'https://10.1.2.3', false],
  ['fd00::/8', 'https://[fd12::1]', true],
  ['fd00:0::1', 'https://[fd00::1]:6443', true],
  ['[fd00::1]:6443', 'https://[fd00::1]:6443', true],
  ['[fd00::1]:6443', 'https://[fd00::1]', false],
  ['10.1.2.3:6443', 'https://10.1.2.3:6443', true],
  ['10.1.2.3:6443', 'https://10.1.2.3', false],
  ['2.3', 'https://10.1.2.3', false],
  ['Corp.example:443', 'https://k8s.corp.example', true],
  ['corp.example:443', 'https://corp.example:6443', false],
  ['corp.example', 'https://notcorp.example', false],
  ['.corp.example', 'https://corp.example', false],
  ['*.corp.example', 'https://k8s.corp.example', true],
  ['a, *', 'https://10.1.2.3', true],
  ['', 'https://127.example', false],
])('NO_PROXY=%s exempts %s: %s', (NO_PROXY, server, isExempt) => {
  expect(findProxy(undefined, new URL(server), { HTTPS_PROXY: 'proxy:3128', NO_PROXY }) === undefined).toBe(isExempt);
});
