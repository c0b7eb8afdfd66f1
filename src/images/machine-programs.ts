import { desktopOnlyExitCode, desktopOnlyText, serverText, type TrustHold } from '../base/index.ts';
import type { ToolName } from './cluster-tools/tool-program.ts';
import { deferredProgram } from './deferred-program.ts';
import { createNodeProgram } from './nodejs/node-program.ts';
import { createNpmPrograms } from './npm/npm-programs.ts';
import { type Program, refusedProgram, withTrustHold } from '../linux/kernel/index.ts';
import { lazyProgram } from '../linux/lib/index.ts';
import type { World } from '../platform/index.ts';
import type { ProcessFiles } from './nodejs/child-run.ts';

interface MachineSpec {
  readonly world: World;
  readonly options?: {
    readonly untrusted?: boolean;
    readonly trustHold?: TrustHold;
    readonly processFiles?: ProcessFiles;
  };
}

/** The programs that need the machine: they run real processes. */
export function machinePrograms({ world, options }: MachineSpec): ReadonlyMap<string, Program> {
  const files = options?.processFiles;
  const postgres = lazyProgram(async () =>
    (await import('./postgres/server/postgres-program.ts')).createPostgresProgram(world, files),
  );
  const python = lazyProgram(async () =>
    (await import('./python/python-program.ts')).createPythonProgram(world, files),
  );
  const dump = lazyProgram(async () =>
    (await import('./postgres/server/dump-program.ts')).createDumpProgram(world, files),
  );
  const tool = (name: ToolName) =>
    lazyProgram(async () => (await import('./cluster-tools/tool-program.ts')).createToolProgram(name, world, files));
  const jq: Program = (process) =>
    files?.jq?.(process) ?? process.complain(serverText("jq: this lab can't start threads"), 126);
  const programs = new Map([
    ...createNpmPrograms(files?.packages),
    ['node', deferredProgram(() => createNodeProgram(world, files))],
    ['jq', jq],
    ['python', python],
    ['postgres', postgres],
    ['pg_dump', dump],
    ['kubectl', tool('kubectl')],
    ['helm', tool('helm')],
    ['etcdctl', tool('etcdctl')],
    ['etcdutl', tool('etcdutl')],
  ]);
  for (const name of world.processes.desktopOnlyPrograms ?? [])
    programs.set(name, (process) => process.complain(desktopOnlyText(name), desktopOnlyExitCode));
  for (const [name, program] of programs) {
    if (name === 'node-entrypoint') continue; // it also starts shells and scripts
    if (options?.untrusted === true) programs.set(name, refusedProgram);
    else if (options?.trustHold !== undefined) programs.set(name, withTrustHold(program, options.trustHold));
  }
  return programs;
}
