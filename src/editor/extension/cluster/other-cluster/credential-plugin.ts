import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import type { ProgramCall, ProgramEnd } from '../../../../tools/shared/index.ts';
import { callOf } from '../../../../platform/real/systems/index.ts';
import type { UserPlaces } from '../../../../project/clusters/computer/index.ts';

/** How a credential plugin is run. */
export interface PluginOptions extends Pick<UserPlaces, 'environment' | 'homeFolder' | 'platform'> {
  /** Ends the plugin. */
  readonly signal: AbortSignal;
  /** Default: two minutes, since a plugin may wait for a login in the browser. */
  readonly pluginMsMax?: number;
  /** Gets what the plugin says to the user while it runs, e.g. an address to log in at. */
  onPluginText(text: string): void;
  /** Gets the same in one piece, if the plugin goes on running after it: it may be waiting for the user. */
  onPluginPrompt?(text: string): void;
}

const outputLengthMax = 1024 * 1024;
const errorsLengthMax = 2000;
/** A plugin that ends within this time after a text has not asked the user for anything. */
const promptAfterMs = 300;
const promptsMax = 5;
/** As a shell reports a program that was killed. */
const killed = 137;

/**
 * Runs a credential plugin without a terminal. Rejects if it does not exist. It starts in the home folder, and the PATH
 * has no relative folders, so that a workspace can't put its own program in its place.
 */
export function runPlugin({ command, args, environment }: ProgramCall, options: PluginOptions): Promise<ProgramEnd> {
  const { signal, pluginMsMax = 120_000 } = options;
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const env = { ...withAbsolutePath(options.environment), ...environment };
    const call = callOf(options.platform === 'win32' ? findOnWindows(command, env) : command, args);
    const child = spawn(call.command, call.args, {
      cwd: options.homeFolder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      shell: call.shell,
      windowsHide: true,
    });
    let output = '';
    let errors = '';
    let prompt = '';
    let prompts = 0;
    let promptTimer: NodeJS.Timeout | undefined;
    const showPrompt = () => {
      // Dots and spinners say nothing.
      if (/\p{L}/u.test(prompt) && prompts++ < promptsMax) options.onPluginPrompt?.(prompt.trim());
      [prompt, promptTimer] = ['', undefined];
    };
    // Does not wait for the end: a program that the plugin has started may keep its output open.
    const stop = (why: string) => {
      cleanUp();
      child.kill('SIGKILL');
      resolve({ exitCode: killed, output: '', errors: `${errors}\n${why}` });
    };
    const abort = () => stop('It was stopped.');
    const timer = setTimeout(() => stop(`It did not answer within ${pluginMsMax / 1000}s.`), pluginMsMax);
    const cleanUp = () => {
      clearTimeout(timer);
      clearTimeout(promptTimer);
      signal.removeEventListener('abort', abort);
      child.stdout.destroy();
      child.stderr.destroy();
    };
    signal.addEventListener('abort', abort);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (output.length > outputLengthMax) stop('It printed too much.');
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      if (errors.length < errorsLengthMax) options.onPluginText(text.slice(0, errorsLengthMax));
      errors = (errors + text).slice(-errorsLengthMax);
      prompt = (prompt + text).slice(-errorsLengthMax);
      promptTimer ??= setTimeout(showPrompt, promptAfterMs);
    });
    child.on('error', (error) => {
      cleanUp();
      reject(error);
    });
    child.on('close', (code) => {
      cleanUp();
      resolve({ exitCode: code ?? killed, output, errors });
    });
  });
}

/** `aws` is aws.exe, and `az` is az.cmd. The shell would find them too, but not tell if they are missing. */
function findOnWindows(command: string, environment: UserPlaces['environment']): string {
  const list = Object.entries(environment).findLast(([name]) => /^path$/i.test(name))?.[1] ?? '';
  const places = path.isAbsolute(command)
    ? [command]
    : list.split(path.delimiter).map((folder) => path.join(folder, command));
  const endings = /\.(exe|cmd|bat)$/i.test(command) ? [''] : ['.exe', '.cmd', '.bat'];
  const found = places.flatMap((place) => endings.map((ending) => place + ending)).find(existsSync);
  if (found === undefined) throw new Error(`${command} was not found`);
  return found;
}

function withAbsolutePath(environment: UserPlaces['environment']): UserPlaces['environment'] {
  const absolute = (list = '') => list.split(path.delimiter).filter(path.isAbsolute).join(path.delimiter);
  return Object.fromEntries(
    Object.entries(environment).map(([name, value]) => [name, /^path$/i.test(name) ? absolute(value) : value]),
  );
}
