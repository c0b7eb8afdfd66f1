import type { Packages } from '../../platform/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { becomeProgram, lazyProgram } from '../../linux/lib/index.ts';

/** The programs of the node image besides `node`, by their names. */
export function createNpmPrograms(packages: Packages | undefined): readonly (readonly [string, Program])[] {
  const managers = (['npm', 'npx', 'yarn', 'pnpm'] as const).map((name): [string, Program] => [
    name,
    lazyProgram(async () => (await import('./npm-commands.ts')).createManager(name, packages)),
  ]);
  return [
    ...managers,
    ['node-entrypoint', nodeEntrypoint],
    ['corepack', lazyProgram(async () => (await import('./corepack.ts')).corepack)],
  ];
}

/** docker-entrypoint.sh. Options, and files that are not programs, go to `node`. */
const nodeEntrypoint: Program = (process) => {
  const args = process.args.slice(1);
  const find = (command: readonly string[]) =>
    process.system.findExecutable(command, process.variable('PATH'), process.workingFolder);
  let found = find(args);
  if ('error' in found && found.error === 'no interpreter')
    return process.complain(`/usr/local/bin/docker-entrypoint.sh: 11: exec: ${args[0]}: not found`, 127);
  if ('error' in found) found = find([found.error === 'exec format error' ? '/bin/sh' : 'node', ...args]);
  if ('error' in found) return process.complain('/usr/local/bin/docker-entrypoint.sh: 11: exec: node: not found', 127);
  return becomeProgram(process, found);
};
