import { databaseDifferences } from '../../base/index.ts';
import { FileError, folderName, type Process, reportDifference } from '../../linux/kernel/index.ts';
import { fileErrorOf, scriptLinesOf, StartFailure, warnOfFlag, writeErrorIn } from '../../linux/lib/index.ts';
import { refuse } from './redis-command.ts';
import { type KnownSetting, RedisSettings, refuseSetting } from './redis-settings.ts';
import { fromUnicode, RedisError, splitLine } from './resp.ts';

const filesMax = 32;

/** A module that comes with Redis 8, such as `/usr/local/lib/redis/modules/rejson.so`. */
const bundledModule = /(?:^|\/)(?:redisbloom|redisearch|redistimeseries|rejson)\.so$/;
/** Without these lines, a server would admit clients that the user has meant to shut out. */
const unsafeToSkip = /^(?:user|aclfile|tls-port|requirepass)\b/i;
/** A setting of such a module, such as `search-timeout`. */
const moduleSetting = /^(?:search|ts|bf|cf|vset)-/;

/** Reads `redis-server [file] [--name value…]…`. Throws StartFailure. */
export async function readRedisSettings(process: Process): Promise<RedisSettings> {
  const reader = new SettingsReader(process);
  const { settings } = reader;
  const args = process.args.slice(1);
  let number = args[0]?.startsWith('--') === false ? await reader.readFile(args.shift() ?? '') : 0;
  number++; // Redis puts an empty line before those of the command line
  for (const line of linesOfArguments(args, settings)) {
    const setting = await reader.readLine(line, ++number);
    if (setting?.support === 'ignored') warnOfFlag(process, `--${setting.name}`);
  }
  if (settings.get('unixsocket') !== '') reportDifference(process, databaseDifferences.redisSocket());
  return settings;
}

/** Turns each `--name value…` into a line. From Redis 7 on, the first value of a name may begin with `--`. */
function linesOfArguments(args: readonly string[], settings: RedisSettings): string[] {
  const lines: string[] = [];
  for (const arg of args) {
    const last = lines.at(-1) ?? '';
    const awaitsValue = settings.isAtLeast('7.0') && /^(?!(?:save|sentinel)$)\S+$/i.test(last);
    if (arg.startsWith('--') && !awaitsValue) lines.push(arg.slice(2).trim());
    else
      lines.push(`${lines.pop() ?? ''} "${arg.replace(/["\\]/g, '\\$&').replace(/\n/g, '\\n').replace(/\r/g, '\\r')}"`);
  }
  return lines;
}

/** Applies the lines of a configuration. Redis: config.c, loadServerConfigFromString. */
class SettingsReader {
  readonly settings: RedisSettings;
  private readonly process: Process;
  /** The lines of `save` add up. */
  private saves = '';
  private fileCount = 0;

  constructor(process: Process) {
    this.process = process;
    this.settings = new RedisSettings(process.variable('REDIS_VERSION'));
    this.settings.set('dir', process.workingFolder);
  }

  /** Resolves with the number of its lines. */
  async readFile(path: string): Promise<number> {
    let number = 0;
    try {
      for await (const line of scriptLinesOf(this.process, path)) await this.readLine(line.trim(), ++number);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new StartFailure(`Fatal error, can't open config file '${path}': ${error.message}`);
    }
    return number;
  }

  /** Resolves with the setting that the line has changed, if any. */
  async readLine(line: string, number: number): Promise<KnownSetting | undefined> {
    if (line === '' || line.startsWith('#')) return undefined;
    try {
      const [name = '', ...values] = splitLine(fromUnicode(line)) ?? refuse('Unbalanced quotes in configuration line');
      const setting = this.settings.find(name);
      if (setting === undefined) await this.applyDirective(name.toLowerCase(), values);
      else this.applySetting(setting, values);
      return setting;
    } catch (error) {
      if (!(error instanceof RedisError)) throw error;
      const title = `*** FATAL CONFIG FILE ERROR (Redis ${this.settings.version ?? '7.0.15'}) ***`;
      const reason = error.message.replace('ERR ', '');
      if (this.process.system.spec.isLenient && !unsafeToSkip.test(line)) {
        this.process.post(2, `drydock: '${line}': ${reason}\n`);
        return undefined;
      }
      throw new StartFailure(`${title}\nReading the configuration file, at line ${number}\n>>> '${line}'\n${reason}`);
    }
  }

  private applySetting(setting: KnownSetting, values: readonly string[]): void {
    if (!setting.form.isList && values.length !== 1) refuse('wrong number of arguments');
    let value = setting.form.isList ? values.join(' ').trim().replace(/\s+/g, ' ') : (values[0] as string);
    if (setting.name === 'save') {
      this.saves = value === '' ? '' : `${this.saves} ${value}`.trim();
      value = this.saves;
    }
    const problem = pathProblem(this.process, setting.name, value);
    if (problem !== undefined) refuse(problem);
    this.settings.prepare(setting, value)();
  }

  /** A line that is not a setting of the server itself. */
  private async applyDirective(name: string, values: readonly string[]): Promise<void> {
    const [first = '', second = ''] = values;
    if (name === 'include' && values.length === 1) {
      if (++this.fileCount > filesMax) refuse(`the configuration includes more than ${filesMax} files`);
      await this.readFile(first);
      return;
    }
    if (name === 'rename-command' && values.length === 2)
      return this.settings.renameCommand(first.toLowerCase(), second.toLowerCase());
    // The image of Redis 8 loads these modules unasked. The server refuses each of their commands by name.
    const isOfModule = name === 'loadmodule' ? bundledModule.test(first) : moduleSetting.test(name);
    if (isOfModule && this.settings.isAtLeast('8.0')) return;
    if (name === 'loadmodule' || name === 'sentinel' || name === 'user') refuseSetting(name);
    refuse('Bad directive or wrong number of arguments');
  }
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
