import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { createProcesses } from '../../../src/platform/real/processes.ts';
import { windows } from '../../../src/platform/real/systems/windows.ts';
import { createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';
import { buildPreload } from './node-lab.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
beforeAll(async () => {
  preload = await buildPreload();
});

describe('Node.js in a container', () => {
  it("runs kubia unmodified: it answers with its pod name and prints the peer's pod IP", async () => {
    const lab = createLab({ processFiles: preload });
    const kubia = await lab.run({ image: 'luksa/kubia' }, { hostname: 'kubia-dbfj2' });
    await logHas(lab, kubia.id, 'starting');
    const client = await lab.run({ image: 'curlimages/curl', command: ['sleep', '1000'] });
    await expect
      .poll(() => lab.exec(client.id, ['curl', '-s', `http://${kubia.sandbox.ip}:8080`]))
      .toEqual({ stdout: "You've hit kubia-dbfj2\n", stderr: '', code: 0 });
    expect(await lab.exec(kubia.id, ['/bin/bash', '-c', 'curl -s localhost:8080'])).toEqual({
      stdout: "You've hit kubia-dbfj2\n",
      stderr: '',
      code: 0,
    });
    await logHas(lab, kubia.id, '127.0.0.1'); // the answer and the log come through different pipes
    expect(await lab.log(kubia.id)).toBe(
      `Kubia server starting...\nReceived request from ::ffff:${client.sandbox.ip}\nReceived request from ::ffff:127.0.0.1\n`,
    );
    await lab.runtime.stopContainer(kubia.id, 5000);
    expect(lab.runtime.containerStatus(kubia.id)).toMatchObject({ state: 'exited', exitCode: 143, reason: 'Error' });
  });

  it('is not charged for the memory that the runtime needs by itself, however much that is', async () => {
    const preloadPath = `${preload.preloadPath}.heavy.cjs`;
    const ballast = 'globalThis.ballast = new Uint8Array(new SharedArrayBuffer(100 * 2 ** 20)).fill(1);';
    writeFileSync(preloadPath, ballast + readFileSync(preload.preloadPath, 'utf8'));
    const lab = createLab({ processFiles: { ...preload, preloadPath } });
    const script = `const held = Buffer.alloc(20 * 2 ** 20, 1);
      setInterval(() => {
        const used = fs.readFileSync('/sys/fs/cgroup/memory.current', 'utf8') / 2 ** 20;
        if (used > 20) process.exit(console.log(held[0], used < 50));
      }, 300)`;
    const run = await lab.run({ image: 'node', command: ['node', '-e', script], memoryLimitBytes: 64 * 2 ** 20 });
    expect([await lab.exit(run.id), await lab.log(run.id)]).toEqual([0, '1 true\n']);
  });

  it('shows no path of the computer in a stack trace', async () => {
    const lab = createLab({ processFiles: preload });
    const mounts = [filesMount('/app', { 'a.js': "require('fs').readFileSync('/none')" })];
    const run = await lab.run({ image: 'node', command: ['node', '/app/a.js'], mounts });
    await lab.exit(run.id);
    const files = (await lab.log(run.id)).match(/(?<=^|[\s(])[^\s(]+?(?=(?::\d+)+\)?$)/gm);
    expect(files?.filter((file) => !file.startsWith('node:'))).toEqual(['/app/a.js']);
  });

  it('is refused while the nodes of the lab run 64 programs together, and starts when one has ended', async () => {
    const real = createRealWorld('/nonexistent');
    // These programs wait for their folder for ever, so they take no memory.
    const world = { ...real, processes: { ...real.processes, makeFolder: () => new Promise<never>(() => undefined) } };
    const processFiles = { ...preload };
    const [full, other] = [createLab({ world, processFiles }), createLab({ world, processFiles })];
    const config = { image: 'node', command: ['node', '-p', '1'] };
    const ids: string[] = [];
    while (ids.length < 64) ids.push((await full.run(config)).id);
    const refused = await other.run(config);
    await other.exit(refused.id);
    expect(await other.log(refused.id)).toMatch(/^node: this lab runs at most 64 Node.js programs .* Lower replicas/);
    await full.runtime.stopContainer(ids.pop() ?? '', 0);
    const next = await other.run(config);
    await other.runtime.stopContainer(next.id, 0);
    expect(await other.log(next.id)).toBe('');
    for (const id of ids) await full.runtime.stopContainer(id, 0);
  });

  it('gets SIGUSR1 if it listens for it, and never opens a debugger', async () => {
    const lab = createLab({ processFiles: preload });
    const run = (script: string) => lab.run({ image: 'node:20', command: ['node', '-e', script] });
    const ready = "console.log('ready'); process.on('SIGTERM', () => process.exit(3)); setInterval(() => 0, 1000);";
    const plain = await run(ready);
    const listening = await run(`${ready} process.on('SIGUSR1', (name) => console.log(name));`);
    for (const { id } of [plain, listening]) {
      await logHas(lab, id, 'ready');
      expect((await lab.exec(id, ['sh', '-c', 'kill -USR1 1'])).code).toBe(0);
    }
    await logHas(lab, listening.id, 'SIGUSR1');
    for (const { id } of [plain, listening]) await lab.runtime.stopContainer(id, 5000);
    expect([await lab.log(plain.id), await lab.log(listening.id)]).toEqual(['ready\n', 'ready\nSIGUSR1\n']);
    expect(lab.runtime.containerStatus(plain.id)).toMatchObject({ exitCode: 3 });
  });

  it("gives a program its pod's network, names, files, arguments and exit code", async () => {
    const lab = createLab({ processFiles: preload });
    const web = await lab.run({ image: 'nginx' });
    const script = `
      const http = require('http'), fs = require('fs'), dns = require('dns'), net = require('net');
      console.log(process.argv.slice(2).join(), process.cwd(), fs.readFileSync('/etc/config/greeting', 'utf8'), process.env.COLOR, require('./lib.js'));
      net.connect(81, '${web.sandbox.ip}').on('error', (error) => {
        console.log(error.message);
        dns.lookup('nowhere.invalid', async (error) => {
          console.log(error.message);
          const answer = await fetch('http://${web.sandbox.ip}/');
          console.log(answer.status, (await answer.text()).length > 100);
          const first = net.createServer().listen(9000, () => {
            console.log(first.address().port);
            net.createServer().on('error', (error) => { console.log(error.code); process.exit(7); }).listen(9000);
          });
        });
      });`;
    const run = await lab.run({
      image: 'node:20',
      command: ['node', 'main.js', 'a', 'b'],
      workingDir: '/srv/app',
      environment: { COLOR: 'blue' },
      mounts: [
        filesMount('/srv/app', { 'main.js': script, 'lib.js': 'module.exports = 42;' }),
        filesMount('/etc/config', { greeting: 'hello' }),
      ],
    });
    expect(await lab.exit(run.id)).toBe(7);
    expect(await lab.log(run.id)).toBe(
      `a,b /srv/app hello blue 42\nconnect ECONNREFUSED ${web.sandbox.ip}:81\ngetaddrinfo ENOTFOUND nowhere.invalid\n200 true\n9000\nEADDRINUSE\n`,
    );
  });

  it('supports the file calls that Node.js refuses under its permission model', async () => {
    const lab = createLab({ processFiles: preload });
    const script = `
      const file = fs.openSync('/tmp/a', 'w+');
      fs.fchmodSync(file, 0o600);
      fs.fchown(file, 0, 0, (error) => console.log(error, fs.existsSync(''), fs.existsSync('/tmp/a')));
      try { fs.readFileSync(''); } catch (error) { console.log(error.code); }`;
    const run = await lab.run({ image: 'node', command: ['node', '-e', script] });
    await lab.exit(run.id);
    expect(await lab.log(run.id)).toBe('ENOENT\nnull false true\n');
  });

  it('shows a program the memory and CPUs of its node, not its own limit', async () => {
    const lab = createLab({ processFiles: preload });
    const script =
      "console.log(os.totalmem() / 2 ** 30, os.cpus().length, fs.readFileSync('/proc/meminfo', 'utf8').slice(0, 8))";
    const run = await lab.run({ image: 'node', memoryLimitBytes: 2 ** 26, command: ['node', '-e', script] });
    expect(await lab.exit(run.id)).toBe(0);
    expect(await lab.log(run.id)).toBe('8 4 MemTotal\n');
  });

  it('carries large bodies both ways and keeps connections alive', async () => {
    const lab = createLab({ processFiles: preload });
    const server = `require('http').createServer((request, response) => {
      let size = 0; request.on('data', (chunk) => (size += chunk.length)).on('end', () => response.end(size + ':' + 'x'.repeat(300000)));
    }).listen(80, () => console.log('up'));`;
    const web = await lab.run({ image: 'node', command: ['node', '-e', server] });
    await logHas(lab, web.id, 'up');
    const client = `(async () => { for (let i = 0; i < 3; i++) {
      const answer = await fetch('http://${web.sandbox.ip}/', { method: 'POST', body: 'y'.repeat(200000 + i) });
      const text = await answer.text(); console.log(text.slice(0, 7), text.length); } process.exit(0); })();`;
    const run = await lab.run({ image: 'node', command: ['node', '-e', client] });
    expect(await lab.exit(run.id)).toBe(0);
    expect(await lab.log(run.id)).toBe('200000: 300007\n200001: 300007\n200002: 300007\n');
    await lab.runtime.stopContainer(web.id, 0);
  });

  it('delivers SIGTERM to a handler, and kills a program that ignores it after the grace period', async () => {
    const lab = createLab({ processFiles: preload });
    const polite = await lab.run({
      image: 'node',
      command: [
        'node',
        '-e',
        "process.on('SIGTERM', () => { console.log('bye'); process.exit(0); }); setInterval(() => {}, 1000); console.log('up');",
      ],
    });
    const stubborn = await lab.run({
      image: 'node',
      command: ['node', '-e', "process.on('SIGTERM', () => {}); setInterval(() => {}, 1000); console.log('up');"],
    });
    await logHas(lab, polite.id, 'up');
    await logHas(lab, stubborn.id, 'up');
    await Promise.all([lab.runtime.stopContainer(polite.id, 5000), lab.runtime.stopContainer(stubborn.id, 100)]);
    expect(await lab.log(polite.id)).toBe('up\nbye\n');
    expect(lab.runtime.containerStatus(polite.id)).toMatchObject({ exitCode: 0, reason: 'Completed' });
    expect(lab.runtime.containerStatus(stubborn.id)).toMatchObject({ exitCode: 137, reason: 'Error' });
  });

  it('gets SIGTERM on a system without signals, such as Windows, and ends by it or with its own exit code', async () => {
    const world = { ...createRealWorld('/nonexistent'), processes: createProcesses(windows) };
    const lab = createLab({ world, processFiles: preload });
    const start = async (script: string) => {
      const run = await lab.run({ image: 'node', command: ['node', '-e', `${script}; console.log('up')`] });
      await logHas(lab, run.id, 'up');
      return run.id;
    };
    const polite = await start("process.on('SIGTERM', () => process.exit(3)); setInterval(() => {}, 1000)");
    const plain = await start('setImmediate(() => { while (true); })');
    const short = await start('process.exitCode = 7');
    await lab.exit(short);
    await Promise.all([polite, plain].map((id) => lab.runtime.stopContainer(id, 5000)));
    expect(await Promise.all([polite, plain, short].map((id) => lab.exit(id)))).toEqual([3, 143, 7]);
  });

  it("shows an uncaught error with the container's paths, and OOMKilled if the heap outgrows the memory limit", async () => {
    const lab = createLab({ processFiles: preload });
    const broken = await lab.run({
      image: 'node',
      command: ['node', '/app/x.js'],
      mounts: [filesMount('/app', { 'x.js': 'throw new Error("broken");' })],
    });
    const hungry = await lab.run({
      image: 'node',
      memoryLimitBytes: 32 * 1024 * 1024,
      command: ['node', '-e', 'const all = []; for (;;) all.push(new Array(10000).fill({}));'],
    });
    expect(await lab.exit(broken.id)).toBe(1);
    expect((await lab.log(broken.id)).split('\n')[0]).toBe('/app/x.js:1');
    expect(await lab.exit(hungry.id)).toBe(137);
    expect(lab.runtime.containerStatus(hungry.id)).toMatchObject({ reason: 'OOMKilled' });
  });

  it('lets a program wait while its output is read, so that it needs no memory for it', async () => {
    const lab = createLab({ processFiles: preload });
    const script = "const s = 'x'.repeat(99); for (let i = 0; i < 300000; i++) console.log(s); console.log('end')";
    const run = await lab.run({
      image: 'node:20',
      command: ['node', '-e', script],
      memoryLimitBytes: 32 * 1024 * 1024,
    });
    expect(await lab.exit(run.id)).toBe(0);
    expect((await lab.log(run.id)).endsWith(`${'x'.repeat(99)}\nend\n`)).toBe(true);
  });

  it('does not call a program OOMKilled that only prints about memory', async () => {
    const lab = createLab({ processFiles: preload });
    const script = "console.error('FATAL ERROR: JavaScript heap out of memory')";
    const run = await lab.run({ image: 'node', command: ['node', '-e', script] });
    expect(await lab.exit(run.id)).toBe(0);
    expect(lab.runtime.containerStatus(run.id)).toMatchObject({ reason: 'Completed' });
  });

  it.each([
    ['with buffers, in steps', 67, 'setInterval(() => hold(Buffer.alloc(20e6, 1)), 10)'],
    ['with buffers, without a pause', 67, 'for (;;) hold(Buffer.alloc(1e6, 1))'],
    // Buffers are counted when they are made. Arrays show only in the process's size, which is read every 200 ms.
    ...(process.platform === 'linux'
      ? [['with arrays, without a pause', 700, 'for (;;) hold(new Uint8Array(1e6).fill(1))'] as const]
      : []),
  ] as const)('ends a program that fills 64 MiB %s, before it holds %i MB', async (_how, megabytesMax, script) => {
    const lab = createLab({ processFiles: preload });
    const hold = `let bytes = 0; const all = [];
      const hold = (more) => { all.push(more); bytes += more.length; fs.writeSync(1, bytes / 1e6 + '\\n'); };`;
    const run = await lab.run({
      image: 'node:20',
      command: ['node', '-e', `${hold} ${script}`],
      memoryLimitBytes: 64 * 1024 * 1024,
    });
    expect(await lab.exit(run.id)).toBe(137);
    expect(lab.runtime.containerStatus(run.id)?.reason).toBe('OOMKilled');
    const megabytes = Number((await lab.log(run.id)).trimEnd().split('\n').at(-1));
    expect(megabytes).toBeGreaterThan(30);
    expect(megabytes).toBeLessThan(megabytesMax);
  });

  it('does not end a program that makes much garbage but keeps little', async () => {
    const lab = createLab({ processFiles: preload });
    const run = await lab.run({
      image: 'node:20',
      command: [
        'node',
        '-e',
        'for (let i = 0; i < 300; i++) { Buffer.alloc(10e6, 1); JSON.parse(JSON.stringify(Array(1e4).fill({ a: i }))); }',
      ],
      memoryLimitBytes: 64 * 1024 * 1024,
    });
    expect(await lab.exit(run.id)).toBe(0);
  });

  it("runs an app without the thread of NestJS's telemetry agent", async () => {
    const lab = createLab({ processFiles: preload });
    const script = `new worker_threads.Worker('throw "/applications/telemetry"',
      { eval: true, workerData: { sharedBuffer: new SharedArrayBuffer(1) } }).on('exit', console.log)`;
    const run = await lab.run({ image: 'node:20', command: ['node', '-e', script] });
    await lab.exit(run.id);
    expect(await lab.log(run.id)).toBe(
      "drydock: @nestjs/observe sends nothing in this lab, because its thread can't get shared memory.\n0\n",
    );
  });

  it('has no shared memory and no native addons', async () => {
    const lab = createLab({ processFiles: preload });
    const script = `
      try { new (require('worker_threads').Worker)('1', { eval: true, workerData: new SharedArrayBuffer(1) }); } catch (error) { console.log(error.message); }
      try { process.dlopen({}, '/app/node_modules/@img/sharp/lib/sharp.node'); } catch (error) { console.log(error.message); }`;
    const run = await lab.run({ image: 'node:20', command: ['node', '-e', script] });
    expect(await lab.exit(run.id)).toBe(0);
    expect(await lab.log(run.id)).toBe(
      [
        "#<SharedArrayBuffer> could not be cloned. In this lab, a worker thread is a process. It can't get shared memory or a MessagePort.",
        "@img/sharp is a native addon, which can't run in this lab. Use a package that is written in JavaScript or WebAssembly.",
        '',
      ].join('\n'),
    );
  });
});
