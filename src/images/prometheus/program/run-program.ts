import { messageOf } from '../../../base/index.ts';
import { type FlagTable, readFlags } from '../../shared/read-flags.ts';
import type { Host } from './host.ts';
import { createLog, type Log, logLevels } from './log.ts';

/** A program of this bundle, with its help. It reads its own command line, as kingpin does. */
export interface MonitoringCommand {
  readonly summary: string;
  readonly usage: string;
  readonly details: string;
  /** True for other requests for help than -h and --help. */
  asksForHelp?(args: readonly string[]): boolean;
  /** Resolves with the exit code. */
  run(host: Host): Promise<number>;
}

export interface ProgramSpec {
  readonly name: string;
  readonly summary: string;
  readonly flags: FlagTable;
  /** The first line of the log. It says that the program is the lab's. */
  readonly notice: string;
  /** Starts serving. Returns an exit code if it can't. */
  start(host: Host, flags: Readonly<Record<string, string>>, log: Log): Promise<number | undefined> | undefined;
}

/** Makes the command of a server. Its help lists its table of flags. */
export function defineServer(spec: ProgramSpec): MonitoringCommand {
  const lines = Object.entries(spec.flags.defaults).map(([name, value]) => `  --${name}=${value}`);
  return {
    summary: spec.summary,
    usage: '[FLAG]...',
    details: ['Flags, with their defaults:', ...lines, '  --version'].join('\n'),
    run: (host) => runProgram(host, spec),
  };
}

/** What all three programs do: reads the flags, starts, and waits for a signal. Resolves with the exit code. */
async function runProgram(host: Host, spec: ProgramSpec): Promise<number> {
  const flags = readFlags(host.args, spec.flags);
  const refuse = (problem: string) => {
    host.write(2, `${spec.name}: error: ${problem}\n`);
    return 2;
  };
  if (typeof flags === 'string') return refuse(flags);
  const { version, 'log.level': level = 'info', 'log.format': format } = flags.values;
  if (!logLevels.some((known) => known === level)) return refuse(`unrecognized log level ${level}`);
  if (version === 'true') {
    host.write(1, `${spec.name}, version ${host.version} (the lab's own)\n`);
    return 0;
  }
  createLog(host, 'info', format)('info', spec.notice, { version: host.version });
  const log = createLog(host, level, format);
  if (flags.withoutEffect.length > 0)
    log('warn', 'These flags have no effect in the lab', { flags: flags.withoutEffect.join(' ') });
  const stopped = new Promise<void>((resolve) => {
    host.onSignal('TERM', resolve);
    host.onSignal('INT', resolve);
  });
  try {
    const exitCode = await spec.start(host, flags.values, log);
    if (exitCode !== undefined) return exitCode;
  } catch (error) {
    log('error', 'Fatal error', { err: messageOf(error) });
    return 1;
  }
  await stopped;
  log('info', 'See you next time!');
  return 0;
}
