import { execFileSync, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { lstat, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../src/base/index.ts';
import { createProcesses } from '../../src/platform/real/processes.ts';
import { confiningFlags } from '../../src/platform/real/program-flags.ts';
import { system } from '../../src/platform/real/systems/index.ts';
import { windows } from '../../src/platform/real/systems/windows.ts';
import { needsPosix } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

let folder: string;
beforeAll(async () => {
  folder = temporaryFolder('drydock 프로그램-');
});

async function writeProgram(name: string, code: string): Promise<string> {
  const file = path.join(folder, name);
  await writeFile(file, code);
  return file;
}

/** Whether a process does something; one that nobody has asked for its exit code does not. */
function isRunning(processId: number): boolean {
  try {
    if (process.platform === 'win32') return process.kill(processId, 0); // it has no ps, and no zombies
    return !/^Z/.test(execFileSync('ps', ['-o', 'stat=', '-p', String(processId)], { encoding: 'utf8' }));
  } catch {
    return false;
  }
}

describe('programs of Node.js', () => {
  it('end after the process that started them is killed, even if they are busy', needsPosix, async () => {
    const busy = await writeProgram('busy.js', 'while (true);');
    const host = fork(path.join(import.meta.dirname, 'busy-host.ts'), [busy, path.join(folder, 'programs')], {
      execArgv: ['--disable-warning=ExperimentalWarning'],
    });
    const [programs] = (await once(host, 'message')) as [number[]];
    expect(programs.map(isRunning)).toEqual([true, true]);
    host.kill('SIGKILL');
    await expect.poll(() => programs.map(isRunning), { interval: 100 }).toEqual([false, false]);
  });

  it('are not killed by number after they have ended, because another process may have it', needsPosix, async () => {
    const stranger = spawn('sleep', ['60']);
    const child = spawn('sleep', ['60']);
    const code = `
      import { system } from ${JSON.stringify(path.join(import.meta.dirname, '../../src/platform/real/systems/index.ts'))};
      system.killWithThis([${stranger.pid}, ${child.pid}]);
      system.killWithThis([${child.pid}]);
      setImmediate(() => process.kill(process.pid, 'SIGKILL'));`;
    const ended = once(child, 'exit');
    const strangerEnded = once(stranger, 'exit');
    spawn(process.execPath, ['--disable-warning=ExperimentalWarning', '--input-type=module', '-e', code]);
    expect((await ended)[1]).toBe('SIGKILL');
    stranger.kill();
    expect((await strangerEnded)[1]).toBe('SIGTERM');
  });

  it('find their files in their own folder, which is removed after them', async () => {
    for (const driver of [system, windows]) {
      const processes = createProcesses(driver);
      const own = await processes.makeFolder(path.join(folder, 'programs'));
      await own.fill([
        { kind: 'folder', path: '/usr' },
        { kind: 'folder', path: '/usr/bin' },
        { kind: 'link', path: '/bin', target: '/usr/bin', isFolder: true },
        { kind: 'link', path: '/tool', target: '/usr/bin/tool', isFolder: false },
        { kind: 'file', path: '/usr/bin/tool', bytes: encodeText('tool') },
        { kind: 'file', path: '/../../outside', bytes: encodeText('') },
        { kind: 'file', path: '/..\\outside', bytes: encodeText('') },
      ]);
      expect(await readFile(path.join(own.path, 'bin', 'tool'), 'utf8')).toBe('tool');
      expect(await readFile(path.join(own.path, 'tool'), 'utf8')).toBe('tool');
      expect((await lstat(path.join(own.path, 'tool'))).isSymbolicLink()).toBe(driver.hasSignals);
      expect((await readdir(own.path)).sort()).toEqual(['bin', 'outside', 'tool', 'usr']);
      await own.remove();
      expect(existsSync(own.path)).toBe(false);
    }
  });

  it('start and use their files even if their paths have links, as on macOS', async () => {
    await writeProgram(
      'says.js',
      "require('fs').writeFileSync('a', '1'); console.log(require('fs').readdirSync('.').join())",
    );
    const link = path.join(folder, 'link');
    await symlink(folder, link, 'junction');
    const processes = createProcesses(system);
    const own = await processes.makeFolder(path.join(link, 'programs'));
    const entryPath = path.join(link, 'says.js');
    const child = processes.fork({ entryPath, folder: own, heapMiBMax: 64, memoryBytesMax: 2 ** 30 });
    expect(decodeText((await child.stdout.read()) ?? new Uint8Array())).toBe('a\n');
    expect(await child.exited).toEqual({ code: 0, signal: undefined, isOutOfMemory: false });
    await own.remove();
  });

  it('get their last words through, even if the lab answers when they have ended', async () => {
    const entryPath = await writeProgram(
      'last-words.js',
      `const fs = require('fs');
      fs.writeSync(3, '0\\n');
      while (!fs.existsSync('heard'));
      for (let count = 1; count < 100; count++) fs.writeSync(3, count + '\\n');`,
    );
    const processes = createProcesses(system);
    const own = await processes.makeFolder(path.join(folder, 'programs'));
    const heard: unknown[] = [];
    const onMessage = (message: unknown) => {
      if (heard.push(message) > 1) return;
      writeFileSync(path.join(own.path, 'heard'), '');
      while (isRunning(child.pid));
      child.send('too late');
    };
    const child = processes.fork({ entryPath, folder: own, heapMiBMax: 64, memoryBytesMax: 2 ** 30, onMessage });
    await child.exited;
    expect(heard).toEqual([...Array(100).keys()]);
    await own.remove();
  });

  it('get only SIGKILL on a system without signals', async () => {
    const entryPath = await writeProgram('waits.js', 'setInterval(() => {}, 1000)');
    const processes = createProcesses(windows);
    const own = await processes.makeFolder(path.join(folder, 'programs'));
    const child = processes.fork({ entryPath, folder: own, heapMiBMax: 64, memoryBytesMax: 2 ** 30 });
    expect([child.kill('SIGTERM'), child.kill('SIGKILL')]).toEqual([false, true]);
    await child.exited;
    await own.remove();
  });

  it('are confined by the flags that their version of Node.js knows', () => {
    const paths = ['--allow-fs-read=/a.js', '--allow-fs-read=/pod', '--allow-fs-write=/pod'];
    const quiet = '--disable-warning=ExperimentalWarning';
    const both = ['--no-experimental-sqlite', '--disable-sigusr1'];
    const versions: readonly { readonly knows: readonly string[]; readonly flags: readonly string[] }[] = [
      { knows: ['--disable-warning'], flags: [] }, // built without the permission model
      { knows: ['--experimental-permission'], flags: ['--experimental-permission', ...paths, '--no-warnings'] }, // 20.9
      {
        knows: ['--experimental-permission', '--disable-warning'], // 20.20
        flags: ['--experimental-permission', ...paths, quiet],
      },
      {
        knows: ['--experimental-permission', '--permission', '--disable-warning', ...both], // 22 and 24
        flags: ['--permission', ...paths, ...both],
      },
      {
        knows: ['--permission', '--allow-net', '--disable-warning', ...both], // 26
        flags: ['--permission', ...paths, '--allow-net', ...both, quiet],
      },
    ];
    for (const { knows, flags } of versions) expect(confiningFlags(new Set(knows), '/a.js', '/pod')).toEqual(flags);
  });
});
