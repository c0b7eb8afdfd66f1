import { posix as path } from 'node:path';
import type { StartMessage } from '../../../images/nodejs/node-messages.ts';
import { compileScript } from './compile.ts';
import { refuse } from './end.ts';
import { nodeModuleNames } from './node-names.ts';
import type { ModuleLoader } from './require.ts';

/** Options that need files, ES modules or Node.js' own test runner. */
const refusedOption = /^--(?:env-file|test|import|input-type|run)\b|^(?:-c|--check|-i|--interactive)$/;

/** Runs the program that the command line names, like `node`. */
export function runProgram(start: StartMessage, loader: ModuleLoader): void {
  const preset = (start.environment['NODE_OPTIONS'] ?? '').split(' ').filter((word) => word !== '');
  const args = [...preset, ...start.args];
  const requireAs = (name: string) => loader.requireAt(path.join(start.workingFolder, name));
  let code: string | undefined;
  let prints = false;
  while (args[0]?.startsWith('-') === true && args[0] !== '-') {
    const option = args.shift() as string;
    if (option === '--') break;
    if (option === '-v' || option === '--version') return console.log(process.version);
    if (['-e', '--eval', '-p', '--print', '-pe'].includes(option)) {
      prints = option.includes('p');
      code = args.shift() ?? '';
    } else if (option === '-r' || option === '--require') requireAs('[preload]')(args.shift() ?? '');
    else if (refusedOption.test(option)) refuse(option);
    // As on the desktop, other options such as --max-old-space-size have no effect.
  }

  const runText = (name: string, text: string) => {
    process.argv = [start.execPath, ...args];
    const value = runScript(name, text, requireAs(name));
    if (prints) console.log(value);
  };
  if (code !== undefined) return runText('[eval]', code);
  const main = args.shift();
  if (main === undefined && start.terminals.includes(0)) refuse('node:repl');
  if (main === undefined || main === '-') {
    let text = '';
    process.stdin.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
    process.stdin.on('end', () => runText('[stdin]', text));
    return;
  }
  const file = path.resolve(start.workingFolder, main);
  process.argv = [start.execPath, file, ...args];
  loader.runMain(file);
}

/** In a text, Node.js' modules are global variables too. */
function runScript(name: string, text: string, require: (request: string) => unknown): unknown {
  const define = (key: string, value: unknown) =>
    Object.defineProperty(globalThis, key, { value, writable: true, configurable: true });
  const module = { exports: {} };
  for (const [key, value] of Object.entries({ require, module, ...module, __filename: name, __dirname: '.' }))
    define(key, value);
  for (const key of nodeModuleNames) {
    if (key.includes('/') || key in globalThis) continue;
    const set = (value: unknown) => define(key, value);
    Object.defineProperty(globalThis, key, { get: () => require(key), set, configurable: true });
  }
  return (compileScript(name, text) ?? refuse('import/export'))();
}
