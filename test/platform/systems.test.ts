import { spawnSync } from 'node:child_process';
import { readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { cacheFolder, callOf, createOutputDecoder, findOnPath } from '../../src/platform/real/systems/index.ts';
import { linux } from '../../src/platform/real/systems/linux.ts';
import { macos } from '../../src/platform/real/systems/macos.ts';
import { windows } from '../../src/platform/real/systems/windows.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

describe('on each system', () => {
  it("a program's lines are read as UTF-8 or in Windows' code page, wherever the output is cut", async () => {
    const cp949 = Buffer.from('b1b8bcba20c1d6bcd2', 'hex');
    const bytes = Buffer.concat([cp949, Buffer.from('\r\n한글\n'), cp949]);
    for (let cut = 0; cut <= bytes.length; cut++) {
      const decode = createOutputDecoder('win32', async () => '949');
      let text = '';
      for (const chunk of [bytes.subarray(0, cut), bytes.subarray(cut), undefined]) text += await decode?.(chunk);
      expect(text).toBe('구성 주소\r\n한글\n구성 주소');
    }
  });

  it("Windows' app aliases are programs, although stat fails on them", ({ skip }) => {
    const folder = temporaryFolder();
    symlinkSync('winget.exe', path.join(folder, 'winget.exe')); // a loop: stat throws, and lstat sees a link
    skip(readdirSync(folder).length === 0, 'Wine makes no links');
    symlinkSync('none', path.join(folder, 'gone.exe'));
    expect(findOnPath('winget', folder, 'win32')).toBe(path.join(folder, 'winget.exe'));
    expect([findOnPath('gone', folder, 'win32'), findOnPath('winget.exe', folder, 'linux')]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it('a program that may be a script is started in the right way', () => {
    expect(callOf('npm', ['install', '--omit=dev'], 'win32')).toEqual({
      command: 'npm install --omit=dev',
      args: [],
      shell: true,
    });
    expect(
      callOf('C:\\Program Files\\Microsoft VS Code\\bin\\code.cmd', ['C:\\Users\\김철수 kim\\a&b'], 'win32'),
    ).toEqual({
      command: '"C:\\Program Files\\Microsoft VS Code\\bin\\code.cmd" "C:\\Users\\김철수 kim\\a&b"',
      args: [],
      shell: true,
    });
    expect(callOf('npm.cmd', ['{"a":"b\\"}', '%PATH%', 'a b\\', '^'], 'win32').command).toBe(
      'npm.cmd "{""a"":""b\\\\""}" "%%cd:~,%PATH%%cd:~,%" "a b\\\\" "^"',
    );
    expect(() => callOf('npm.cmd', ['a\nb'], 'win32')).toThrow('only one line');
    expect(callOf('C:\\a b\\node.exe', ['a b'], 'win32')).toMatchObject({ args: ['a b'], shell: false });
    const { command, args, shell } = callOf(
      process.execPath,
      ['-p', 'process.argv.slice(1).join("|")', 'a b', '"c"'],
      'linux',
    );
    expect(spawnSync(command, args, { shell, encoding: 'utf8' }).stdout).toBe('a b|"c"\n');
  });

  it('a local server has the right kind of path', () => {
    expect(windows.socketPath('drydock-1')).toBe('\\\\.\\pipe\\drydock-1');
    for (const system of [linux, macos])
      expect(system.socketPath('drydock-1')).toMatch(/^(?:\/|\w:).*\/drydock-1\.sock$/);
  });

  it('the cache folder is where the system expects it', () => {
    expect(cacheFolder({ LOCALAPPDATA: 'C:\\Users\\kim\\AppData\\Local' }, 'win32')).toBe(
      'C:\\Users\\kim\\AppData\\Local\\drydock\\cache',
    );
    expect(cacheFolder({ XDG_CACHE_HOME: '/home/kim/cache' }, 'linux')).toBe('/home/kim/cache/drydock');
    expect(cacheFolder({}, 'darwin')).toMatch(/\/Library\/Caches\/drydock$/);
  });
});
