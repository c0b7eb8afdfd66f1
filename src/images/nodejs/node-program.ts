// Differences from the original, beyond those in the manual:
// - Of Node.js' own options, only those that the lab's `node --help` lists have an effect. An option that Node.js does
//   not know ends it with `bad option` and code 9. In images of other versions than 24, the options of all versions
//   pass.
// - SIGUSR1 never opens the debugger, which would listen on your computer's loopback.
// - A worker thread is a child process with messages and `workerData`, but without shared memory or a MessagePort.
// - `process.platform`, `os` and `path` are those of Linux on every computer.
// - Call sites that a program gets through `Error.prepareStackTrace` have a folder of the computer before their paths.
// - `import` may not find a module that was written after the program started.
// - Unix sockets are not files, and are private to their program. `dgram` has no multicast.
import { labFullCode, messageOf, notStartedText, serverText } from '../../base/index.ts';
import type { World } from '../../platform/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { defineCommand, doWork } from '../../linux/lib/index.ts';
import { ChildRun, type ProcessFiles } from './child-run.ts';
import { type CodeFolder, CodeFolders, findCode } from './code-folders.ts';
import { copyingLateModules } from './late-modules.ts';
import { needsNextCompiler, nextAdvice } from './nextjs.ts';
import { launcherFor } from './node-launchers.ts';
import { pipeVariable } from './node-messages.ts';
import { chooseNode } from './node-versions.ts';

/** How many Node.js programs one container may run at a time. Each takes 50 MiB of the machine, or more. */
const programsMax = 16;
/** How many the whole lab may run at a time, in pods and in Docker together. That is over 3 GiB. */
const labProgramsMax = 64;
export const labIsFullText: string = `${serverText(
  "node: this lab runs at most {0} Node.js programs at a time, because each takes 50 MiB of your computer's memory. Lower replicas or parallelism, or delete pods and containers that you don't need. Images such as nginx and busybox don't count",
  labProgramsMax,
)} (${labFullCode})`;
/** All runtimes of a lab share one ProcessFiles. */
const labPrograms = new WeakMap<ProcessFiles, Set<Process>>();
/** The running programs, each with the copy of its modules while it has one. */
const nodeProcesses = new WeakMap<Process, CodeFolder | undefined>();

/** The `node` program. It runs as a child process of this machine, but uses the pod's network. */
export function createNodeProgram(world: World, files: ProcessFiles | undefined): Program {
  return defineCommand({
    summary: 'Run JavaScript from a file, the input or a prompt',
    usage: '[OPTION]... [FILE | -] [ARGUMENT]...',
    details: `Before FILE:
  -e, --eval CODE       Run this code
  -p, --print CODE      Run this code, and print its value
  -r, --require MODULE  Load a module first
  --env-file FILE       Read variables from a file
  --watch               Restart when the code changes. It must come first
  -v, --version         Show the version`,
    syntax: 'operands',
    helpFlags: '-h',
    run(process) {
      if (files === undefined)
        return process.complain(
          "node: no folder is set for Node.js programs (processFiles), so they can't run here",
          126,
        );
      if (needsNextCompiler(process)) return process.complain(nextAdvice);
      const launcher = launcherFor(process.args);
      if (launcher !== undefined) return launcher(process);
      if (process.system.processes.filter((other) => nodeProcesses.has(other)).length >= programsMax)
        return process.complain(
          notStartedText(
            serverText('node: a container of this lab can run {0} Node.js programs at a time', programsMax),
          ),
          126,
        );
      const running = labPrograms.get(files) ?? new Set();
      if (running.size >= labProgramsMax) return process.complain(labIsFullText, 126);
      labPrograms.set(files, running.add(process));
      process.onExit(() => running.delete(process));
      nodeProcesses.set(process, undefined);
      return runNode(world, files, process);
    },
  });
}

/** All runtimes of a lab share the copies of code. */
const codeFolders = new WeakMap<ProcessFiles, CodeFolders>();

async function runNode(world: World, files: ProcessFiles, process: Process): Promise<number> {
  let args: readonly string[] = process.args.slice(1);
  if (args[0]?.startsWith('-') === true || process.environment.has('NODE_OPTIONS')) {
    const { checkNodeOptions } = await process.block(import('./node-options.ts'));
    const checked = checkNodeOptions(process.args, process.environment);
    if ('errors' in checked) return process.complain(checked.errors.join('\n'), 9);
    args = checked.args;
  }
  const folders = codeFolders.get(files) ?? new CodeFolders(world.processes, files.rootFolder);
  codeFolders.set(files, folders);
  // A forked child and its parent tell each other paths of modules, so they need the same copy.
  const parent = process.environment.has(pipeVariable) ? process.parent : undefined;
  const code =
    (parent && nodeProcesses.get(parent))?.share() ??
    folders.take(await doWork(process, findCode(process.system.files)), process.system.spec.id);
  nodeProcesses.set(process, code);
  try {
    return await new ChildRun(world, files, process).run({
      name: 'node',
      args,
      entryPath: files.preloadPath,
      codeFolder: code.folder.then(({ path }) => path),
      filled: code.filled,
      chooseNode: () => chooseNode(files.packages, process),
      calls: (fileCalls) => copyingLateModules(fileCalls, code),
      onGone() {
        nodeProcesses.delete(process);
        code.release();
      },
    });
  } catch (error) {
    return process.complain(notStartedText(`node: can't run here: ${messageOf(error)}`), 126);
  }
}
