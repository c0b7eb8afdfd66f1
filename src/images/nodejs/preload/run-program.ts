import fs from 'node:fs';
import Module, { createRequire } from 'node:module';
import vm from 'node:vm';
import type { StartMessage } from '../node-messages.ts';
import { builtIn } from './built-in.ts';
import { tuneForScript } from './package-workarounds.ts';
import { findAbsoluteImports } from './find-modules.ts';
import { mainPathOf, withShownResolve } from './module-paths.ts';
import { inCodeFolder } from './place.ts';

/** Runs the program that the command line names, like `node`. */
export function runProgram(message: StartMessage): void {
  addAuthorities();
  const args = [...(process.env.NODE_OPTIONS ?? '').split(' ').filter((word) => word !== ''), ...message.args];
  let code: string | undefined;
  let prints = false;
  while (args[0]?.startsWith('-') === true && args[0] !== '-') {
    const option = args.shift() as string;
    if (option === '--') break;
    if (option === '-v' || option === '--version') {
      console.log(process.version);
      return;
    }
    if (option === '-e' || option === '--eval' || option === '-p' || option === '--print') {
      prints = option === '-p' || option === '--print';
      code = args.shift() ?? '';
    } else if (option === '-r' || option === '--require') createRequire(inCodeFolder('x'))(args.shift() ?? '');
    else if (option.startsWith('--env-file')) {
      const file = option.split('=')[1] ?? args.shift() ?? '';
      if (!option.startsWith('--env-file-if-exists') || fs.existsSync(file)) process.loadEnvFile(file);
    } else if (option === '--watch' || option === '--test') {
      console.error(
        `node: ${option} ${option === '--test' ? 'does not exist in this lab. Run a test file with: node FILE' : 'must be the first option in this lab'}`,
      );
      if (option === '--test') process.exit(9);
    }
    // ignores other options of node (--max-old-space-size, --inspect): the lab sets them itself
  }
  if (code !== undefined) return runText(code, prints, args);
  const main = args.shift();
  if (main === undefined && message.terminals.includes(0)) return runPrompt();
  if (main === undefined || main === '-') {
    let text = '';
    process.stdin
      .setEncoding('utf8')
      .on('data', (chunk: string) => (text += chunk))
      .on('end', () => runText(text, false, args));
    return;
  }
  tuneForScript(main);
  process.argv = [process.argv[0] as string, mainPathOf(main), ...args];
  (Module as unknown as { runMain(file: string): void }).runMain(inCodeFolder(main));
  findAbsoluteImports();
}

/** The prompt of `node`. The container's terminal edits the lines. */
function runPrompt(): void {
  console.log(`Welcome to Node.js ${process.version}.\nType ".help" for more information.`);
  const require = withShownResolve(createRequire(inCodeFolder('[repl]')));
  builtIn('repl')
    .start({ terminal: false, useGlobal: true })
    .on('exit', () => process.exit());
  Object.assign(globalThis, { require });
}

function runText(code: string, prints: boolean, args: readonly string[]): void {
  process.argv = [process.argv[0] as string, ...args];
  const require = withShownResolve(createRequire(inCodeFolder('[eval]')));
  Object.assign(globalThis, { require, __dirname: '.', __filename: '[eval]' });
  for (const name of Module.builtinModules) {
    if (/^_|\//.test(name) || name in globalThis) continue;
    Object.defineProperty(globalThis, name, { get: () => require(name) as unknown, configurable: true });
  }
  findAbsoluteImports();
  const value: unknown = vm.runInThisContext(code, {
    filename: code.includes('import(') ? inCodeFolder('[eval]') : '[eval]',
    ...(vm.constants === undefined ? {} : { importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER }),
  });
  if (prints) console.log(value);
}

/**
 * Loads the certificates of NODE_EXTRA_CA_CERTS. Node.js reads this variable at its start, before the container's
 * environment is set.
 */
function addAuthorities(): void {
  const file = process.env.NODE_EXTRA_CA_CERTS;
  if (file === undefined || file === '') return;
  const tls = builtIn('tls');
  if (typeof tls.setDefaultCACertificates !== 'function') return;
  try {
    tls.setDefaultCACertificates([...tls.getCACertificates('default'), fs.readFileSync(file, 'utf8')]);
  } catch (error) {
    process.emitWarning(`Ignoring extra certs from \`${file}\`: ${String(error)}`);
  }
}
