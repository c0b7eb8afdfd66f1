import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/root.ts';
import { needsPosix } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it(
  'Ctrl-C in npm start ends a VS Code that is still starting, and not the process in an old lock file',
  needsPosix,
  async () => {
    const folder = temporaryFolder();
    const lock = path.join(folder, 'code.lock');
    const [stranger, vsCode] = [spawn('sleep', ['100']), spawn('sleep', ['100'])];
    onTestFinished(() => {
      for (const child of [stranger, vsCode]) child.kill();
    });
    writeFileSync(lock, String(stranger.pid));
    utimesSync(lock, 1, 1);
    const script = `import { runDesktopWindow } from './scripts/desktop-window.ts';
      runDesktopWindow('sleep', ['100'], process.argv[1]).then(process.exit);
      process.on('SIGINT', () => setImmediate(() => console.log('interrupted')));
      console.log('opening');`;
    const start = spawn(process.execPath, ['--input-type=module', '-e', script, folder], { cwd: root, detached: true });
    const exits = Promise.all([once(start, 'exit'), once(vsCode, 'exit')]);
    await once(start.stdout, 'data');
    process.kill(-Number(start.pid), 'SIGINT');
    await once(start.stdout, 'data');
    writeFileSync(lock, String(vsCode.pid));
    expect(await exits).toEqual([
      [0, null],
      [null, 'SIGTERM'],
    ]);
    expect(stranger.signalCode).toBeNull();
  },
);
