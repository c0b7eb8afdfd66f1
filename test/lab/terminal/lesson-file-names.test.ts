import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { buildProgram, sharedCacheFolder } from '../../tools/kubectl/cluster.ts';

const program = await buildProgram();

it('reads and writes a lesson’s file by its bare name, until the learner makes one with that name', async () => {
  const home = fs.mkdtempSync(path.join(tmpdir(), 'drydock-names-'));
  const folder = path.join(home, 'lesson');
  fs.mkdirSync(path.join(folder, 'files'), { recursive: true });
  fs.writeFileSync(path.join(folder, 'files', 'a.yaml'), '');
  const terminal = new TerminalProcess(
    program.cliPath,
    {
      settings: { labFolder: path.join(home, 'lab'), ownFolder: path.join(home, 'own'), language: 'en' },
      place: {
        workspaceFolders: [],
        lesson: { id: 'a', folder },
        workingFolder: folder,
        kubeconfig: path.join(home, 'kubeconfig'),
      },
      isTrusted: false,
    },
    { HOME: home, XDG_CACHE_HOME: sharedCacheFolder },
  );
  onTestFinished(async () => {
    await terminal.close();
    await program.remove();
    fs.rmSync(home, { recursive: true, maxRetries: 3 });
  });
  await terminal.next('prompt');
  expect(await terminal.run('echo one > a.yaml; sed -i s/one/two/ a.yaml; cat ./a.yaml; ls')).toBe('two\nfiles\n');
  await terminal.run('sed s/two/own/ files/a.yaml > a.yaml');
  expect([await terminal.run('cat a.yaml'), await terminal.run('cat files/a.yaml')]).toEqual(['own\n', 'two\n']);
}, 60_000);
