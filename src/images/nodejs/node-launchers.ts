import type { Process, Program } from '../../linux/kernel/index.ts';
import { nodemon } from './nodemon.ts';
import { restartOnChange } from './restart-on-change.ts';

/**
 * The lab's own program for a `node` command line that would only start another program: nodemon, cross-env and
 * `node --watch`. The real ones would each take one more Node.js process. Returns undefined for all other command lines.
 */
export function launcherFor([, first = '', ...rest]: readonly string[]): Program | undefined {
  if (first === '--watch') return (process) => watch(process, rest);
  if (first.endsWith('bin/nodemon')) return (process) => nodemon(process, rest);
  if (!first.endsWith('bin/cross-env')) return undefined;
  return (process) => {
    process.args = ['env', ...rest];
    return process.system.host.programs.get('env')?.(process) ?? 127;
  };
}

function watch(process: Process, args: readonly string[]): Promise<number> {
  const extensions = ['js', 'mjs', 'cjs', 'ts'];
  return restartOnChange(process, {
    name: 'node --watch',
    command: ['node', ...args],
    extensions,
    roots: [process.workingFolder],
    isWatched: (path) => extensions.some((extension) => path.endsWith(`.${extension}`)),
  });
}
