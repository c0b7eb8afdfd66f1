import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/root.ts';
import { needsPosix, needsPrograms } from '../support/needs.ts';
import { homeVariables, tempVariables } from '../support/portable.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { sampleOf } from './sample.ts';

const cli = path.join(process.env['DRYDOCK_TEST_DIST'] ?? path.join(root, 'dist'), 'cli.js');
const patiently = { timeout: 120_000, interval: 100 };

const deployment = (name: string, container: object): string =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, ...container }] } },
    },
  });

/** A computer of its own, with a project. */
function createComputer(files: Readonly<Record<string, string>>) {
  const folder = temporaryFolder();
  const [home, temp, project] = [path.join(folder, 'home'), path.join(folder, 'tmp'), path.join(folder, 'project')];
  for (const each of [home, temp, path.join(project, 'k8s')]) mkdirSync(each, { recursive: true });
  const write = (name: string, text: string): void => writeFileSync(path.join(project, name), text);
  for (const [name, text] of Object.entries(files)) write(name, text);
  const cache = { XDG_CACHE_HOME: path.join(home, 'cache'), LOCALAPPDATA: path.join(home, 'cache') };
  const env = { ...cache, ...homeVariables(home), ...tempVariables(temp), DRYDOCK_DOWNLOADS: 'off', LANG: 'C' };

  /** The client leads a process group, as in a terminal. */
  function startTrial(...args: readonly string[]) {
    const child = spawn(process.execPath, ['--', cli, 'trial', 'k8s', ...args], { cwd: project, env, detached: true });
    onTestFinished(() => void child.kill());
    let text = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (text += data));
    const ended = once(child, 'close').then(([code, signal]) => ({ end: signal ?? code, text }));
    return { pid: child.pid ?? 0, ended };
  }
  const listHome = (): string[] => readdirSync(home, { recursive: true, encoding: 'utf8' });
  return { home, write, startTrial, listHome, listTemp: () => readdirSync(temp) };
}

/** Without zombies, which a container's first process may never collect. */
function listProcesses() {
  const lines = execFileSync('ps', ['-A', '-ww', '-o', 'pid=,ppid=,stat=,args='], { encoding: 'utf8' }).split('\n');
  return lines.flatMap((line) => {
    const [pid, parent, state = 'Z', ...args] = line.trim().split(/\s+/);
    return state.startsWith('Z') ? [] : { pid: Number(pid), parent: Number(parent), command: args.join(' ') };
  });
}

function descendantsOf(pid: number) {
  const all = listProcesses();
  const found = all.filter(({ parent }) => parent === pid);
  for (const each of found) found.push(...all.filter(({ parent }) => parent === each.pid));
  return found;
}

// Windows has no such signals, and ends a process's children with it.
describe('a trial leaves no process and no file', { ...needsPrograms('ps'), ...needsPosix }, () => {
  const neverReady = { readinessProbe: { tcpSocket: { port: 9 }, initialDelaySeconds: 600 } };
  const files = {
    'k8s/node.json': deployment('node', {
      image: 'node:24',
      command: ['node', '-e', 'process.on("SIGTERM", () => {}); setTimeout(() => { for (;;); }, 100)'],
      ...neverReady,
    }),
    'k8s/python.json': deployment('python', { image: 'python:3', command: ['python', '-m', 'http.server'] }),
    'k8s/db.json': deployment('db', { image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'a' }] }),
  };

  const ends = [
    ['Ctrl-C', 'group', 'SIGINT', 130, ''],
    ['a closed terminal', 'group', 'SIGHUP', 'SIGHUP', ''],
    ['kill -9', 'client', 'SIGKILL', 'SIGKILL', ''],
    ['kill -9 of its group', 'group', 'SIGKILL', 'SIGKILL', ''],
    ['kill -9 of its lab', 'lab', 'SIGKILL', 2, "The trial's lab has ended with SIGKILL."],
    ['kill of its lab', 'lab', 'SIGTERM', 2, "The trial's lab has ended with code 1."],
  ] as const;

  it.each(sampleOf('ends of a trial', ends, 2))('after %s', async (_, victim, signal, end, text) => {
    const computer = createComputer(files);
    const { pid, ended } = computer.startTrial();
    const commands = (): string => JSON.stringify(descendantsOf(pid));
    for (const program of ['pod-preload.js', 'python.js', 'postgres-engine.js'])
      await expect.poll(commands, patiently).toContain(program);
    const started = descendantsOf(pid).map((each) => each.pid);
    expect(computer.listTemp()).toHaveLength(1);

    process.kill({ group: -pid, client: pid, lab: started[0] ?? pid }[victim], signal);
    expect(await ended).toEqual({ end, text: expect.stringContaining(text) });
    await expect.poll(() => listProcesses().filter((each) => started.includes(each.pid)), patiently).toEqual([]);
    expect(computer.listTemp()).toEqual([]);
    expect(computer.listHome().filter((file) => !/^(cache|Library)/.test(file))).toEqual([]);
  });
});

it('reuses the commands of builds, also with two trials at once and after damage', async () => {
  const dockerfile = `FROM busybox
COPY packages .
RUN echo installed-$(cat packages) | tee installed
COPY source .
RUN echo compiled-$(cat installed source | tr -d '\\n')
CMD ["true"]`;
  const job = { restartPolicy: 'Never', containers: [{ name: 'app', image: 'app:1' }] };
  const computer = createComputer({
    Dockerfile: `${dockerfile}\nRUN false`, // so the trial ends after these steps, and shows their output
    packages: 'a',
    source: '1',
    'k8s/app.json': JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' }, spec: job }),
  });
  const build = async () =>
    (await computer.startTrial().ended).text.match(/(?<=^\s*)(installed|compiled)-[\w-]+/gm) ?? [];

  const pair = await Promise.all([build(), build()]);
  expect(new Set(pair.flat())).toEqual(new Set(['installed-a', 'compiled-installed-a1']));
  await build(); // their layers have other dates, so the cache may hold the first of one and the second of the other
  expect(await build()).toEqual([]);
  computer.write('source', '2');
  expect(await build()).toEqual(['compiled-installed-a2']);
  computer.write('packages', 'b');
  expect(await build()).toEqual(['installed-b', 'compiled-installed-b2']);

  const entries = computer.listHome().filter((file) => path.basename(path.dirname(file)) === 'trial-builds');
  for (const file of entries) truncateSync(path.join(computer.home, file), 100);
  expect(await build()).toEqual(['installed-b', 'compiled-installed-b2']);
  expect(computer.listTemp()).toEqual([]);
});

it.each([
  ['a public image that the lab lacks', 'rabbitmq:4', [], 0],
  ['an unknown image', 'example.org/team/wroker:1', [], 2],
  ['an unknown image that is confirmed', 'example.org/team/wroker:1', ['--pull', 'example.org/team/wroker:1'], 0],
])('tries an app beside %s', async (_, image, args, end) => {
  const computer = createComputer({
    'k8s/web.json': deployment('web', { image: 'nginx' }),
    'k8s/other.json': deployment('other', { image, readinessProbe: { exec: { command: ['check'] } } }),
  });
  const outcome = await computer.startTrial('--scenario', 'rollout/web', ...args).ended;
  expect(outcome).toEqual({ end, text: expect.stringContaining(end === 0 ? 'Rollout of web' : `--pull ${image}`) });
});
