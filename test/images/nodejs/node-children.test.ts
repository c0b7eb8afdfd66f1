import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Lab, createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { buildPreload } from './node-lab.ts';
import { needsLinux } from '../../support/needs.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
let lab: Lab;
beforeAll(async () => {
  preload = await buildPreload();
  lab = createLab({ processFiles: preload });
});

const start = (script: string, files = {}) =>
  lab.run({
    image: 'node',
    command: ['node', '/app/main.js'],
    mounts: [filesMount('/app', { 'main.js': script, ...files })],
  });

const tour = `
const cp = require('child_process'), threads = require('worker_threads'), { once } = require('events');
const exec = require('util').promisify(cp.exec);
const say = (...values) => console.log(JSON.stringify(values));
const ofSync = ({ status, signal, stdout, stderr, error }) => say(status, signal, stdout, stderr, error?.message);
const ofError = ({ message, code, status, signal, killed }) => say(message, code, status, signal, killed);
async function main() {
  say(await exec('echo $A; echo b >&2; pwd', { env: { A: 'a' }, cwd: '/usr' }));
  await exec('echo bad >&2; exit 3').catch(ofError);
  await exec('exec sleep 9', { timeout: 20 }).catch(ofError);
  await once(cp.spawn('nothing'), 'exit').catch(ofError);
  await once(cp.spawn('/etc/passwd'), 'exit').catch(ofError);
  const cat = cp.spawn('cat'), count = cp.spawn('wc', ['-c']);
  cat.stdout.pipe(count.stdin);
  cat.stdin.end(Buffer.alloc(700000));
  say(Number(await once(count.stdout, 'data')), await once(count, 'close'));
  const sleeper = cp.spawn('sleep', ['9']);
  say(process.kill(sleeper.pid, 0), sleeper.kill('SIGKILL'), await once(sleeper, 'close'), sleeper.kill());

  say(cp.execSync('tr a b', { input: 'aa', encoding: 'utf8' }), cp.execFileSync('head', ['-c6', __filename]));
  try { cp.execSync('echo no >&2; exit 2', { stdio: 'pipe' }); } catch (error) { ofError(error); }
  ofSync(cp.spawnSync('sleep', ['9'], { timeout: 20 }));
  say(cp.spawnSync('nothing').error.message, cp.spawnSync('yes', { maxBuffer: 10 }).error.code);
  say(cp.execFileSync(process.execPath, ['-p', 'x = require.resolve(process.argv[1]); x.length + x', __filename], { encoding: 'utf8' }).trim().replace(/^(\\d+)(.*)/, (_, length, text) => length - text.length));
  ofSync(cp.spawnSync('echo', ['inherited'], { stdio: 'inherit' }));

  const child = cp.fork(__filename, ['child'], { serialization: 'advanced' });
  child.send(new Map([[1, '한']]));
  say((await once(child, 'message'))[0]);
  child.disconnect();
  say(await once(child, 'exit'), child.connected);
  const worker = new threads.Worker(__filename, { workerData: 2n });
  worker.postMessage(3n);
  say(String(await once(worker, 'message')));
  worker.postMessage('fail');
  await once(worker, 'exit').catch(ofError);
  cp.spawn('sleep', ['2'], { stdio: 'ignore', detached: true }).on('exit', () => say('too late')).unref();
}
if (!threads.isMainThread) threads.parentPort.on('message', (factor) => {
  if (factor === 'fail') throw new Error('of the thread');
  threads.parentPort.postMessage(factor * threads.workerData);
});
else if (process.send) process.on('message', (map) => process.send([...map, process.argv[2]]));
else main();`;

describe('the children of a Node.js program', () => {
  it('behave as on Linux', needsLinux, async () => {
    const file = path.join(preload.rootFolder, 'main.cjs');
    mkdirSync(preload.rootFolder, { recursive: true });
    writeFileSync(file, tour);
    const { id } = await start(tour);
    await lab.exit(id);
    expect(await lab.log(id)).toBe(execFileSync(process.execPath, [file], { encoding: 'utf8' }));
  });

  it('share a port as workers of a cluster, and end when the primary lets them go', async () => {
    const { id } = await start(`
      const cluster = require('cluster');
      if (cluster.isPrimary) {
        cluster.fork(); cluster.fork();
        cluster.on('listening', (worker, { port }) => console.log('worker', worker.id, 'on', port));
        process.on('SIGTERM', () => cluster.disconnect());
      } else require('http').createServer((_, answer) => answer.end(cluster.worker.id + '\\n')).listen(80);`);
    for (const worker of [1, 2]) await logHas(lab, id, `worker ${worker} on 80`);
    const answers = await lab.exec(id, ['sh', '-c', 'for i in 1 2 3 4; do curl -s localhost; done | sort']);
    expect(answers.stdout).toBe('1\n1\n2\n2\n');
    await lab.runtime.stopContainer(id, 4000);
    expect(await lab.exit(id)).toBe(0);
  });

  it('can be a build tool that finds style sheets, and imports what it has written', async () => {
    const { id } = await start(
      `
      console.log(require('fs').readFileSync(require.resolve('look'), 'utf8'), require.resolve('look/a.css') === require.resolve('look'));
      require('fs').writeFileSync('/tmp/config.mjs', 'export default 5');
      import('../tmp/config.mjs').then((config) => console.log(config.default));`,
      { 'node_modules/look/package.json': '{"main":"a.css"}', 'node_modules/look/a.css': 'p {}' },
    );
    await lab.exit(id);
    expect(await lab.log(id)).toBe('p {} true\n5\n');
  });

  it("can't signal the process of another user", async () => {
    const { id } = await lab.run({ image: 'node', command: ['sleep', '1000'] });
    const script = `for (const signal of [0, 'SIGTERM'])
      try { process.kill(1, signal); process.exit(2); } catch (error) { if (error.code !== 'EPERM') throw error; }`;
    const code = await lab.runtime.exec(id, ['node', '-e', script], { tty: false, user: 'node' });
    expect([code, lab.runtime.containerStatus(id)?.state]).toEqual([0, 'running']);
    await lab.runtime.stopContainer(id, 0);
  });

  it("can't end PID 1 with KILL", async () => {
    const { id } = await lab.run({ image: 'node', command: ['sleep', '1000'] });
    const code = await lab.runtime.exec(id, ['node', '-e', "process.kill(1, 'SIGKILL')"], { tty: false });
    expect([code, lab.runtime.containerStatus(id)?.state]).toEqual([0, 'running']);
    await lab.runtime.stopContainer(id, 0);
  });

  it("can't fill the machine", async () => {
    const { id } = await start(`
      const { spawn } = require('child_process');
      for (let i = 0; i < 257; i++) spawn('sleep', ['9'], { stdio: 'ignore' }).on('error', (error) => process.exit(console.log(i, error.code)));`);
    await lab.exit(id);
    expect(await lab.log(id)).toBe('256 EAGAIN\n');
  });
});
