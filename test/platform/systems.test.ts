import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { cacheFolder, callOf } from '../../src/platform/real/systems/index.ts';
import { linux } from '../../src/platform/real/systems/linux.ts';
import { macos } from '../../src/platform/real/systems/macos.ts';
import { windows } from '../../src/platform/real/systems/windows.ts';

describe('on each system', () => {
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
    const { command, args, shell } = callOf('printf', ['%s|', 'a b', '"c"'], 'linux');
    expect(spawnSync(command, args, { shell, encoding: 'utf8' }).stdout).toBe('a b|"c"|');
  });

  it('a local server has the right kind of path', () => {
    expect(windows.socketPath('drydock-1')).toBe('\\\\.\\pipe\\drydock-1');
    for (const system of [linux, macos]) expect(system.socketPath('drydock-1')).toMatch(/^\/.*\/drydock-1\.sock$/);
  });

  it('the cache folder is where the system expects it', () => {
    expect(cacheFolder({ LOCALAPPDATA: 'C:\\Users\\kim\\AppData\\Local' }, 'win32')).toBe(
      'C:\\Users\\kim\\AppData\\Local\\drydock\\cache',
    );
    expect(cacheFolder({ XDG_CACHE_HOME: '/home/kim/cache' }, 'linux')).toBe('/home/kim/cache/drydock');
    expect(cacheFolder({}, 'darwin')).toMatch(/\/Library\/Caches\/drydock$/);
  });
});
