import { type ChildProcess as NodeChild, spawn } from 'node:child_process';
import { realpathSync } from 'node:fs';
import type { Duplex, Readable, Writable } from 'node:stream';
import { getHeapStatistics } from 'node:v8';
import { lazyLoad } from '../../base/index.ts';
import type { ChildProcess, Confinement, ForkSpec, ProcessExit, Processes } from '../world.ts';
import { readMessages } from './messages.ts';
import { probeConfinement } from './probe-confinement.ts';
import { confiningFlags, stackSwitchingFlags } from './program-flags.ts';
import { makeProgramFolder } from './program-folder.ts';
import { toByteReader, toByteWriter } from './streams.ts';
import type { System } from './systems/operating-system.ts';

/** How often the memory use of programs is measured, in ms. */
const memoryPeriodMs = 200;
/** What Node.js may use by itself in a process whose share is not measured, in bytes. */
const runtimeBytesDefault = 64 * 1024 * 1024;
/** Room for garbage, in bytes. In a real container, V8 sees the limit and collects earlier. */
const garbageBytes = 16 * 1024 * 1024;

interface Running {
  readonly child: NodeChild;
  readonly memoryBytesMax: number;
  /** What Node.js or Electron uses by itself. Undefined until it is measured. */
  runtimeBytes?: number;
  isOutOfMemory: boolean;
}

/** The path of this process's executable if it is Electron, as in desktop VS Code. */
const ownElectron = process.versions['electron'] === undefined ? undefined : process.execPath;

/** Node.js programs as child processes of this one. They run on the executable `electron`, if there is one. */
export function createProcesses(system: System, electron: string | undefined = ownElectron): Processes {
  // A plain Node.js obeys the flags that it knows, so it needs no probe.
  const executable = electron ?? process.execPath;
  const running = new Map<number, Running>();
  let watch: NodeJS.Timeout | undefined;

  const onChange = () => {
    system.killWithThis([...running.keys()]);
    if (running.size > 0) watch ??= setInterval(watchMemory, memoryPeriodMs).unref();
    else {
      clearInterval(watch);
      watch = undefined;
    }
  };
  const watchMemory = () => {
    for (const [processId, program] of running) {
      const bytesMax = program.memoryBytesMax + (program.runtimeBytes ?? runtimeBytesDefault) + garbageBytes;
      if ((system.memoryBytes(processId) ?? 0) <= bytesMax) continue;
      program.isOutOfMemory = true;
      program.child.kill('SIGKILL');
    }
  };

  const fork = (spec: ForkSpec): ChildProcess => {
    const entryPath = realpathSync(spec.entryPath); // Node.js checks permissions against real paths
    const knownFlags = spec.node === undefined ? process.allowedNodeEnvironmentFlags : new Set(spec.node.flags);
    const codeFolder = spec.codeFolder && realpathSync(spec.codeFolder);
    const args = [
      `--max-old-space-size=${spec.heapMiBMax}`,
      ...confiningFlags(knownFlags, entryPath, spec.folder.path, codeFolder, spec.confinement),
      ...(spec.needsStackSwitching === true && spec.node === undefined ? stackSwitchingFlags() : []),
      entryPath,
    ];
    const child = spawn(spec.node?.path ?? executable, args, {
      cwd: spec.folder.path,
      env: { ELECTRON_RUN_AS_NODE: '1' }, // with this variable, Electron's binary runs as Node.js; a normal Node.js ignores it
      stdio: ['pipe', 'pipe', 'pipe', 'pipe', 'pipe', 'pipe'],
      windowsHide: true,
    });
    const program: Running = { child, memoryBytesMax: spec.memoryBytesMax, isOutOfMemory: false };
    const ended = new Promise<Omit<ProcessExit, 'isOutOfMemory'>>((resolve) => {
      const end = (code: number | null, signal: string | null) => {
        if (child.pid !== undefined && running.delete(child.pid)) onChange();
        resolve({ code: code ?? undefined, signal: signal ?? undefined });
      };
      child.once('exit', end);
      child.once('error', () => end(127, null));
    });
    // One pipe for each direction: a failed write closes a pipe, and the program's last messages may still be unread.
    const [, , , messages, calls, answers] = (child.stdio ?? []) as readonly unknown[] as readonly Duplex[];
    if (!messages || !calls || !answers) throw new Error('the system refuses to start another process');
    answers.on('error', () => undefined); // the program has ended, which `exited` reports
    const silent = readMessages(messages, answers, (message) => spec.onMessage?.(message));
    const exited = Promise.all([ended, silent]).then(([exit]) => ({ ...exit, isOutOfMemory: program.isOutOfMemory }));
    if (child.pid !== undefined) {
      running.set(child.pid, program);
      onChange();
    }
    return {
      pid: child.pid ?? 0,
      entryPath,
      measureRuntime: (heapBytes) => measureRuntime(system, program, heapBytes),
      stdin: toByteWriter(child.stdin as Writable),
      stdout: toByteReader(child.stdout as Readable),
      stderr: toByteReader(child.stderr as Readable),
      calls: { reader: toByteReader(calls), writer: toByteWriter(calls) },
      send(message) {
        if (answers.writable) answers.write(`${JSON.stringify(message)}\n`);
      },
      exited,
      kill(signal) {
        if (signal !== 'SIGKILL' && !system.hasSignals) return false;
        child.kill(signal);
        return true;
      },
    };
  };

  return {
    confinement: lazyLoad<Confinement>(async () => (electron === undefined ? 'full' : probeConfinement(executable))),
    makeFolder: (parent) => makeProgramFolder(system, parent),
    fork,
    ownMemory() {
      const {
        used_heap_size: heapBytes,
        external_memory: bufferBytes,
        heap_size_limit: bytesMax,
      } = getHeapStatistics();
      return { usedBytes: heapBytes + bufferBytes, bytesMax };
    },
  };
}

function measureRuntime(system: System, program: Running, heapBytes: number): () => number | undefined {
  const bytesAbove = (baseBytes: number): number | undefined => {
    const bytes = system.memoryBytes(program.child.pid ?? 0);
    return bytes === undefined ? undefined : Math.max(0, bytes - baseBytes);
  };
  const runtimeBytes = bytesAbove(heapBytes) ?? runtimeBytesDefault;
  program.runtimeBytes = runtimeBytes;
  return () => bytesAbove(runtimeBytes);
}
