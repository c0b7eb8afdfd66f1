import type { Readable } from 'node:stream';
import type { StartMessage } from '../../../images/nodejs/node-messages.ts';
import { createStandardInput } from '../../../images/nodejs/standard-input.ts';
import { constants } from '../../../platform/browser/node/os.ts';
import { process } from '../../../platform/browser/node/process.ts';
import { ask, closeChannel, hold, post, tell } from './channel.ts';
import { exit, refuse } from './end.ts';
import { refuseMethods } from './lacking-methods.ts';
import { createConsole, createOutputStream } from './output.ts';
import { estimateUsage } from './usage.ts';

const reportedVariablesMax = 256;
const terminalMethods = 'clearLine clearScreenDown cursorTo moveCursor getColorDepth getWindowSize hasColors';

/** Makes the Worker's `process` that of the container. Returns the console that prints through it. */
export function setUpProcess(start: StartMessage): object {
  const { user, terminals } = start;
  const stdout = createOutputStream(1, terminals.includes(1));
  const stderr = createOutputStream(2, terminals.includes(2));
  for (const [label, output] of Object.entries({ 'process.stdout': stdout, 'process.stderr': stderr }))
    if ('isTTY' in output) refuseMethods(label, output, terminalMethods);
  Object.assign(process, {
    pid: start.pid,
    ppid: start.parentPid,
    execPath: start.execPath,
    argv0: 'node',
    env: createEnvironment(start),
    stdin: createInput(terminals.includes(0)),
    stdout,
    stderr,
    cwd: () => start.workingFolder,
    getuid: () => user.uid,
    geteuid: () => user.uid,
    getgid: () => user.gid,
    getegid: () => user.gid,
    getgroups: () => user.groups,
    cpuUsage: (before?: { user: number }) => ({
      user: Math.round(estimateUsage().cpuMs * 1000) - (before?.user ?? 0),
      system: 0,
    }),
    memoryUsage: Object.assign(memoryUsage, { rss: () => memoryUsage().rss }),
    emitWarning: (warning: unknown) => stderr.write(`(node:${start.pid}) Warning: ${String(warning)}\n`),
    exit,
    kill: (pid: number, signal: string | number = 'SIGTERM') => kill(pid, signal, start.ignoresSignals),
  });

  reportSignalHandlers();
  return createConsole(stdout, stderr);
}

/** Why? asks which unset variables a program has read. Only such reads reach the prototype. */
function createEnvironment({ hostname, environment }: StartMessage): object {
  const reported = new Set<string>();
  const get = (prototype: object, name: string | symbol): unknown => {
    const isNew = typeof name === 'string' && !reported.has(name) && reported.size < reportedVariablesMax;
    if (isNew && reported.add(name) && /^(?!NODE_)[A-Z]/.test(name))
      tell({ type: 'variable', name, isSet: false, seesAll: false });
    return Reflect.get(prototype, name);
  };
  return Object.setPrototypeOf({ HOSTNAME: hostname, ...environment }, new Proxy({}, { get }));
}

function createInput(isTerminal: boolean): Readable {
  const input = createStandardInput({
    ask(make, onAnswer) {
      let request = 0;
      // Inside a promise, the error of a listener would count as a rejection.
      void ask((id) => make((request = id))).then((answer) => process.nextTick(onAnswer, answer));
      return request;
    },
    hold,
    tell,
  });
  const terminal = { isTTY: true, setRawMode: () => refuse('process.stdin.setRawMode') };
  return Object.assign(input, isTerminal && terminal);
}

/** The runtime kills a program that does not handle a signal. So that also works in an endless loop. */
function reportSignalHandlers(): void {
  const report = (name: string | symbol, isHandled: boolean) => {
    if (typeof name === 'string' && /^SIG[A-Z]/.test(name))
      post({ type: 'notice', call: ['handleSignal', name, isHandled] });
  };
  process.on('newListener', (name: string | symbol) => report(name, true));
  process.on('removeListener', (name: string | symbol) => report(name, process.listenerCount(name) > 0));
}

function kill(pid: number, signal: string | number, ignoresUnhandled: boolean): true {
  if (pid !== process.pid) refuse('process.kill');
  if (signal === 0) return true;
  const [name, number] = Object.entries(constants.signals).find((each) => each.includes(signal)) ?? [];
  if (name === undefined || number === undefined) throw new TypeError(`Unknown signal: ${signal}`);
  if (name === 'SIGKILL' || (process.listenerCount(name) === 0 && !ignoresUnhandled)) closeChannel(128 + number);
  else setImmediate(() => process.emit(name, name));
  return true;
}

function memoryUsage(): NodeJS.MemoryUsage {
  const { heapBytes, bufferBytes } = estimateUsage();
  const buffers = { external: bufferBytes, arrayBuffers: bufferBytes };
  return { rss: heapBytes + bufferBytes, heapTotal: heapBytes, heapUsed: heapBytes, ...buffers };
}
