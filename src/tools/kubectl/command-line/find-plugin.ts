import { fail } from '../errors.ts';
import type { Machine } from '../../shared/index.ts';

/** A plugin: a program on the PATH that is named `kubectl-…` after the first words of the command line. */
export interface Plugin {
  readonly path: string;
  readonly args: readonly string[];
}

/** The longest name wins: `kubectl foo bar` is kubectl-foo-bar before kubectl-foo. Kubernetes: HandlePluginCommand. */
export async function findPlugin(machine: Machine, args: readonly string[]): Promise<Plugin | undefined> {
  const end = args.findIndex((arg) => arg.startsWith('-'));
  const words = args.slice(0, end < 0 ? undefined : end).map((word) => word.replaceAll('-', '_'));
  for (let count = words.length; count > 0; count--) {
    const path = await findProgram(machine, `kubectl-${words.slice(0, count).join('-')}`);
    if (path !== undefined) return { path, args: args.slice(count) };
  }
  return undefined;
}

/** Runs the plugin that the command line names. */
export async function runPlugin(machine: Machine, args: readonly string[]): Promise<number> {
  const plugin = await findPlugin(machine, args);
  if (plugin === undefined) fail(`unknown command ${JSON.stringify(args[0])} for "kubectl"`);
  return (await machine.run({ command: plugin.path, args: plugin.args })).exitCode;
}

/** Finds a program on the PATH. */
export async function findProgram(
  { environment, platform, files }: Machine,
  name: string,
): Promise<string | undefined> {
  const isWindows = platform === 'win32';
  const endings = isWindows ? (environment['PATHEXT'] ?? '.COM;.EXE;.BAT;.CMD').toLowerCase().split(';') : [''];
  for (const folder of (environment['PATH'] ?? environment['Path'] ?? '').split(isWindows ? ';' : ':')) {
    if (folder === '') continue;
    for (const ending of endings) {
      const path = files.join(folder, name + ending);
      const facts = await files.stat(path);
      if (facts !== undefined && !facts.isFolder && (isWindows || (facts.mode & 0o111) !== 0)) return path;
    }
  }
  return undefined;
}
