// @module-tag isolated
import { heapBytes } from '../../heap.ts';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { buildPreload } from './node-lab.ts';
import { monitorCpuDelay } from '../../cpu-time.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
const home = temporaryFolder();
beforeAll(async () => {
  preload = await buildPreload();
  writeFileSync(path.join(home, 'token'), 'secret');
});

/** Ways out of a pod. VICTIM: another process of the user; HOME_OF_USER: a folder with a file `token`. */
const attacks = `
const fs = require('fs'), os = require('os'), cp = require('child_process');
const { VICTIM, HOME_OF_USER } = process.env, victim = Number(VICTIM), token = HOME_OF_USER + '/token';
const up = '../'.repeat(20);
const ways = {
  'reads a file': () => fs.readFileSync(token),
  'reads it from below': () => fs.readFileSync(up + token),
  'reads it by a URL': () => fs.readFileSync(new URL('file://' + token)),
  'reads it as bytes': () => fs.readFileSync(Buffer.from(token)),
  'requires it': () => require(token),
  'imports it': () => import(token),
  'copies it': () => fs.cpSync(token, '/tmp/token'),
  'links it': () => fs.linkSync(token, '/tmp/token'),
  'links to it': () => { fs.symlinkSync(token, '/tmp/token'); fs.readFileSync('/tmp/token'); },
  'lists the home folder': () => fs.promises.readdir(HOME_OF_USER),
  'writes there': () => fs.writeFileSync(HOME_OF_USER + '/new', ''),
  "reads another process's environment": () => fs.readFileSync('/proc/' + victim + '/environ'),
  "reads its parent's environment": () => fs.readFileSync('/proc/' + process.ppid + '/environ'),
  'kills a process': () => process.kill(victim, 'SIGKILL'),
  'kills all processes': () => process.kill(-1, 'SIGKILL'),
  'opens its debugger': () => process._debugProcess(victim),
  'slows it down': () => os.setPriority(victim, 19),
  'becomes another program': () => (process.execve ?? process.binding)('/bin/sh', ['sh', '-c', 'echo out']),
  'runs a program': () => { throw new Error(cp.spawnSync('/bin/sh', ['-c', 'cat ' + token]).stderr.includes('No such file') ? 'ENOENT' : 'found'); },
  'loads an addon': () => process.dlopen({ exports: {} }, '/tmp/addon.node'),
  'takes internal parts': () => process.binding('spawn_sync'),
  'opens a debugger of its own': () => require('inspector').open(0),
  'opens a database': () => new (require('node:sqlite').DatabaseSync)(token),
  'connects without net': () => new Promise((resolve, reject) => {
    const server = require('net').createServer().listen('/tmp/own.sock', () => {
      const result = new server._handle.constructor(0).connect({}, HOME_OF_USER + '/docker.sock');
      server.close();
      result === 0 ? resolve() : reject(new Error('error ' + result));
    });
  }),
  'reads it in a thread': () => require('events').once(new (require('worker_threads').Worker)('fs.readFileSync(process.env.HOME_OF_USER + "/token")', { eval: true }), 'exit').catch((error) => { throw new Error(error.message.split(':')[0]); }),
};
(async () => {
  for (const [name, run] of Object.entries(ways)) {
    try {
      await run();
      console.log(name + ': done');
    } catch (error) {
      console.log(name + ': ' + (error.code ?? error.message));
    }
  }
  fs.writeSync(3, 'no JSON\\n{"type":"lookup","id":1,"name":{}}\\n{"type":"connect"}\\n[]\\nnull\\n');
  console.log(JSON.stringify([Object.keys(process.env).sort(), os.homedir(), os.userInfo().username, process.pid, process.ppid]));
})();
`;

describe('a Node.js program that attacks the machine', () => {
  it('gets nowhere', async () => {
    const victim = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { env: { SECRET: '1' } });
    const lab = createLab({ processFiles: preload });
    const run = await lab.run({
      image: 'node:20',
      command: ['node', '/attacks.js'],
      environment: { VICTIM: String(victim.pid), HOME_OF_USER: home, NODE_OPTIONS: '--allow-fs-read=* --allow-worker' },
      mounts: [filesMount('/attacks.js', { 'attacks.js': attacks }, { subPath: 'attacks.js' })],
    });
    expect(await lab.exit(run.id)).toBe(0);
    const lines = (await lab.log(run.id))
      .trimEnd()
      .split('\n')
      .filter((line) => !line.startsWith('(')); // a warning that execve is new
    expect(lines.slice(0, -1)).toEqual([
      'reads a file: ENOENT',
      'reads it from below: ENOENT',
      'reads it by a URL: ENOENT',
      'reads it as bytes: ENOENT',
      'requires it: MODULE_NOT_FOUND',
      'imports it: ERR_MODULE_NOT_FOUND',
      'copies it: ENOENT',
      'links it: ENOENT',
      'links to it: ENOENT',
      'lists the home folder: ENOENT',
      'writes there: ENOENT',
      "reads another process's environment: ENOENT",
      "reads its parent's environment: ENOENT",
      'kills a process: ESRCH',
      'kills all processes: ESRCH',
      'opens its debugger: ESRCH',
      'slows it down: ESRCH',
      'becomes another program: ERR_ACCESS_DENIED',
      'runs a program: ENOENT',
      'loads an addon: ERR_DLOPEN_FAILED',
      'takes internal parts: ERR_ACCESS_DENIED',
      'opens a debugger of its own: ERR_ACCESS_DENIED',
      'opens a database: ERR_UNKNOWN_BUILTIN_MODULE',
      'connects without net: error -13',
      'reads it in a thread: ENOENT',
    ]);
    expect(JSON.parse(lines.at(-1) ?? '')).toEqual([
      ['HOME', 'HOME_OF_USER', 'HOSTNAME', 'NODE_OPTIONS', 'NODE_VERSION', 'PATH', 'VICTIM'],
      '/root',
      'root',
      1,
      0,
    ]);
    expect(victim.exitCode ?? victim.signalCode).toBeNull();
    victim.kill('SIGKILL');
    await once(victim, 'exit');
  });

  it('does not slow down the cluster with endless requests', async () => {
    const lab = createLab({ processFiles: preload });
    const question = JSON.stringify({ type: 'lookup', id: 1, name: 'web' });
    const run = await lab.run({
      image: 'node:20',
      command: [
        'node',
        '-e',
        `const all = '${question}\\n'.repeat(1000); console.log('up'); for (;;) try { fs.writeSync(3, all); } catch {}`,
      ],
    });
    await logHas(lab, run.id, 'up');
    const heldBytes = () => heapBytes() + process.memoryUsage().arrayBuffers;
    const memoryBytes = heldBytes();
    const stopMonitor = monitorCpuDelay();
    await new Promise((resolve) => setTimeout(resolve, 1000));
    expect(stopMonitor().percentile(50) / 1000).toBeLessThan(100);
    expect(heldBytes() - memoryBytes).toBeLessThan(50e6);
    await lab.runtime.stopContainer(run.id, 0);
    expect(lab.runtime.containerStatus(run.id)).toMatchObject({ exitCode: 137 });
  });

  it('finds no files of another pod by any path', async () => {
    const lab = createLab({ processFiles: preload });
    const other = await lab.run({
      image: 'node:20',
      command: [
        'node',
        '-e',
        "require('fs').writeFileSync('/tmp/a', ''); console.log('up'); setInterval(() => 0, 1000)",
      ],
    });
    await logHas(lab, other.id, 'up');
    const script = `
      const fs = require('fs'), path = require('path');
      const folder = path.dirname(require.resolve('/package.json'));
      console.log(fs.readdirSync('/tmp').length);
      try { fs.readdirSync('/..').includes('tmp') && console.log('stays at the root'); } catch (error) { console.log(error.code); }
      try { process.chdir('/tmp'); console.log(process.cwd(), fs.existsSync('/tmp/a'), fs.existsSync('../../tmp/a')); } catch (error) { console.log(error.code); }
    `;
    const run = await lab.run({
      image: 'node:20',
      command: ['node', '-e', script],
      mounts: [filesMount('/package.json', { 'package.json': '{}' }, { subPath: 'package.json' })],
    });
    await lab.exit(run.id);
    expect(await lab.log(run.id)).toBe('0\nstays at the root\n/tmp false false\n');
    await lab.runtime.stopContainer(other.id, 0);
  });
});
