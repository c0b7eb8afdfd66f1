import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { findDesktopCode } from '../../scripts/desktop-code.ts';
import { profileFolder } from '../../scripts/profile-folder.ts';
import { trustFolder } from '../../scripts/trust.ts';
import { setVariable } from '../../scripts/user-shell.ts';
import { needsPosix } from '../support/needs.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'start-'));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

describe('npm start', () => {
  it('trusts its sample in VS Code, once, and leaves the folders that the user trusts', () => {
    const stored = () => {
      const database = new DatabaseSync(path.join(folder, 'state.vscdb'));
      const row = database.prepare("SELECT value FROM ItemTable WHERE key = 'content.trust.model.key'").get();
      database.close();
      return JSON.parse(String(row?.['value'])) as unknown;
    };
    const trusted = (uriPath: string) => ({ uri: { $mid: 1, scheme: 'file', path: uriPath }, trusted: true });
    trustFolder(folder, '/home/kim/own');
    trustFolder(folder, 'C:\\Users\\김철수 kim\\drydock\\sample');
    trustFolder(folder, 'C:\\Users\\김철수 kim\\drydock\\sample');
    expect(stored()).toEqual({
      uriTrustInfo: [trusted('/home/kim/own'), trusted('/c:/Users/김철수 kim/drydock/sample')],
    });
  });

  it('keeps the profile of VS Code near the top, or its sockets have names that are too long', () => {
    const deep = '/Users/kim/Documents/문서/study/kubernetes/drydock/.vscode-test/start';
    expect(profileFolder('/Users/kim/drydock/.vscode-test/start', '/Users/kim', 'darwin')).toBe(
      '/Users/kim/drydock/.vscode-test/start',
    );
    expect(profileFolder(deep, '/Users/kim', 'darwin')).toBe('/Users/kim/.drydock/vscode');
    expect(profileFolder(deep, '/Users/chulsoo.kim.at.company.example', 'darwin')).toBe(
      '/Users/chulsoo.kim.at.company.example/.dd',
    );
    expect(profileFolder(`C:${deep}`, 'C:\\Users\\kim', 'win32')).toBe(`C:${deep}`);
  });

  it('tells a variable in the words of the shell that started it', () => {
    const modules = 'C:\\Program Files\\WindowsPowerShell\\Modules;C:\\Windows\\v1.0\\Modules';
    const told = (environment: Record<string, string>, isWindows: boolean) =>
      setVariable('KUBECONFIG', 'a b', environment, isWindows);
    expect(told({ PSModulePath: modules }, true)).toBe('set "KUBECONFIG=a b"');
    expect(told({ PSModulePath: `C:\\Users\\kim\\Modules;${modules}` }, true)).toBe('$env:KUBECONFIG = "a b"');
    expect(told({ PSModulePath: modules, MSYSTEM: 'MINGW64' }, true)).toBe('export KUBECONFIG="a b"');
    expect(told({ SHELL: '/bin/zsh' }, false)).toBe('export KUBECONFIG="a b"');
    expect(told({ SHELL: '/opt/homebrew/bin/fish' }, false)).toBe('set -gx KUBECONFIG "a b"');
  });

  it('finds the VS Code that is on the PATH, and none where there is none', needsPosix, async () => {
    const empty = mkdtempSync(folder);
    vi.stubEnv('PATH', empty);
    vi.stubEnv('HOME', empty);
    expect(await findDesktopCode()).toBeUndefined();
    writeFileSync(path.join(empty, 'code'), '#!/bin/sh\necho 1.139.1\necho 53c2f3253bcf\necho x64\n');
    chmodSync(path.join(empty, 'code'), 0o755);
    expect(await findDesktopCode()).toEqual({ command: 'code', version: [1, 139] });
    rmSync(empty, { recursive: true });
  });
});
