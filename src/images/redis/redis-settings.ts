import { serverText } from '../../base/index.ts';
import { type DatabaseServer, folderName, type Process } from '../../linux/kernel/index.ts';
import { fileErrorOf, scriptLinesOf, StartFailure, warnOfFlag, writeErrorIn } from '../../linux/lib/index.ts';
import { refuse } from './redis-command.ts';
import { fromUnicode, splitLine } from './resp.ts';
import { directiveProblem, isKnownDirective } from './redis-directives.ts';

const settingsMax = 500;
const filesMax = 32;

const defaults = {
  port: '6379',
  bind: '* -::*',
  dir: '',
  dbfilename: 'dump.rdb',
  save: '3600 1 300 100 60 10000',
  appendonly: 'no',
  appendfsync: 'everysec',
  appendfilename: 'appendonly.aof',
  requirepass: '',
  masterauth: '',
  replicaof: '',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  databases: '16',
  daemonize: 'no',
  'protected-mode': 'no',
  'stop-writes-on-bgsave-error': 'yes',
};

/** Settings that would mislead without their effect. */
const refused = ['cluster-enabled', 'sentinel', 'tls-port', 'aclfile', 'user', 'loadmodule', 'include'];

/** Redis' configuration. Settings that the lab does not know are kept, but have no effect. */
export class RedisSettings {
  readonly values = new Map<string, string>(Object.entries(defaults));
  /** The commands of `rename-command`, by the name that clients send. '': that name is gone. */
  readonly renamed = new Map<string, string>();
  private hasOwnSaves = false;

  /** A server with the default `save` is a cache, although it does save now and then. */
  get role(): DatabaseServer['role'] {
    if (this.get('replicaof') !== '') return 'replica';
    return this.hasOwnSaves || this.get('appendonly') === 'yes' ? 'store' : 'cache';
  }

  get(name: keyof typeof defaults): string {
    return this.values.get(name) ?? '';
  }

  /** An empty name disables the command. Throws RedisError. */
  renameCommand(words: readonly string[]): void {
    const [from = '', to = ''] = words.map((word) => word.toLowerCase());
    if (words.length !== 2) refuse('wrong number of arguments');
    if (this.renamed.size > settingsMax) refuse('the configuration is too long');
    this.renamed.set(from, '');
    if (to !== '') this.renamed.set(to, from);
  }

  /** Throws RedisError. */
  set(given: string, value: string): void {
    const name = modernName(given);
    if (refused.includes(name) && value !== 'no' && value !== '0')
      refuse(serverText("this lab's redis does not have '{0}'", name));
    if (this.values.size > settingsMax || name.length + value.length > 4096) refuse('the configuration is too long');
    if (name === 'appendonly' && value !== 'yes' && value !== 'no') refuse("argument must be 'yes' or 'no'");
    if (name === 'port' && !isPort(value)) refuse('argument must be between 0 and 65535 inclusive');
    if (name === 'replicaof' && value !== '' && !isPort(value.split(' ')[1] ?? '')) refuse('Invalid master port');
    if (name === 'save') this.hasOwnSaves = value !== '';
    this.values.set(name, name === 'maxmemory' ? `${toByteCount(value)}` : value);
  }
}

/** The settings that the command line may name without a warning. */
export const settingNames: readonly string[] = [...Object.keys(defaults), 'include', 'rename-command'];

/** Reads `redis-server [file] [--name value…]…`. Throws RedisError, FileError or StartFailure. */
export async function readRedisSettings(process: Process): Promise<RedisSettings> {
  const settings = new RedisSettings();
  settings.set('dir', process.workingFolder);
  let saves = '';
  let number = 0;
  let fileCount = 0;
  const apply = async ([name, ...words]: readonly string[]): Promise<void> => {
    number++;
    if (name !== undefined) checkLine(process, number, name, words);
    if (name?.toLowerCase() === 'include') return readFile(words[0] ?? '');
    if (name?.toLowerCase() === 'rename-command') return settings.renameCommand(words);
    if (name === 'save') saves = words[0] === '' ? '' : `${saves} ${words.join(' ')}`.trim();
    if (name !== undefined) settings.set(name, name === 'save' ? saves : words.join(' '));
  };
  const split = (line: string) => splitLine(fromUnicode(line)) ?? refuse('Unbalanced quotes in configuration line');
  const readFile = async (path: string): Promise<void> => {
    if (++fileCount > filesMax) refuse(`the configuration includes more than ${filesMax} files`);
    for await (const line of scriptLinesOf(process, path)) await apply(/^\s*#/.test(line) ? [] : split(line));
  };
  const args = process.args.slice(1);
  if (args[0]?.startsWith('--') === false) await readFile(args.shift() ?? '');
  const lines: string[][] = [];
  for (const arg of args) {
    if (arg.startsWith('--')) lines.push(split(arg.slice(2)));
    else lines.at(-1)?.push(fromUnicode(arg));
  }
  number++; // Redis puts an empty line before those of the command line
  for (const line of lines) {
    await apply(line);
    const [name = ''] = line;
    if (!settingNames.includes(modernName(name))) warnOfFlag(process, `--${name}`);
  }
  return settings;
}

function checkLine(process: Process, number: number, given: string, values: readonly string[]): void {
  const name = modernName(given);
  const version = process.variable('REDIS_VERSION') ?? '7.0.15';
  const problem = directiveProblem(name, values, version) ?? pathProblem(process, name, values[0] ?? '');
  const line = [given, ...values].join(' ');
  if (problem === undefined) {
    if (!isKnownDirective(name))
      process.post(
        2,
        serverText(
          'The lab does not know \'{0}\'. On a real cluster this would stop Redis with "Bad directive", unless it is newer than Redis 7.0.\n',
          given,
        ),
      );
  } else
    throw new StartFailure(
      `*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\nReading the configuration file, at line ${number}\n>>> '${line}'\n${problem}`,
    );
}

function pathProblem(process: Process, name: string, path: string): string | undefined {
  const { files, spec } = process.system;
  // A distribution's package brings folders that the lab's package lacks.
  if (process.variable('REDIS_VERSION') === undefined || spec.isBuildStep) return undefined;
  if (name === 'dir') return fileErrorOf(() => files.get(`${process.path(path)}/`))?.message;
  if (name !== 'logfile' || !/^\/(?!dev\/|proc\/)/.test(path) || !fileErrorOf(() => files.checkAccess(path, 2)))
    return undefined;
  const error = writeErrorIn(process, folderName(path));
  return error && `Can't open the log file: ${error.message}`;
}

const modernName = (name: string) => name.toLowerCase().replace('slave', 'replica');

const isPort = (text: string) => /^\d{1,5}$/.test(text) && Number(text) < 65536;

function toByteCount(text: string): number {
  const [, count, unit = ' ', binary] =
    /^(\d+)([kmg])?(b)?$/.exec(text.toLowerCase()) ?? refuse('argument must be a memory value');
  return Number(count) * (binary === undefined ? 1000 : 1024) ** ' kmg'.indexOf(unit);
}
