import { decodeText, serverText } from '../../../base/index.ts';
import { FileError, type Process } from '../../../linux/kernel/index.ts';
import { StartFailure } from '../../../linux/lib/index.ts';
import { parseConfigFile, type ReadText } from './config-file.ts';
import { exists, hasDatabase } from './data-folder.ts';
import type { Configuration, HbaFile, Problem, Setting } from './engine-events.ts';
import { formerHbaFile, formerText, isUncheckedData, warnOfProblems } from './migrations/unchecked-data.ts';
import { type ParsedSettings, parseCommandLine, type Settings } from './server-settings.ts';
import { judgeSetting } from './setting-limits.ts';

/** A server's command line and files, as they are now. */
export interface ServerConfiguration {
  /** The valid settings. */
  readonly settings: Settings;
  /** What the engine has still to check. */
  readonly forEngine: Configuration;
  readonly problems: readonly Problem[];
  /** The settings that only tune, and that the engine does not get. */
  readonly ignored: readonly Setting[];
}

const fileBytesMax = 256 * 1024;

/** Reads a server's settings and its pg_hba.conf. The data folder may still be empty. */
export function readConfiguration(process: Process, data: string): ServerConfiguration {
  const { settings: given, problems } = readSettings(process, data);
  const latest = [...new Map(given.map((setting) => [setting.name, setting])).values()];
  const values = valuesOf(latest);
  const settings: Setting[] = [];
  const ignored: Setting[] = [];
  for (const setting of latest) {
    const verdict = judgeSetting(process, data, setting, values);
    if (verdict.kind === 'problem') problems.push(verdict.problem);
    else if (verdict.kind === 'ignored') ignored.push(setting);
    else settings.push(setting);
  }

  const path = process.path(values.get('hba_file') ?? `${data}/pg_hba.conf`);
  let hbaFile: HbaFile | undefined;
  if (isUncheckedData(process, data)) hbaFile = formerHbaFile(process, path);
  else if (values.has('hba_file') || hasDatabase(process, data)) {
    const read = tryToRead(() => readText(process, path));
    if (read instanceof FileError) {
      const text = `could not open file "${path}": ${read.message}`;
      problems.push({ text, report: `LOG:  ${text}\nFATAL:  could not load ${path}` });
    } else hbaFile = { path, text: read };
  }
  return { settings: valuesOf(settings), forEngine: { settings, hbaFile }, problems, ignored };
}

/** Throws StartFailure with the first problem of a start. */
export function refuseProblems(process: Process, data: string, problems: readonly Problem[]): void {
  if (isUncheckedData(process, data)) warnOfProblems(process, problems);
  else if (problems[0] !== undefined) throw new StartFailure(problems[0].report);
}

const valuesOf = (settings: readonly Setting[]): Settings => new Map(settings.map(({ name, value }) => [name, value]));

/** A later setting overrides an earlier one. */
function readSettings(process: Process, data: string): ParsedSettings {
  const commandLine = parseCommandLine(process);
  const named = valuesOf(commandLine.settings).get('config_file');
  const main = process.path(named ?? `${data}/postgresql.conf`);
  const automatic = `${data}/postgresql.auto.conf`;
  const isUnchecked = isUncheckedData(process, data);
  const read: ReadText = (path) => {
    const text = readText(process, path);
    const isInData = path === automatic || path === `${data}/postgresql.conf`;
    return isUnchecked && isInData && (named === undefined || path !== main) ? formerText(path, text) : text;
  };

  const paths = [
    ...(named !== undefined || hasDatabase(process, data) ? [main] : []),
    ...(exists(process, automatic) ? [automatic] : []),
  ];
  const files = paths.map((path): ParsedSettings => {
    const parsed = tryToRead(() => parseConfigFile(process, path, read));
    if (!(parsed instanceof FileError)) return parsed;
    const text = `could not access the server configuration file "${path}": ${parsed.message}`;
    return { settings: [], problems: [{ text, report: `postgres: ${text}` }] };
  });
  return {
    settings: [...files, commandLine].flatMap(({ settings }) => settings),
    problems: [commandLine, ...files].flatMap(({ problems }) => problems),
  };
}

function readText(process: Process, path: string): string {
  const bytes = process.system.files.readFile(path);
  if (bytes.length <= fileBytesMax) return decodeText(bytes);
  throw new StartFailure(
    `FATAL:  ${serverText("this lab's PostgreSQL reads at most {0} KiB of {1}", fileBytesMax / 1024, path)}`,
  );
}

function tryToRead<T>(read: () => T): T | FileError {
  try {
    return read();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}
