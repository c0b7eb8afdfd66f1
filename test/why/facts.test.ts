import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { createNodeMachine } from '../../src/tools/shared/index.ts';
import { runWhy } from '../../src/tools/why/index.ts';
import { reasonsIn } from '../support/ask-why.ts';
import { buildProgram } from '../support/program.ts';
import { runHere } from '../support/run-here.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { freePort } from '../tools/docker/play-docker.ts';
import { awaitAnswer } from '../tools/why/expect-answer.ts';

vi.setConfig({ testTimeout: 90_000, hookTimeout: 60_000 });
const home = temporaryFolder();
const lab = await spawnLab(await buildProgram(), home, ['--data-dir', path.join(home, 'lab'), '--nodes', '1']);
const env = { HOME: home, DRYDOCK_KUBECONFIG: lab.kubeconfig, DRYDOCK_LAB: path.join(home, 'lab'), LANG: 'C' };
const cwd = path.join(home, 'shop');
const real = createNodeMachine();
mkdirSync(cwd);
afterEach(() => run('kubectl delete dockercontainers --all'));
afterAll(() => lab.stop());

const wordsOf = (line: string): string[] =>
  Array.from(line.matchAll(/'(.*?)'|\S+/g), ([word, quoted]) => quoted ?? word);

async function run(...lines: readonly string[]): Promise<void> {
  for (const line of lines) await runHere(wordsOf(line), { cwd, env });
}

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);
}

/** Asks until the answer has `awaited`. Returns the indented lines. */
function why(line: string, awaited: string, more: object = {}, command = runWhy): Promise<string[]> {
  const ask = async (): Promise<string[]> => {
    let text = '';
    const output = { ...real.output, write: async (data: string | Uint8Array) => void (text += data) };
    await command(
      { ...real, environment: { ...env, ...more }, homeFolder: home, output, errors: output },
      wordsOf(line),
    );
    expect(text).toContain(awaited);
    return text.split('\n').flatMap((each) => (each.startsWith('  ') ? each.trim() : []));
  };
  return vi.waitFor(ask, { timeout: 40_000, interval: 300 });
}

const asking = (line: string) => (command: typeof runWhy) => why(line, '', {}, command);

const pod = (name: string, container: string, rest = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, containers: [{name: app, ${container}}], ${rest}}}`;

it('shows the parts of a command line, and moves options instead of asking for them again', async () => {
  write({
    Dockerfile: 'FROM busybox\nCOPY run.sh /\nENTRYPOINT ["sh", "/run.sh"]\nCMD ["serve"]\n',
    'run.sh': '[ "$SITE" ] || { echo SITE is required; exit 1; }',
  });
  await run('docker build -t localhost:5000/site .', 'docker run -d --name site localhost:5000/site -e SITE=garden');
  expect(await why('dockercontainer/site', 'SITE')).toEqual([
    'The container site reads the variable SITE, which is not set.',
    'Last line of the log: SITE is required',
    'The command line was: sh /run.sh -e SITE=garden',
    'From the image’s ENTRYPOINT: sh /run.sh',
    'From the words after the image, as arguments: -e SITE=garden',
    'That replaces the image’s CMD, which was not used: serve',
    'Move -e SITE=garden before the image’s name. Docker passes all that follows the image to the program.',
  ]);

  await run('docker run -d --name bare -e SITE localhost:5000/site');
  expect(await why('dockercontainer/bare', 'SITE')).toEqual(
    expect.arrayContaining(['Give it a value: SITE=…', 'SITE has no value in -e or in the shell, so it is not set.']),
  );
});

it('shows the command line of a running server that got another command as its arguments', async () => {
  write({
    Dockerfile: 'FROM node:lts-alpine\nCOPY app.js /\nEXPOSE 3000\nENTRYPOINT ["node", "/app.js"]\n',
    'app.js': 'require("http").createServer().listen(3000)',
  });
  await run('docker build -t server .', 'docker run -d --name migrate server node /migrate.js');
  expect(await why('dockercontainer/migrate', 'not published')).toEqual(
    expect.arrayContaining([
      'The command line was: node /app.js node /migrate.js',
      'From the words after the image, as arguments: node /migrate.js',
      'Your words are added to the ENTRYPOINT, and start no program of their own. To replace it, use --entrypoint.',
    ]),
  );
  await run('docker rm -f migrate');
});

it('shows the facts of a pod whose crash no rule knows, but not in a puzzle', async () => {
  const variables = 'env: [{name: DB_PASSWORD, value: abc$$def}, {name: A, value: one}, {name: B, value: $(A)}]';
  write({ 'pod.yaml': pod('odd', `image: redis, command: ["false"], args: [--password, hunter22], ${variables}`) });
  await run('kubectl apply -f pod.yaml');
  expect((await why('pod/odd', 'command line')).slice(2, -1)).toEqual([
    'The command line was: false --password ***',
    'From command: false',
    'From args: --password ***',
    'That replaces the image’s CMD, which was not used: redis-server',
    'DB_PASSWORD has 8 characters in env[0], and the program gets 7.',
    'Kubernetes turns each $$ into one $.',
    expect.stringMatching(/^containers\[0\]\.args comes from .*pod\.yaml:1$/),
  ]);
  expect(await why('pod/odd', 'names no cause', { DRYDOCK_HIDDEN_NAMESPACES: 'default' })).toEqual([]);
});

it('names the files of the base image that a mount hides from a silent server', async () => {
  const mount = 'volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]';
  const probe = 'readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}';
  write({ 'pod.yaml': pod('mute', `image: nginx, ${probe}, ${mount}`, 'volumes: [{name: v, emptyDir: {}}]') });
  await run('kubectl apply -f pod.yaml');
  await why('pod/mute', 'The mount at /etc/nginx/conf.d hides these files of the image: default.conf');
});

it('follows values through Compose’s files, and says nothing of a healthy service', async () => {
  write({
    '.env': 'PASS=pa$word\nMODE=fast #er\nAPI_URL=http://api\nPLAIN=yes\n',
    'app.env': 'LEVEL=debug\n',
    'compose.yaml': `services:
      base: {image: busybox, environment: {ZIP: 1.10}, command: sleep 999, init: true}
      child: {extends: base, command: ["false"]}
      web:
        image: busybox
        command: ["false"]
        env_file: app.env
        environment: {DB_PASSWORD: "\${PASS}", LEVEL: info, MODE: "\${MODE}", PLAIN: "\${PLAIN}"}
      lacks: {image: busybox, command: [sh, -c, "echo API_URL is missing; exit 1"]}`,
  });
  await run('docker compose up -d');
  expect((await why('dockercontainer/shop-web-1', 'Error')).slice(2)).toEqual([
    'LEVEL is “debug” in app.env, but the program gets “info”.',
    'It is set more than once, and the value from compose.yaml wins.',
    'PASS has 7 characters in .env, and the program gets 2.',
    'Compose takes a $ for the start of a variable, which is not set. Write $$ for a dollar sign.',
    'MODE is “fast #er” in .env, but the program gets “fast”.',
    'A # after a space starts a comment, unless the value is in quotes.',
  ]);
  expect(await why('dockercontainer/shop-child-1', 'Error')).toContain(
    'ZIP is “1.10” in compose.yaml, but the program gets “1.1”.',
  );
  await why('dockercontainer/shop-lacks-1', 'API_URL is in .env, but Compose passes on only what environment or');
  expect(await why('dockercontainer/shop-base-1', ': 0')).toEqual([]);
});

it('notes a variable that has become empty in any setting, and tells it under a failure', async () => {
  write({
    '.env': '',
    'compose.yaml': `services:
      calm:
        image: busybox
        init: true
        command: sleep 999
        working_dir: /srv/\${SITE}
        environment:
          - FINE=\${LEVEL:-info}
          - GREETING=hello $WHO
        healthcheck: {test: [CMD, redis-cli, -a, "pa$Tail7"], start_period: 1h}
      sick:
        image: busybox
        init: true
        command: sleep 999
        healthcheck: {test: "test -n \\"$READY\\"", interval: 1s, retries: 1}`,
  });
  await run('docker compose up -d');
  await awaitAnswer(asking('dockercontainer/shop-calm-1'), {
    exitCode: 0,
    causes: [{ id: 'empty-variable', health: 'none', object: 'DockerContainer shop-calm-1' }],
  });
  await awaitAnswer(asking('dockercontainer/shop-sick-1'), {
    exitCode: 1,
    causes: [{ id: 'docker-unhealthy', health: 'error', object: 'DockerContainer shop-sick-1' }],
  });

  const session = await connectSession(lab.kubeconfig, 30_000, () => undefined);
  onTestFinished(() => session.dispose());
  const ofEditor = await reasonsIn(session, undefined, false);
  expect(ofEditor.find(({ object }) => object.name === 'shop-calm-1')).toMatchObject({
    id: 'empty-variable',
    health: 'none',
  });
});

it('tells of a running program’s error only if a fact bears on it', async () => {
  write({ 'run.env': 'API_TOKEN="abcdefgh"\n' });
  const logs = (name: string, error: string): string =>
    `docker run -d --init --name ${name} --env-file run.env busybox sh -c 'echo error: ${error}; sleep 999'`;
  await run(logs('other', 'FATAL: role "root" does not exist'), logs('api', 'API_TOKEN is refused'));
  expect(['docker-log', ...(await why('dockercontainer/api', 'API_TOKEN'))].slice(1)).toEqual([
    'The program runs, but has logged an error.',
    'Its log says: error: API_TOKEN is refused',
    'API_TOKEN from run.env reaches the program with 10 characters.',
    'The quotes are a part of the value.',
  ]);
  expect(await why('dockercontainer/other', ': 0')).toEqual([]);
});

it('tells of a volume that an earlier build has filled, and of a mount over built pages', async () => {
  const port = await freePort();
  const serve = (mount: string): string =>
    `docker run -d --name web -p ${port}:80 -v ${mount}:/usr/share/nginx/html pages`;
  write({ Dockerfile: 'FROM nginx\nCOPY index.html /usr/share/nginx/html/\n', 'index.html': 'one' });
  utimesSync(path.join(cwd, 'index.html'), 1e9, 1e9);
  await run('docker build -t pages .', serve('site'));
  await why(`localhost:${port}`, 'has succeeded');
  expect(await why('dockercontainer/web', ': 0')).toEqual([]);

  write({ 'index.html': 'two' });
  await run('docker build -t pages .', 'docker rm -f web', serve('site'));
  await why(`localhost:${port}`, 'has succeeded');
  expect(['mount-stale', ...(await why('dockercontainer/web', 'older'))].slice(1)).toEqual([
    'The volume at /usr/share/nginx/html hides the image’s newer /usr/share/nginx/html/index.html behind an older copy.',
    'A new image does not update a volume. If these files are your data, that is as it should be. If they are your program or its pages, mount the volume at a folder without them.',
  ]);

  mkdirSync(path.join(cwd, 'empty'));
  await run('docker rm -f web', serve('./empty'));
  expect(String(await why(`localhost:${port}`, 'hides'))).not.toContain('Copy your pages');
});

it('names the misspelled variable for which a program has called its own container', async () => {
  const app = `setInterval(() => require('net').connect(6379, process.env.REDIS_HOST || '127.0.0.1').on('error', (error) => console.error(String(error))), 300)`;
  const services = {
    redis: { image: 'redis' },
    admin: { image: 'node:24', init: true, command: ['node', '-e', app], environment: ['REDIS_HOSTS=redis'] },
  };
  write({ 'compose.yaml': JSON.stringify({ services }) });
  await run('docker compose up -d');
  expect(await why('dockercontainer/shop-admin-1', 'REDIS_HOSTS')).toEqual([
    'The program calls localhost:6379, which is its own container.',
    'Call the other container by its name: redis:6379.',
    'Its log says: Error: connect ECONNREFUSED 127.0.0.1:6379',
    'The container shop-admin-1 reads the variable REDIS_HOST, which is not set.',
    'It has a variable with a similar name: REDIS_HOSTS',
  ]);
});
