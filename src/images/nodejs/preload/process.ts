import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import util from 'node:util';
import type { StartMessage } from '../node-messages.ts';
import { createStandardInput } from '../standard-input.ts';
import { ask, hold, tell } from './channel.ts';
import { signalOther } from './children.ts';
import { call, fileError } from './fs/call-runtime.ts';
import { place } from './place.ts';

/** Parts of `process` that Node.js does not document. */
interface HiddenProcess {
  _kill(pid: number, signal: number): number;
  _debugProcess(pid: number): void;
  loadEnvFile?(file?: string): void;
}
const hidden = process as unknown as HiddenProcess;
const realPid = process.pid;
const noSuchProcess = -(os.constants.errno.ESRCH ?? 3);

/** Variables that Windows needs to find its own libraries. */
const systemVariables = new Set(['SystemRoot']);

/**
 * Shows the program its process as it is in the container: number, name, environment and working folder. The program
 * can send signals only to processes of the container.
 */
export function patchProcess(message: StartMessage): void {
  for (const name of Object.keys(process.env)) if (!systemVariables.has(name)) delete process.env[name];
  Object.assign(process.env, { HOSTNAME: message.hostname, ...message.environment });
  reportUnsetVariables();
  if (message.environment['TZ'] === undefined) useTimeZone(message.timeZone.id);
  process.execPath = message.execPath;
  process.argv[0] = process.execPath;
  process.execArgv = [];
  const values = { pid: message.pid, ppid: message.parentPid };
  for (const [name, value] of Object.entries(values)) Object.defineProperty(process, name, { value, enumerable: true });

  let stdin: unknown;
  const getInput = () => (stdin ??= createStandardInput({ ask, hold, tell }));
  Object.defineProperty(process, 'stdin', { get: getInput, enumerable: true, configurable: true });

  const { uid, gid, groups } = message.user;
  const ids = { getuid: uid, geteuid: uid, getgid: gid, getegid: gid, getgroups: groups };
  for (const [name, value] of Object.entries(ids))
    Object.defineProperty(process, name, { value: () => value, configurable: true, writable: true });

  process.cwd = () => path.posix.normalize(place.workingFolder);
  process.chdir = (target) => {
    if (!fs.statSync(target).isDirectory()) throw fileError('ENOTDIR', 'chdir', target);
    call('access', target, fs.constants.X_OK);
    place.workingFolder = call('realpath', target);
  };
  if (hidden.loadEnvFile !== undefined)
    hidden.loadEnvFile = (file = '.env') => {
      for (const [name, value] of Object.entries(util.parseEnv(fs.readFileSync(file, 'utf8'))))
        process.env[name] ??= value;
    };

  // process.kill calls _kill. With signals, a program could end the cluster's process or open its debugger.
  const kill = hidden._kill.bind(process);
  hidden._kill = (pid, signal) => {
    if (pid !== 0 && pid !== message.pid) return signalOther(pid, signal);
    // In Linux, PID 1 ignores signals that it does not handle.
    const name = (['SIGTERM', 'SIGINT', 'SIGHUP'] as const).find((each) => os.constants.signals[each] === signal);
    if (message.ignoresSignals && name !== undefined && process.listenerCount(name) === 0) return 0;
    if (signal !== os.constants.signals.SIGUSR1) return kill(realPid, signal);
    process.emit('SIGUSR1', 'SIGUSR1');
    return 0;
  };
  const refuse = () => {
    throw Object.assign(new Error('kill ESRCH'), { errno: noSuchProcess, code: 'ESRCH', syscall: 'kill' });
  };
  hidden._debugProcess = refuse;
  os.setPriority = (...args: [number, number] | [number]) => {
    if (args.length === 2 && args[0] !== 0 && args[0] !== message.pid) refuse();
  };

  tellSignalHandlers();
}

/**
 * Tells the runtime which signals the program handles. On systems without signals, the runtime ends a program that does
 * not handle one.
 */
function tellSignalHandlers(): void {
  const tellOf = (name: string | symbol, isHandled: boolean) => {
    if (typeof name === 'string' && /^SIG[A-Z]/.test(name)) call('handleSignal', name, isHandled);
  };
  process.on('newListener', (name: string | symbol) => tellOf(name, true));
  process.on('removeListener', (name: string | symbol) => tellOf(name, process.listenerCount(name) > 0));
}

/** Only TZ makes Node.js leave the machine's time zone. The program does not see that variable until it sets it. */
function useTimeZone(id: string): void {
  if (id === 'UTC' && [0, 6].every((month) => new Date(2025, month).getTimezoneOffset() === 0)) return;
  process.env['TZ'] = id;
  let hiddenName: string | undefined = 'TZ';
  process.env = new Proxy(process.env, {
    get: (env, name) => (name === hiddenName ? undefined : Reflect.get(env, name)),
    has: (env, name) => name !== hiddenName && name in env,
    ownKeys: (env) => Reflect.ownKeys(env).filter((name) => name !== hiddenName),
    getOwnPropertyDescriptor: (env, name) =>
      name === hiddenName ? undefined : Reflect.getOwnPropertyDescriptor(env, name),
    set(env, name, value) {
      if (name === hiddenName) hiddenName = undefined;
      return Reflect.set(env, name, value);
    },
  });
}

const reportedVariablesMax = 256;

/** Only reads of unset variables reach the prototype. A Proxy of `process.env` would see all, but cannot be cloned. */
function reportUnsetVariables(): void {
  const reported = new Set<string>();
  const get = (prototype: object, name: string | symbol, receiver: unknown): unknown => {
    const isNew = typeof name === 'string' && !reported.has(name) && reported.size < reportedVariablesMax;
    if (isNew && reported.add(name) && /^(?!NODE_|DRYDOCK_|WATCH_REPORT_)[A-Z]/.test(name))
      tell({ type: 'variable', name, isSet: false, seesAll: false });
    return Reflect.get(prototype, name, receiver);
  };
  Object.setPrototypeOf(process.env, new Proxy(Object.getPrototypeOf(process.env), { get }));
}
