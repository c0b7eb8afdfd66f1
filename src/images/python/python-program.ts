// Differences from the original, beyond those in the manual:
// - The standard library is not a folder of the container. `tkinter`, `curses`, `readline`, `resource`, `dbm` and
//   `signal.alarm` are missing. A program can't change its own user, or handle SIGQUIT. `-b`, `-d`, `-O`, `-S`, `-v`
//   and `-X` only give a warning.
import { dirname, join } from 'node:path';
import { labFullCode, lazyLoad, messageOf, notStartedText, serverText, runtimeDifferences } from '../../base/index.ts';
import type { NodeBinary, PythonIndex, World } from '../../platform/index.ts';
import type { PythonCalls } from '../nodejs/call-frames.ts';
import { ChildRun, type ProcessFiles } from '../nodejs/child-run.ts';
import { type RequestedProgram, findRequested, readRequest } from '../nodejs/node-children.ts';
import {
  type Process,
  type Program,
  type SignalName,
  signalNumbers,
  reportDifference,
} from '../../linux/kernel/index.ts';
import { becomeProgram } from '../../linux/lib/index.ts';
import { BytecodeCache } from './bytecode-cache.ts';
import { minorVersion, pythonVersion } from './python-version.ts';

/** How many Python programs the whole lab may run at a time, in pods and in Docker together. That is about 3 GiB. */
const labProgramsMax = 16;
export const labIsFullText: string = `${serverText(
  "python: this lab runs at most {0} Python programs at a time, because each takes 200 MiB of your computer's memory. Lower replicas or parallelism, or delete pods and containers that you don't need. Images such as nginx and busybox don't count",
  labProgramsMax,
)} (${labFullCode})`;
/** What the interpreter's machine code takes, which a real container shares with all others. */
const ownBytes = 256 * 1024 * 1024;
/** The Node.js that is downloaded if the lab's own has no stack switching. */
const fallbackNodeVersion = '24.19.0';

/** What the Python programs of a lab share. */
interface PythonLab {
  readonly running: Set<Process>;
  readonly bytecode: BytecodeCache;
  /** Set when the lab's own Node.js could not run Python. */
  node?: NodeBinary;
}
const labs = new WeakMap<ProcessFiles, PythonLab>();

/** The `python` program: CPython as WebAssembly, in a confined Node.js process that sees only its container. */
export function createPythonProgram(world: World, files: ProcessFiles | undefined): Program {
  return async (process) => {
    if (files === undefined) return process.complain(serverText("python: this lab can't start child processes"), 126);
    const named = process.variable('PYTHON_VERSION') ?? pythonVersion;
    if (named.startsWith('2.'))
      return process.complain(
        serverText("python: Python 2 can't run in this lab. Use an image such as python:3.13"),
        126,
      );
    const lab = labs.get(files) ?? { running: new Set(), bytecode: new BytecodeCache() };
    labs.set(files, lab);
    if (lab.running.size >= labProgramsMax) return process.complain(labIsFullText, 126);
    let end: number | RequestedProgram;
    lab.running.add(process);
    try {
      if (minorVersion(named) !== minorVersion(pythonVersion))
        reportDifference(process, runtimeDifferences.otherPython(pythonVersion, named, minorVersion(named)));
      end = await runPython(world, files, lab, process);
    } catch (error) {
      end = await process.complain(notStartedText(`python: can't run here: ${messageOf(error)}`), 126);
    } finally {
      lab.running.delete(process);
    }
    if (typeof end === 'number') return end;
    for (const name of Object.keys(signalNumbers)) process.handle(name as SignalName, undefined);
    process.environment = end.environment;
    process.workingFolder = end.workingFolder;
    const result = becomeProgram(process, end.found);
    return result === 'resident' ? process.exited : result;
  };
}

/** Resolves with the exit code, or with the program that takes this one's place. */
async function runPython(
  world: World,
  files: ProcessFiles,
  lab: PythonLab,
  process: Process,
): Promise<number | RequestedProgram> {
  const { system, args, workingFolder } = process;
  const codeFolder = join(dirname(files.preloadPath), 'python');
  const [name = ''] = args;
  const path = name.includes('/') ? name : system.findInPath(name, process.variable('PATH'), workingFolder);
  const { node } = lab;
  let next: RequestedProgram | undefined;
  let unfitVersion: string | undefined;
  const calls: PythonCalls = {
    ...indexCalls(files, process, codeFolder),
    loadBytecode: (key) => lab.bytecode.load(system.spec.imageRoot, key),
    saveBytecode: (key, bytes) => lab.bytecode.save(system.spec.imageRoot, key, bytes),
    exec(folder, request) {
      next = findRequested(system, folder, readRequest(request));
    },
    lackStackSwitching(version) {
      unfitVersion = version.slice(0, 20);
    },
  };
  const code = await new ChildRun(world, files, process).run({
    name: 'python',
    args: [process.path(path ?? '/usr/local/bin/python'), ...args],
    entryPath: join(codeFolder, 'python.js'),
    codeFolder,
    needsStackSwitching: true,
    ownBytes,
    chooseNode: async () => node,
    calls: () => calls,
  });
  if (unfitVersion === undefined) return next ?? code;
  const lack = `Python needs WebAssembly stack switching, which Node.js ${unfitVersion} does not have here`;
  if (node !== undefined || files.packages === undefined) throw new Error(lack);
  lab.node = await process.block(files.packages.fetchNode(fallbackNodeVersion, () => undefined)).catch((error) => {
    throw new Error(serverText('{0}, and Node.js 24 was not downloaded: {1}. Update VS Code', lack, messageOf(error)));
  });
  return runPython(world, files, lab, process);
}

/** pip's way to the package index. */
function indexCalls(
  { packages }: ProcessFiles,
  process: Process,
  codeFolder: string,
): Pick<PythonCalls, 'listProject' | 'fetchFile'> {
  const index = packages && lazyLoad(() => packages.pythonIndex(join(codeFolder, 'default-index.txt')));
  const ask = async <T>(request: (index: PythonIndex) => Promise<T>): Promise<T | string> => {
    if (index === undefined) return serverText('this lab has no downloads');
    return process.block(index().then(request)).catch(messageOf);
  };
  return {
    listProject: (project) => ask((one) => one.list(project)),
    fetchFile: (project, name) => ask((one) => one.fetch(project, name)),
  };
}
