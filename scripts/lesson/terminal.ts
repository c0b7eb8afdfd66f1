import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { spawnInTty, typeKeys } from '../../test/support/type-keys.ts';
import { canRunHere, runHere } from '../../test/support/run-here.ts';
import type { Command } from '../../src/editor/extension/course/player/learner-script.ts';
import type { PrintedOutput, Terminal } from '../../src/editor/extension/course/player/player-terminals.ts';
import { sharedCacheFolder } from '../../test/support/program.ts';
import { attachRemoteShell, type RemoteShell } from './remote-shell.ts';
import { noteProgress, waitMsMax } from './until.ts';

/** An editor for `kubectl edit`. */
const editor = `const fs = require('fs'), file = process.argv[2], edit = JSON.parse(process.env.LEARNER_EDIT);
fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll(edit.replace, edit.with));`;

export type { PrintedOutput, Terminal };

/** The variables of the scripted learner's computer. */
export function learnerEnvironment(home: string): NodeJS.ProcessEnv {
  const { PATH = '', SystemRoot = '' } = process.env;
  return { PATH, SystemRoot, HOME: home, XDG_CACHE_HOME: sharedCacheFolder, ELECTRON_RUN_AS_NODE: '1' };
}

/** The paths of programs to use in place of the built-in ones. */
export interface InstalledPrograms {
  readonly kubectl?: string;
  readonly helm?: string;
}

/**
 * Terminals that start each command as a program of the computer, as the system's shell does.
 * cliPath: Drydock's program, which has kubectl, helm, docker and etcdctl. labFolder: where etcdctl finds the lab.
 */
export function createTerminal(
  folder: string,
  cliPath: string,
  kubeconfig: string,
  { kubectl, helm }: InstalledPrograms = {},
  labFolder = '',
  cwd = folder,
): Terminal {
  const builtIn = (...words: readonly string[]) => [process.execPath, '--', cliPath, ...words];
  const programs = new Map([
    ['kubectl', kubectl === undefined ? builtIn('kubectl') : [kubectl]],
    ['helm', builtIn('helm')],
    ['docker', builtIn('docker')],
    ['etcdctl', builtIn('etcdctl')],
    ['drydock', builtIn()],
    ['docker-compose', builtIn('docker', 'compose')],
  ]);
  const running = new Set<ChildProcess>();
  writeFileSync(path.join(folder, 'editor.cjs'), editor);
  const env = {
    PATH: [path.dirname(process.execPath), process.env['PATH']].join(path.delimiter),
    HOME: path.dirname(folder),
    XDG_CACHE_HOME: sharedCacheFolder,
    KUBECONFIG: kubeconfig,
    DRYDOCK_KUBECONFIG: kubeconfig,
    DRYDOCK_HELM: helm ?? '',
    DRYDOCK_LAB: labFolder,
    KUBE_EDITOR: 'node editor.cjs',
  };
  let login: { readonly line: string; readonly shell: RemoteShell } | undefined;
  const terminal = {
    transcript: '',
    output: '',
    get program() {
      return login?.shell.hasEnded === false ? login.line : undefined;
    },
    clear() {
      terminal.transcript = terminal.output = '';
    },
    run: ({ run, keepsRunning = false, edit, prompts = [], isInput, takesInput }: Command) =>
      new Promise<{ output: string; hasFailed: boolean }>((resolve, reject) => {
        const [name = '', ...words] = (run.match(/(?:"[^"]*"|\S)+/g) ?? []).map((word) => word.replaceAll('"', ''));
        terminal.transcript += `$ ${run}\n`;
        let output = '';
        const note = (text: string) => {
          noteProgress(text);
          output += text;
          terminal.output += text;
          terminal.transcript += text;
        };
        if (isInput && login !== undefined)
          return void login.shell.enter(run).then((text) => {
            note(text);
            resolve({ output, hasFailed: false });
          }, reject);
        const [program = '', ...args] = [...(programs.get(name) ?? [name]), ...words];
        const line = `cd '${cwd}' && ${[program, ...args].map((word) => `'${word}'`).join(' ')}`;
        if (takesInput) {
          const child = run.startsWith('drydock ssh ') ? spawn(program, args, { cwd, env }) : spawnInTty(line, env);
          running.add(child);
          login = { line: run, shell: attachRemoteShell(child) };
          return resolve({ output, hasFailed: false });
        }
        if (prompts.length > 0) {
          const dialogue = prompts.map(([prompt, answer]) => [prompt, `${answer}\r`] as const);
          return void typeKeys(`${line}; echo "[exit $?]"`, env, dialogue).then((text) => {
            note(text);
            resolve({ output, hasFailed: !text.includes('[exit 0]') });
          }, reject);
        }
        if (!keepsRunning && (kubectl ?? helm) === undefined && canRunHere([name, ...words])) {
          setTimeout(resolve, waitMsMax, { output, hasFailed: true }).unref();
          return void runHere([name, ...words], { cwd, env }).then((ended) => {
            note(ended.output);
            resolve({ output, hasFailed: ended.exitCode !== 0 });
          }, reject);
        }
        const child = spawn(program, args, {
          cwd,
          env: { ...env, LEARNER_EDIT: JSON.stringify(edit ?? {}) },
          stdio: ['ignore', 'pipe', 'pipe'],
          timeout: keepsRunning ? 0 : waitMsMax,
        });
        running.add(child);
        for (const stream of [child.stdout, child.stderr])
          stream.setEncoding('utf8').on('data', (text: string) => {
            note(text);
            if (keepsRunning && stream === child.stdout) resolve({ output, hasFailed: false });
          });
        // etcdctl watch prints nothing until a key changes.
        if (keepsRunning) setTimeout(resolve, name === 'etcdctl' ? 0 : waitMsMax, { output, hasFailed: false }).unref();
        child.on('error', reject).on('close', (code) => {
          running.delete(child);
          resolve({ output, hasFailed: code !== 0 });
        });
      }),
    dispose() {
      for (const child of running) child.kill();
    },
  };
  return terminal;
}
