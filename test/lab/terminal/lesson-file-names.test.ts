import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
const manifest = 'apiVersion: v1\nkind: Pod\nmetadata: { name: one }\n';

it('reads a lesson’s file by its bare name, and never changes it by that name', async () => {
  const home = temporaryFolder();
  const folder = path.join(home, 'lesson');
  fs.mkdirSync(path.join(folder, 'files'), { recursive: true });
  fs.writeFileSync(path.join(folder, 'files', 'a.yaml'), manifest);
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
  });
  await terminal.next('prompt');
  for (const [line, output] of [
    ['cat ./a.yaml', manifest],
    ['grep kind <a.yaml', 'kind: Pod\n'],
    ['kubectl label --local -f a.yaml a=b -o name', 'pod/one\n'],
    ['echo own > a.yaml; cat a.yaml; ls -1; rm a.yaml', 'own\na.yaml\nfiles\n'],
    ['cp files/a.yaml a.yaml; ls -1; rm a.yaml', 'a.yaml\nfiles\n'],
    ['rm a.yaml', 'No such file'],
    ['mv a.yaml b.yaml', 'No such file'],
    ['sed -i s/one/two/ a.yaml', 'No such file'],
    ['n=a; cat $n.yaml # data.yaml', 'No such file'],
  ] as const) {
    expect(await terminal.run(line), line).toContain(output);
    expect(fs.readFileSync(path.join(folder, 'files', 'a.yaml'), 'utf8'), line).toBe(manifest);
  }
}, 60_000);
