import { execFileSync, spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { terminalShell } from '../../src/editor/extension/views/terminal/terminal-shell.ts';
import { writeStandIn } from '../electron/stand-in.ts';
import { needsLinux } from '../support/needs.ts';
import { type Exchange, typeKeys } from '../support/type-keys.ts';
import { findWindowsNode, wineEnvironment } from '../lab/cli/windows-host.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

describe("the tools in the system's terminal, on Electron", needsLinux, async () => {
  const program = await buildProgram();
  const folder = temporaryFolder();
  const lab = path.join(folder, 'lab');
  const cluster = await spawnLab(program, folder, ['--data-dir', lab]);
  afterAll(() => cluster.stop());
  const env = {
    PATH: process.env['PATH'],
    HOME: folder,
    DRYDOCK_KUBECONFIG: cluster.kubeconfig,
    DRYDOCK_LAB: lab,
    DRYDOCK_PROGRAMS: path.dirname(program.cliPath),
    DRYDOCK_NODE: await writeStandIn(path.join(folder, 'code')),
  };
  const bin = path.join(root, 'media', 'terminal');
  for (const line of ['run box --image=busybox -- sleep 1000', 'wait pod/box --for=condition=Ready'])
    execFileSync('sh', [path.join(bin, 'kubectl'), ...line.split(' ')], { env });

  const advice = `This terminal does not pass your keys to Drydock's tools. For -it and for prompts, use the lab's terminal: set drydock.terminal to "lab", then press F1 and run "Drydock: Open Drydock Terminal".`;
  it.each([
    ['docker login', `Error: Cannot perform an interactive login from a non TTY device\n${advice}\n`],
    ['drydock shell', `${advice}\n`],
    ['docker run -it busybox', `the input device is not a TTY\n${advice}\n`],
    [
      'kubectl exec -it box -- sh',
      `Unable to use a TTY - input is not a terminal or the right kind of file\n${advice}\n`,
    ],
  ])('say what to do when %s gets no keyboard', async (line, expected) => {
    expect((await typeKeys(`sh ${bin}/${line}`, env, [])).replaceAll('\r', '')).toBe(expected);
  });

  it('give no advice about the keyboard when the input is a pipe', async () => {
    expect(await typeKeys(`echo | sh ${bin}/docker run -it busybox`, env, [])).toBe(
      'the input device is not a TTY\r\n',
    );
  });

  it("read the keys from Windows' console while stdin is NUL", async ({ skip }) => {
    const node = findWindowsNode() ?? skip('there is no Wine with a Node.js for Windows');
    const windows = { ...env, ...(await wineEnvironment(folder)) };
    const onDrive = (file: string) => `"Z:${file.replaceAll('/', '\\')}"`;
    const start = [node, path.join(folder, 'code', 'preload.cjs'), program.cliPath].map(onDrive);
    const play = async (line: string, dialogue: readonly Exchange[]) => {
      await writeFile(path.join(folder, 'run.cmd'), `@${start[0]} --require ${start[1]} ${start[2]} ${line} < NUL\r\n`);
      return stripVTControlCharacters(await typeKeys(`cd ${folder}; wine cmd /c run.cmd`, windows, dialogue));
    };
    const login = await play('docker login', [
      ['Username:', 'kim\r'],
      ['Password:', 'made-up\r'],
    ]);
    expect(login).toMatch(/Login\s*Succeeded/);
    expect(login).not.toContain('made-up');
    const shell = await play('kubectl exec -it box -- sh', [
      ['#', 'echo $((6 * 7))-$(hostname)\r'],
      ['42-box', 'exit\r'],
    ]);
    expect(shell).toContain('42-box');
    const labShell = await play('shell', [
      ['$', 'echo $((6 * 7))-lab\r'],
      ['42-lab', 'exit\r'],
    ]);
    expect(labShell).toContain('42-lab');
  });

  it("load VS Code's shell integration into PowerShell, which then reports each command", async ({ skip }) => {
    if (spawnSync('which', ['pwsh']).status !== 0) skip('there is no pwsh on the PATH');
    const [installed] = globSync('.vscode-test/code-server-*/node_modules/code-server/lib/vscode', { cwd: root });
    const shell = terminalShell({
      platform: 'win32',
      defaultShell: 'pwsh.exe',
      plain: true,
      inherited: {},
      bin,
      programs: env.DRYDOCK_PROGRAMS,
      kubeconfig: cluster.kubeconfig,
      node: env.DRYDOCK_NODE,
      kubectl: undefined,
      etcd: { labFolder: lab, endpoints: '' },
      editorSocket: '',
      readyFile: path.join(folder, 'ready'),
      appRoot: path.join(root, installed ?? skip('npm test has not downloaded code-server yet')),
    });
    const words = ['pwsh', ...(shell.shellArgs as readonly string[])].map(
      (word) => `'${word.replaceAll("'", "'\\''")}'`,
    );
    const quiet = { POWERSHELL_UPDATECHECK: 'Off', POWERSHELL_TELEMETRY_OPTOUT: '1' };
    const output = await typeKeys(`cd ${lab}; ${words.join(' ')}`, { ...shell.env, ...env, ...quiet }, [
      ['PS lab>', 'false\r'],
      ['PS lab>', 'exit\r'],
    ]);
    const reports = output.split('\x1b]633;').map((report) => report.split('\x07')[0] ?? '');
    expect(reports.filter((report) => /^[DE];/.test(report))).toEqual(['E;false;', 'D;1', 'E;exit;']);
  });
});
