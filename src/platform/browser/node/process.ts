/** The one process of a tab or a Worker. Its owner may set `env`, `argv`, `stdout` and the like. */
import { onNextTick } from '../event-loop.ts';
import { ownerId } from '../files/owner.ts';
import { DesktopOnlyError } from '../refusals.ts';
import { EventEmitter } from './events.ts';

/** Any number will do. A lock file of an earlier visit names it too, but the lock itself is gone. */
const pid = 7;
const nsPerSecond = 1_000_000_000n;

const elapsedNs = (): bigint => BigInt(Math.round(performance.now() * 1e6));

function hrtime([seconds, ns]: readonly [number, number] = [0, 0]): [number, number] {
  const sinceNs = elapsedNs() - BigInt(seconds) * nsPerSecond - BigInt(ns);
  return [Number(sinceNs / nsPerSecond), Number(sinceNs % nsPerSecond)];
}

/** Only signal 0 works, which asks whether a process exists. */
function kill(target: number, signal: string | number = 'SIGTERM'): true {
  if (target !== pid) throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH', errno: -3, syscall: 'kill' });
  if (signal !== 0) throw new DesktopOnlyError('A signal to the own process');
  return true;
}

function consoleStream(fd: number, print: (text: string) => void) {
  const write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    print((typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk)).replace(/\n$/, ''));
    const done = rest.at(-1);
    if (typeof done === 'function') onNextTick(() => done());
    return true;
  };
  return Object.assign(new EventEmitter(), { fd, isTTY: false, write });
}

export const process = Object.assign(new EventEmitter(), {
  platform: 'linux',
  arch: 'x64',
  pid,
  ppid: 1,
  title: 'node',
  version: 'v24.0.0',
  versions: { node: '24.0.0', openssl: '3.5.0', v8: '13.6.0' } as Record<string, string>,
  execPath: '/usr/local/bin/node',
  execArgv: [] as string[],
  argv: [] as string[],
  allowedNodeEnvironmentFlags: new Set<string>(),
  env: { HOME: '/home/learner', PATH: '' } as Record<string, string | undefined>,
  exitCode: undefined as number | undefined,
  stdout: consoleStream(1, console.log),
  stderr: consoleStream(2, console.error),
  cwd: (): string => '/',
  umask: (): number => 0o022,
  getuid: (): number => ownerId,
  getgid: (): number => ownerId,
  uptime: (): number => performance.now() / 1000,
  hrtime: Object.assign(hrtime, { bigint: elapsedNs }),
  // A browser measures neither.
  cpuUsage: () => ({ user: 0, system: 0 }),
  memoryUsage: Object.assign(() => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }), {
    rss: () => 0,
  }),
  nextTick<Args extends unknown[]>(run: (...args: Args) => void, ...args: Args): void {
    onNextTick(args.length === 0 ? run : () => run(...args));
  },
  emitWarning: (warning: unknown): void => console.warn(warning),
  kill,
  exit(): never {
    throw new DesktopOnlyError('process.exit');
  },
});
