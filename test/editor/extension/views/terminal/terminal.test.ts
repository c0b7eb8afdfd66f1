import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { root } from '../../../../../scripts/root.ts';
import { findProgram } from '../../../../../src/editor/extension/views/terminal/find-program.ts';
import { writeTerminalFiles } from '../../../../../src/editor/extension/views/terminal/terminal-files.ts';
import { completionScripts } from '../../../../../src/tools/shared/index.ts';
import {
  terminalShell,
  type TerminalShellOptions,
} from '../../../../../src/editor/extension/views/terminal/terminal-shell.ts';
import { needs, needsLinux } from '../../../../support/needs.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

/** Says which cluster it would reach and what it was told, as one line of JSON. It completes everything to get. */
const probe = `const args = process.argv.slice(3);
if (args[0] === 'completion') console.log(${JSON.stringify(completionScripts('kubectl'))}[args[1]]);
else if (args[0] === '__complete') console.log('get');
else if (process.argv[2] === 'docker') console.log(JSON.stringify({ config: process.env.DRYDOCK_KUBECONFIG, docker: args }));
else if (process.argv[2] === 'helm') console.log(JSON.stringify({ config: process.env.DRYDOCK_KUBECONFIG, helm: args }));
else if (process.argv[2] === 'etcdctl') console.log(JSON.stringify({ config: process.env.DRYDOCK_LAB, etcdctl: args }));
else console.log(JSON.stringify({ config: process.env.KUBECONFIG, args }));`;
/** What a learner who works with clusters may have in a profile, all of it against us. */
const profile = `
export KUBECONFIG="$HOME/production"
export PATH="$HOME/own:/usr/bin:/bin"
alias kubectl='kubectl --context=production'
alias helm='helm --kube-context=production'
alias docker='sudo docker'
alias etcdctl='etcdctl --endpoints=production:2379'
export ETCDCTL_ENDPOINTS=production:2379
docker-compose() { echo another; }
export no_proxy=corp.example
`;
const functionText = 'kubectl() { echo "another kubectl"; }\n';

let home: string;
let options: TerminalShellOptions;
const shells = ['bash', 'zsh', 'fish'].map((name) => ({
  name,
  file: ['/bin', '/usr/bin', '/usr/local/bin']
    .map((folder) => path.join(folder, name))
    .find((file) => existsSync(file)),
}));

beforeAll(async () => {
  home = temporaryFolder('drydock 터미널-');
  const programs = path.join(home, 'programs');
  const bin = path.join(home, 'bin');
  await writeTerminalFiles(path.join(root, 'media', 'terminal'), bin);
  // Where this folder is missing, fish reads every manual page of the machine in the background, for half a minute.
  const fishCompletions = path.join(home, '.local', 'share', 'fish', 'generated_completions');
  for (const folder of [programs, fishCompletions, path.join(home, 'own'), path.join(home, '.config', 'fish')])
    await mkdir(folder, { recursive: true });
  await writeFile(path.join(programs, 'cli.js'), probe);
  await writeFile(path.join(home, 'own', 'kubectl'), '#!/bin/sh\necho "a kubectl that is not ours"\n');
  await chmod(path.join(home, 'own', 'kubectl'), 0o755);
  for (const file of ['.bash_profile', '.bashrc', '.zshrc', '.zprofile'])
    await writeFile(path.join(home, file), profile);
  for (const file of ['.zlogin', '.bashrc']) await writeFile(path.join(home, file), `unalias kubectl\n${functionText}`);
  await writeFile(
    path.join(home, '.config', 'fish', 'config.fish'),
    'set -gx KUBECONFIG $HOME/production\nset -gx no_proxy corp.example\nset -gx PATH $HOME/own /usr/bin /bin\nfunction kubectl; echo another; end\nalias docker podman\n',
  );
  options = {
    platform: 'linux',
    defaultShell: '/bin/bash',
    plain: false,
    inherited: { PATH: '/usr/bin:/bin' },
    bin,
    programs,
    kubeconfig: path.join(home, 'lab'),
    node: process.execPath,
    kubectl: undefined,
    etcd: { labFolder: home, endpoints: 'https://127.0.0.1:1' },
    editorSocket: '',
    readyFile: path.join(home, 'ready'),
  };
});

/** What a shell answers in which somebody types lines, in a terminal as VS Code has them. */
function typeInto(shell: string, args: readonly string[], lines: readonly string[], settings = options): string {
  const { env } = terminalShell({ ...settings, defaultShell: shell });
  const command = [shell, ...args].map((word) => `'${word}'`).join(' ');
  return spawnSync('script', ['-qec', command, '/dev/null'], {
    env: { ...env, HOME: home, TERM: 'dumb', LANG: 'C.UTF-8' },
    input: `${[...lines, 'exit'].join('\n')}\n`,
    encoding: 'utf8',
    timeout: 15_000,
  }).stdout;
}
const answers = (output: string): unknown[] =>
  [...output.matchAll(/^.*?(\{"config".*\})\r?$/gm)].map((match) => JSON.parse(match[1] as string) as unknown);

describe('the prompt of a system shell', needsLinux, () => {
  for (const { name, file } of shells)
    it(`names a lab that is not the user’s once, in ${name}`, needs(file !== undefined, name), () => {
      const output = typeInto(file ?? '', ['-i'], ['true', 'true'], { ...options, labLabel: '[레슨 실습]' });
      expect(output.split('[레슨 실습] ').length).toBeGreaterThan(3);
      expect(output).not.toContain('[레슨 실습] [레슨 실습]');
    });
});

describe('kubectl in a terminal of Drydock', needsLinux, () => {
  for (const { name, file } of shells)
    for (const login of [true, false])
      it(
        `reaches the lab in a ${login ? 'login' : 'plain'} ${name}, whatever the profile says`,
        needs(file !== undefined, name),
        async () => {
          const output = typeInto(file as string, login ? ['-l', '-i'] : ['-i'], [
            "kubectl get pods -l 'app in (a, b)'",
            'docker ps',
            'docker-compose up',
            'helm list',
            'etcdctl get /registry',
            `printf one,two,three > '${home}/etcd-endpoints'`,
            'echo "<$ETCDCTL_ENDPOINTS>"',
          ]);
          expect(answers(output), output).toEqual([
            { config: path.join(home, 'lab'), args: ['get', 'pods', '-l', 'app in (a, b)'] },
            { config: path.join(home, 'lab'), docker: ['ps'] },
            { config: path.join(home, 'lab'), docker: ['compose', 'up'] },
            { config: path.join(home, 'lab'), helm: ['list'] },
            { config: home, etcdctl: ['get', '/registry'] },
          ]);
          expect(output).toContain('<one,two,three>');
          await rm(path.join(home, 'etcd-endpoints'));
          expect(existsSync(options.readyFile)).toBe(true);
          await rm(options.readyFile);
        },
      );

  for (const { name, file } of shells)
    it(`completes what is typed in ${name}`, needs(file !== undefined, name), () => {
      const output = typeInto(file as string, ['-i'], ['kubectl ge\tpods']);
      expect(answers(output), output).toEqual([{ config: path.join(home, 'lab'), args: ['get', 'pods'] }]);
    });

  for (const { name, file } of shells)
    it(`asks no proxy for this machine in ${name}`, needs(file !== undefined, name), () =>
      expect(typeInto(file as string, ['-l', '-i'], ['echo "<$no_proxy> <$NO_PROXY>"'])).toContain(
        '<corp.example,localhost,127.0.0.1> <localhost,127.0.0.1>',
      ),
    );

  it('takes the words of Git Bash as they are meant, for this machine or for a container', () => {
    const words = ['exec', '-f', '/c/Users/kim/a b.yaml', '--file=/d/x', '--raw=/healthz', '--', '/bin/sh', '/c/d'];
    const { env } = terminalShell(options);
    const { stdout } = spawnSync('sh', [path.join(options.bin, 'kubectl'), ...words], {
      env: { ...env, MSYSTEM: 'MINGW64' },
      encoding: 'utf8',
    });
    expect(answers(stdout)).toEqual([
      {
        config: path.join(home, 'lab'),
        args: ['exec', '-f', 'c:/Users/kim/a b.yaml', '--file=d:/x', '--raw=/healthz', '--', '/bin/sh', '/c/d'],
      },
    ]);
  });

  it('gives the lab to a kubectl of the user, too', async () => {
    const real = path.join(home, 'real-kubectl');
    if (!existsSync(real)) await symlink('/usr/bin/printenv', real);
    const output = typeInto('/bin/bash', ['-l', '-i'], ['kubectl KUBECONFIG'], { ...options, kubectl: real });
    expect(output).toContain(`\n${path.join(home, 'lab')}\r`);
  });
});

describe('the kubectl of the user', () => {
  it('is a program on the PATH; scripts may choose another cluster', async () => {
    const folder = path.join(home, 'programs-of-the-user');
    await mkdir(folder, { recursive: true });
    expect(await findProgram('kubectl', `${path.join(home, 'own')}:${folder}:.`, 'linux')).toBeUndefined();
    await writeFile(path.join(folder, 'kubectl'), await readFile(process.execPath).then((all) => all.subarray(0, 100)));
    expect(await findProgram('kubectl', folder, 'linux')).toBeUndefined();
    await chmod(path.join(folder, 'kubectl'), 0o755);
    expect(await findProgram('kubectl', `${path.join(home, 'own')}:${folder}`, 'linux')).toBe(
      path.join(folder, 'kubectl'),
    );
  });

  it('is kubectl.exe on Windows, where a file needs no mode to be a program', async () => {
    const folder = path.join(home, 'programs-for-windows');
    await mkdir(folder, { recursive: true });
    await writeFile(path.join(folder, 'kubectl.exe'), 'MZ');
    expect(await findProgram('kubectl', `programs;${folder}`, 'win32')).toBe(path.join(folder, 'kubectl.exe'));
  });
});

describe('the shell of a terminal', () => {
  const started = (defaultShell: string, platform: NodeJS.Platform = 'win32', plain = false) => {
    const { shellPath, shellArgs } = terminalShell({
      ...options,
      platform,
      plain,
      defaultShell,
      inherited: { Path: 'C:\\Windows', SystemRoot: 'C:\\Windows' },
    });
    return [shellPath, Array.isArray(shellArgs) ? shellArgs.slice(0, -1).join(' ') : shellArgs];
  };
  const powershell = 'C:\\Windows\\System32\\WindowsPowerShell\\v1.0\\powershell.exe';

  it("is the user's own, but never WSL, which has another network", () => {
    expect(started('C:\\Windows\\System32\\wsl.exe')).toEqual([powershell, '-NoLogo -NoExit -Command']);
    expect(started('C:\\Windows\\System32\\bash.exe')).toEqual([powershell, '-NoLogo -NoExit -Command']);
    expect(started('C:\\Program Files\\PowerShell\\7\\pwsh.exe')).toEqual([
      'C:\\Program Files\\PowerShell\\7\\pwsh.exe',
      '-NoLogo -NoExit -Command',
    ]);
    expect(started('C:\\Program Files\\Git\\bin\\bash.exe')).toEqual([undefined, undefined]);
    expect(started('C:\\Windows\\System32\\cmd.exe')).toEqual([
      'C:\\Windows\\System32\\cmd.exe',
      '/k type nul > "%DRYDOCK_READY%"',
    ]);
    expect(started('/usr/bin/fish', 'linux')).toEqual([undefined, undefined]);
  });
  it('is one that reads no profile where the user wants that, or where the default is no shell that we know', () => {
    expect(started(powershell, 'win32', true)).toEqual([powershell, '-NoLogo -NoProfile -NoExit -Command']);
    if (process.platform === 'linux') {
      expect(started('/usr/bin/ssh', 'linux')).toEqual(['/bin/bash', '--noprofile']);
      expect(started('/bin/zsh', 'linux', true)).toEqual(['/bin/bash', '--noprofile']);
    }
  });
  it('has our folder first on its PATH, by the name that Windows uses', () => {
    const { env } = terminalShell({
      ...options,
      platform: 'win32',
      defaultShell: 'cmd.exe',
      inherited: { Path: 'C:\\x' },
    });
    expect(env['Path']).toBe(`${options.bin};C:\\x`);
    expect(env['PATH']).toBeUndefined();
  });
});
