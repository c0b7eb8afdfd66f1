// @module-tag also-long
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { eventually, serveEtcd } from '../../control-plane/etcd/wire/served-etcd.ts';
import { needsLinux, needsPosix } from '../../support/needs.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { anyKubectl, kubectlEnvironment, kubectlOutput } from '../../tools/kubectl/kubectl.ts';
import { homeVariables, shownMode, tempVariables } from '../../support/portable.ts';
import { type Program, buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { countOf } from '../../support/gate-sample.ts';

const namespace = 'default';

describe('drydock up', () => {
  let program: Program;
  let folder: string;

  beforeAll(async () => {
    program = await buildProgram();
    folder = temporaryFolder();
  }, 60_000);

  const newHome = async () => mkdtemp(path.join(folder, 'home-'));
  /** Runs the program to its end. */
  const run = (args: readonly string[], home = folder) =>
    new Promise<{ code: number | null; stdout: string; stderr: string }>((resolve) => {
      const child = spawn(process.execPath, [program.cliPath, ...args], {
        cwd: home,
        env: {
          PATH: process.env['PATH'] ?? '',
          ...homeVariables(home),
          KUBECONFIG: path.join(folder, 'of-another-cluster'),
        },
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      let [stdout, stderr] = ['', ''];
      child.stdout.on('data', (chunk: Buffer) => {
        stdout += chunk.toString();
      });
      child.stderr.on('data', (chunk: Buffer) => {
        stderr += chunk.toString();
      });
      child.once('close', (code) => resolve({ code, stdout, stderr }));
    });
  const coreOf = (kubeconfig: string) => {
    const config = new KubeConfig();
    config.loadFromFile(kubeconfig);
    return config.makeApiClient(CoreV1Api);
  };
  const configMap = (name: string) => ({ namespace, body: { metadata: { name } } });

  it('is bundled as ASCII, since one other character doubles the memory of its source', () => {
    const source = readFileSync(path.join(path.dirname(program.cliPath), 'drydock.js'), 'utf8');
    expect(source.match(/\P{ASCII}.{0,40}/gu)).toBeNull();
  });

  it('with --untrusted, starts no Node.js program, and says why', async () => {
    const cluster = await spawnLab(program, await newHome(), ['--memory', '--nodes=1', '--untrusted']);
    try {
      const core = coreOf(cluster.kubeconfig);
      const spec = { restartPolicy: 'Never', containers: [{ name: 'kubia', image: 'luksa/kubia' }] };
      await eventually(() => core.createNamespacedPod({ namespace, body: { metadata: { name: 'kubia' }, spec } }));
      const state = async () =>
        (await core.readNamespacedPod({ namespace, name: 'kubia' })).status?.containerStatuses?.[0]?.state?.terminated;
      await expect
        .poll(state, { timeout: 20_000 })
        .toMatchObject({ reason: 'StartError', message: expect.stringContaining('started with --untrusted') });
    } finally {
      await cluster.stop();
    }
  }, 60_000);

  it('ends with exit code 1 and says why if another process takes over its etcd', async () => {
    const served = await serveEtcd();
    const { ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY } = served.variables();
    const flags = { servers: ETCDCTL_ENDPOINTS, cafile: ETCDCTL_CACERT, certfile: ETCDCTL_CERT, keyfile: ETCDCTL_KEY };
    const args = Object.entries(flags).map(([name, value]) => `--etcd-${name}=${value}`);
    const ended = run(['up', '--port=0', '--nodes=1', ...args], await newHome());
    const [etcd, key] = [served.connect(), Buffer.from('/drydock/lab')];
    await eventually(async () => expect((await etcd.range({ key })).kvs).toHaveLength(1));
    await etcd.put({ key, value: Buffer.from('{"folder":"/other"}') });
    const { code, stderr } = await ended;
    expect([code, stderr.trimEnd().split('\n').at(-1)]).toEqual([
      1,
      expect.stringMatching(/^Another Drydock \(\/other\) now runs/),
    ]);
  });

  it('says in one JSON line where it is ready, and ends well on SIGTERM', async () => {
    const cluster = await spawnLab(program, await newHome());
    expect(cluster.readyLine).toEqual({
      ready: true,
      server: expect.stringMatching(/^https:\/\/127\.0\.0\.1:\d+$/) as string,
      kubeconfig: cluster.kubeconfig,
      pid: cluster.process.pid,
    });
    expect((await coreOf(cluster.kubeconfig).listNode()).items).toHaveLength(3);
    expect(await cluster.stop()).toBe(0);
  });

  it("keeps the kubeconfig to its owner, a copy of another that it replaces, and the user's own as it was", async () => {
    const home = await newHome();
    await mkdir(path.join(home, '.kube'));
    await writeFile(path.join(home, '.kube', 'config'), 'mine');
    const kubeconfig = path.join(home, 'kubeconfig');
    await writeFile(kubeconfig, 'old', { mode: 0o644 });
    const cluster = await spawnLab(program, home);
    expect(statSync(kubeconfig).mode & 0o777).toBe(shownMode(0o600));
    expect(await cluster.stop()).toBe(0);
    expect(await (await spawnLab(program, home)).stop()).toBe(0);
    const copies = readdirSync(home).filter((name) => name.startsWith('kubeconfig.before-drydock-'));
    expect(copies.map((name) => readFileSync(path.join(home, name), 'utf8'))).toEqual(['old']);
    expect(readdirSync(path.join(home, '.kube'))).toEqual(['config']);
    expect(readFileSync(path.join(home, '.kube', 'config'), 'utf8')).toBe('mine');
  });

  it('has a kubectl, which reaches the cluster of this folder and no other', async () => {
    const home = await newHome();
    const kubeconfig = path.join(home, '.drydock', 'lab', 'kubeconfig');
    await mkdir(path.dirname(kubeconfig), { recursive: true });
    const cluster = await spawnLab(program, home, ['--memory', '--kubeconfig', kubeconfig]);
    const nodes = { code: 0, stdout: 'node/node-1\nnode/node-2\nnode/node-3\n', stderr: '' };
    expect(await run(['kubectl', 'get', 'nodes', '-o', 'name'], home)).toEqual(nodes);
    expect(await run(['kubectl', 'get', 'nodes', '-o', 'name'], home)).toEqual(nodes); // from the cache
    expect(await run(['kubectl', 'get', 'nodes'], await newHome())).toMatchObject({ code: 1, stdout: '' });
    expect(await cluster.stop()).toBe(0);
  });

  it('prints the command that points the tools at its lab', needsPosix, async () => {
    const env = { PATH: process.env['PATH'] ?? '', HOME: await newHome() };
    const args = [program.cliPath, 'up', '--nodes=1', '--data-dir', "Ann's lab", '--kubeconfig', 'config'];
    const lab = spawn(process.execPath, args, { cwd: env.HOME, env, stdio: ['ignore', 'ignore', 'pipe'] });
    let said = '';
    lab.stderr.on('data', (chunk: Buffer) => (said += chunk.toString()));
    try {
      await eventually(() => expect(said).toContain('DRYDOCK_KUBECONFIG'));
      const script = `${/^ +export .*/m.exec(said)?.[0]}; "$0" "$1" kubectl get no -o name; "$0" "$1" etcdctl put a b`;
      const printed = execFileSync('sh', ['-c', script, process.execPath, program.cliPath], { env, encoding: 'utf8' });
      expect(printed).toBe('node/node-1\nOK\n');
    } finally {
      lab.kill();
      await new Promise((resolve) => lab.once('close', resolve));
    }
  });

  it('opens no debugger, whoever asks for it', needsPosix, async () => {
    const cluster = await spawnLab(program, await newHome(), ['--memory']);
    cluster.process.kill('SIGUSR1');
    await coreOf(cluster.kubeconfig).listNode();
    expect(await cluster.stop()).toBe(0);
    expect(cluster.log()).not.toMatch(/Debugger listening|Starting inspector/);
  });

  // Only Linux tells of a process's sockets without more tools.
  it('listens on 127.0.0.1 and nowhere else', needsLinux, async () => {
    const cluster = await spawnLab(program, await newHome());
    const core = coreOf(cluster.kubeconfig);
    await core.createNamespacedService({
      namespace,
      body: {
        metadata: { name: 'outside' },
        spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] },
      },
    });
    await core.createNamespacedPod({
      namespace,
      body: {
        metadata: { name: 'web', labels: { app: 'web' } },
        spec: { containers: [{ name: 'c', image: 'luksa/kubia', ports: [{ containerPort: 8080 }] }] },
      },
    });
    await expect
      .poll(async () => (await core.readNamespacedPod({ name: 'web', namespace })).status?.phase)
      .toBe('Running');
    expect(listenersOf(cluster.process.pid as number).filter((address) => address !== '127.0.0.1')).toEqual([]);
    expect(listenersOf(cluster.process.pid as number)).not.toEqual([]);
    expect(await cluster.stop()).toBe(0);
  });

  it.each([
    [['up', '--nodes', 'many'], '--nodes takes a number from 1 to 5000, not "many"'],
    [['up', '--nodes', '0'], '--nodes takes a number from 1 to 5000, not "0"'],
    [['up', '--port', '70000'], '--port takes a number from 0 to 65535, not "70000"'],
    [['up', '--colour'], "Unknown option '--colour'"],
    [['up', 'now'], expect.stringMatching(/^Unexpected argument 'now'/) as string],
    [['up', '--memory', '--data-dir', 'x'], '--memory and --data-dir exclude each other'],
    [['up', '--strict-init', '--no-strict-init'], '--strict-init and --no-strict-init exclude each other'],
    [['up', '--unknown-images', 'guess'], '--unknown-images takes error or placeholder, not "guess"'],
    [['down'], 'unknown command "down"; try: drydock up'],
  ])('refuses %j in one line, with exit code 2', async (args, message) => {
    const { code, stdout, stderr } = await run(args);
    expect([code, stdout, stderr.trimEnd()]).toEqual([2, '', message]);
  });

  it.each([[['--help']], [['up', '--help']]])('explains itself to %j', async (args) => {
    const { code, stderr } = await run(args);
    expect([code, stderr]).toEqual([0, expect.stringContaining('--data-dir DIR') as string]);
  });

  it('names the port that is taken, in one line, with exit code 1', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => {
      server.once('listening', resolve);
    });
    const { port } = server.address() as { port: number };
    const { code, stdout, stderr } = await run(['up', '--memory', '--port', String(port)]);
    server.close();
    expect([code, stdout]).toEqual([1, '']);
    expect(lastLine(stderr)).toMatch(new RegExp(`\\b${port}\\b`));
    expect(lastLine(stderr)).not.toContain('    at ');
  });

  it('refuses a data folder that is in use, in one line that names it', async () => {
    const home = await newHome();
    const dataFolder = path.join(home, 'data');
    const cluster = await spawnLab(program, home, ['--data-dir', dataFolder]);
    const { code, stdout, stderr } = await run(['up', '--data-dir', dataFolder], home);
    expect([code, stdout, stderr.trimEnd().split('\n').length]).toEqual([1, '', 1]);
    expect(stderr).toContain(dataFolder);
    expect((await coreOf(cluster.kubeconfig).listNode()).items).toHaveLength(3);
    expect(await cluster.stop()).toBe(0);
  });

  it.each([
    ['while it starts', 0],
    ['and nobody reads its log any more', 1500],
  ])('ends in peace when the window that started it is gone, %s', async (_, delayMs) => {
    const home = await newHome();
    const child = spawn(process.execPath, [program.cliPath, 'up', '--data-dir', path.join(home, 'lab')], {
      env: { PATH: process.env['PATH'] ?? '', ...homeVariables(home), ...tempVariables(home) },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    const exited = new Promise((resolve) => child.once('exit', (code, signal) => resolve(code ?? signal)));
    await sleep(delayMs);
    child.stdout?.destroy();
    child.stderr?.destroy();
    child.disconnect();
    expect(await exited).toBe(0);
    expect(readdirSync(home).sort()).toEqual(
      ['.cache', 'AppData', 'Library', 'lab'].filter((name) => existsSync(path.join(home, name))),
    );
    expect(readdirSync(path.join(home, 'lab'))).not.toContain('lock');
  });

  it('starts although a folder of an earlier run cannot be removed, and keeps those of other PID namespaces', async () => {
    const home = await newHome();
    const stuck = path.join(home, 'drydock-run-1999999999-stuck');
    await mkdir(stuck);
    const ofOtherContainer = path.join(home, 'drydock-run-1999999999-ns1-other');
    await mkdir(ofOtherContainer);
    // as Windows does where a program is still in the folder
    const refusing = path.join(home, 'refusing.js');
    await writeFile(
      refusing,
      `const fs = require('node:fs');
const remove = fs.rmdirSync;
fs.rmdirSync = (file, options) => {
  if (file.endsWith('-stuck')) throw Object.assign(new Error('EBUSY: resource busy or locked'), { code: 'EBUSY' });
  remove(file, options);
};
require(${JSON.stringify(program.cliPath)});`,
    );
    const cluster = await spawnLab({ ...program, cliPath: refusing }, home);
    expect([stuck, ofOtherContainer].map(existsSync)).toEqual([true, true]);
    expect(await cluster.stop()).toBe(0);
  });

  it('still has everything that it acknowledged before kill -9, at the same address', async () => {
    const home = await newHome();
    const args = ['--data-dir', path.join(home, 'data')];
    const first = await spawnLab(program, home, args);
    const binary = await anyKubectl(home);
    const env = kubectlEnvironment(binary, home, first.kubeconfig);
    const kubectl = (line: string) => kubectlOutput(binary, line.split(' '), { cwd: home, env });
    expect(await kubectl('create deployment web --image=nginx:1.25 --replicas=2')).toBe(
      'deployment.apps/web created\n',
    );
    expect(await kubectl('create configmap typed --from-literal=a=b')).toBe('configmap/typed created\n');
    expect(await kubectl('create namespace team')).toBe('namespace/team created\n');
    const core = coreOf(first.kubeconfig);
    const acknowledged: string[] = [];
    let isKilled = false;
    const writers = [0, 1, 2, 3].map(async (writer) => {
      for (let count = 0; !isKilled; count++) {
        const name = `w${writer}-${count}`;
        await core.createNamespacedConfigMap(configMap(name)).then(
          () => acknowledged.push(name),
          () => undefined,
        );
      }
    });
    await expect.poll(() => acknowledged.length, { interval: 5 }).toBeGreaterThan(100);
    first.process.kill('SIGKILL');
    const exit = first.exited;
    isKilled = true;
    expect(await exit).toBe(null);
    await Promise.all(writers);

    const second = await spawnLab(program, home, args);
    expect(second.server).toBe(first.server);
    const again = coreOf(second.kubeconfig);
    const names = new Set(
      (await again.listNamespacedConfigMap({ namespace })).items.map(({ metadata }) => metadata?.name),
    );
    expect(acknowledged.filter((name) => !names.has(name))).toEqual([]);
    expect(await kubectl('get configmap typed -o jsonpath={.data.a}')).toBe('b');
    expect(await kubectl('get namespace team -o name')).toBe('namespace/team\n');
    // The nodes come back, and with them the pods.
    expect(await kubectl('rollout status deployment/web --timeout=30s')).toMatch(
      /deployment "web" successfully rolled out\n$/,
    );
    expect(await second.stop()).toBe(0);

    const third = await spawnLab(program, home, args);
    expect((await coreOf(third.kubeconfig).listNamespacedConfigMap({ namespace })).items).toHaveLength(names.size);
    expect(await third.stop()).toBe(0);
  }, 60_000);
});

const starts = countOf(3, 50);

it(`starts and stops ${starts} times and leaves no port, timer or process behind`, async () => {
  const folder = temporaryFolder();
  const lines: string[] = [];
  const start = (index: number) =>
    startLabInProcess(folder, {
      world: createRealWorld(path.join(folder, String(index % 2))),
      nodes: 2,
      log: (line) => lines.push(line),
    });
  const open = () => process.getActiveResourcesInfo().filter((name) => /^(TCP|TLS|Pipe|Process|Timeout|FS)/.test(name));
  void process.stdin; // opens on first use, which an import of node:process may or may not have been
  const ownPipes = Array(4).fill('PipeWrap'); // to the test runner: input, output, errors and messages
  const servers: string[] = [];
  for (let index = 0; index < starts; index++) {
    const host = await start(index);
    servers.push(host.server);
    if (index % 7 === 0) await host.ready; // others are stopped while their nodes are coming up
    await host.stop();
  }
  for (let tries = 0; tries < 600 && open().length > ownPipes.length; tries++) await sleep(50);
  expect(open()).toEqual(ownPipes);
  const answers = await Promise.all(
    servers.map((server) =>
      fetch(`${server}/livez`).then(
        () => server,
        (error: { readonly cause?: { readonly code?: string } }) => error.cause?.code,
      ),
    ),
  );
  expect(new Set(answers)).toEqual(new Set(['ECONNREFUSED']));
  expect(lines.filter((line) => /^[EF]\d{4}|Error/.test(line))).toEqual([]);
}, 60_000);

function lastLine(text: string): string {
  return text.trimEnd().split('\n').at(-1) ?? '';
}

/** The addresses on which a process accepts TCP connections, from /proc. */
function listenersOf(pid: number): readonly string[] {
  const inodes = new Set(
    readdirSync(`/proc/${pid}/fd`).map((fd) => {
      try {
        return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${pid}/fd/${fd}`))?.[1];
      } catch {
        return undefined; // closed in the meantime
      }
    }),
  );
  return ['tcp', 'tcp6'].flatMap((table) =>
    readFileSync(`/proc/${pid}/net/${table}`, 'utf8')
      .trim()
      .split('\n')
      .slice(1)
      .map((line) => line.trim().split(/\s+/))
      .filter((cells) => cells[3] === '0A' && inodes.has(cells[9]))
      .map((cells) => addressOf((cells[1] as string).split(':')[0] as string)),
  );
}

/** Little-endian words in hexadecimal. */
function addressOf(hex: string): string {
  return hex.length > 8
    ? `[${hex}]`
    : (hex.match(/../g) as string[])
        .reverse()
        .map((byte) => Number.parseInt(byte, 16))
        .join('.');
}
