import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { needs } from '../support/needs.ts';
import { type Exchange, typeKeys } from '../support/type-keys.ts';
import { findWindowsNode, wineEnvironment } from '../lab/cli/windows-host.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const node = findWindowsNode();
const needsWine = needs(node !== undefined, 'Wine and a Node.js for Windows (WINDOWS_NODE)');

describe('drydock shell on Windows', needsWine, async () => {
  if (node === undefined) return void it('is skipped');
  const program = await buildProgram();
  const folder = temporaryFolder();
  const workspace = path.join(folder, '김철수 kim');
  await mkdir(workspace);
  const cluster = await spawnLab(program, folder);
  afterAll(() => cluster.stop());
  const onDrive = (file: string) => `Z:${file.replaceAll('/', '\\')}`;
  const env = {
    ...(await wineEnvironment(folder)),
    DRYDOCK_KUBECONFIG: onDrive(cluster.kubeconfig),
    DRYDOCK_LAB: onDrive(path.join(folder, 'lab')),
  };
  const play = async (dialogue: readonly Exchange[]) =>
    stripVTControlCharacters(
      await typeKeys(`cd '${workspace}'; wine '${node}' '${onDrive(program.cliPath)}' shell`, env, dialogue),
    );

  it('does docker login and kubectl exec -it with typed keys', async () => {
    const screen = await play([
      ['$', 'docker login\r'],
      ['Username:', 'kim\r'],
      ['Password:', 'made-up\r'],
      ['Succeeded', 'kubectl run box --image=busybox -- sleep 1000; kubectl wait pod/box --for=condition=Ready\r'],
      ['met', 'kubectl exec -it box -- sh\r'],
      ['#', 'echo $((6 * 7))-$(hostname)\r'],
      ['42-box', 'exit\r'],
      ['$', 'exit\r'],
    ]);
    expect(screen).toMatch(/Login\s*Succeeded[\s\S]*42-box/);
    expect(screen).not.toContain('made-up');
  });

  it('writes real files, and hands every argument to a .cmd file as it is', async () => {
    // Not `%`: unlike Windows' cmd, Wine's looks for variables in the arguments a second time.
    const words = ['{"a":"b c"}', 'a&b', 'x^y', 'a|b>c', 'end\\', 'a b\\', '한글', ''];
    await writeFile(path.join(workspace, 'show.js'), 'console.log(JSON.stringify(process.argv.slice(2)))');
    await writeFile(path.join(workspace, 'show.cmd'), `@"${onDrive(node)}" show.js %*\r\n`);
    const show = `./show.cmd ${words.map((word) => `'${word}'`).join(' ')} $PWD/a > shown.json 2>&1 < /dev/null`;
    await writeFile(path.join(workspace, 'all.sh'), `mkdir a; echo 1 > a/B; mv a/B a/b; cat a/b > moved; ${show}\n`);
    await play([['$', './all.sh; exit\r']]);
    expect(await readFile(path.join(workspace, 'moved'), 'utf8')).toBe('1\n');
    expect(await readFile(path.join(workspace, 'shown.json'), 'utf8')).toBe(
      `${JSON.stringify([...words, onDrive(path.join(workspace, 'a'))])}\n`,
    );
  });

  it('leaves the input that a program does not read to the next command', async () => {
    await writeFile(path.join(workspace, 'idle.cmd'), `@"${onDrive(node)}" -e 1\r\n`);
    await writeFile(path.join(workspace, 'copy.cmd'), `@"${onDrive(node)}" -p "fs.readFileSync(0, 'utf8').trim()"\r\n`);
    const loop = 'seq 3 | while read line; do ./idle.cmd; echo $line; done > lines; echo all | ./copy.cmd >> lines';
    await writeFile(path.join(workspace, 'loop.sh'), `${loop}\n`);
    await play([['$', './loop.sh; ./idle.cmd; exit\r']]);
    expect(await readFile(path.join(workspace, 'lines'), 'utf8')).toBe('1\n2\n3\nall\n');
  });
});
