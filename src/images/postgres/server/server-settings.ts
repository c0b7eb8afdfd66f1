import { serverText } from '../../../base/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import { StartFailure } from '../../../linux/lib/index.ts';
import type { Problem, Setting } from './engine-events.ts';

/** The values of parameters, by their names in lower case. */
export type Settings = ReadonlyMap<string, string>;

/** What a command line or a file sets, in order, and what is wrong with it. */
export interface ParsedSettings {
  readonly settings: Setting[];
  readonly problems: Problem[];
}

// PostgreSQL: PostmasterMain
const flagsWithValue: ReadonlyMap<string, string> = new Map([
  ['B', 'shared_buffers'],
  ['D', 'data_directory'],
  ['h', 'listen_addresses'],
  ['k', 'unix_socket_directories'],
  ['N', 'max_connections'],
  ['p', 'port'],
  ['S', 'work_mem'],
]);
const switches: ReadonlyMap<string, Setting> = new Map([
  ['e', { name: 'datestyle', value: 'euro' }],
  ['E', { name: 'log_statement', value: 'all' }],
  ['F', { name: 'fsync', value: 'off' }],
  ['i', { name: 'listen_addresses', value: '*' }],
  ['l', { name: 'ssl', value: 'on' }],
]);
const refusedFlag = /^-(?:[bCfjOPrsTtW]|-(?:boot|check|describe-config|single)$)/;
const tryHelp = 'Try "postgres --help" for more information.';

/** The parameters of the command line. */
export function parseCommandLine({ args }: Process): ParsedSettings {
  const parsed: ParsedSettings = { settings: [], problems: [] };
  const fail = (text: string, report: string) => parsed.problems.push({ text, report });
  const words = args.slice(1);

  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const letter = word.charAt(1);
    const rest = word.slice(2);
    const named = flagsWithValue.get(letter);
    const switched = switches.get(letter);
    if (!/^-./s.test(word)) fail(`invalid argument: "${word}"`, `postgres: invalid argument: "${word}"\n${tryHelp}`);
    else if (refusedFlag.test(word)) {
      const text = serverText("this lab's PostgreSQL does not have the option {0}", word);
      fail(text, `postgres: ${text}`);
    } else if (switched !== undefined) {
      parsed.settings.push(switched);
      if (rest !== '') words.unshift(`-${rest}`);
    } else if (named !== undefined || 'cd-'.includes(letter)) {
      const value = rest || words.shift();
      if (value === undefined) {
        const text = `option requires an argument -- '${letter}'`;
        fail(text, `postgres: ${text}\n${tryHelp}`);
      } else if (named !== undefined) parsed.settings.push({ name: named, value });
      else if (letter === 'd') parsed.settings.push({ name: 'log_min_messages', value: debugLevel(value) });
      else if (value.includes('=')) parsed.settings.push(parseAssignment(value));
      else {
        const text = `${letter === 'c' ? '-c ' : '--'}${value} requires a value`;
        fail(text, `FATAL:  ${text}`);
      }
    } else fail(`invalid option -- '${letter}'`, `postgres: invalid option -- '${letter}'\n${tryHelp}`);
  }
  return parsed;
}

const debugLevel = (level: string): string => (Number(level) > 0 ? `debug${Math.min(Number(level), 5)}` : 'notice');

function parseAssignment(text: string): Setting {
  const at = text.indexOf('=');
  return { name: text.slice(0, at).toLowerCase().replaceAll('-', '_'), value: text.slice(at + 1) };
}

/** The server's port. Throws StartFailure. */
export function portOf(process: Process, settings: Settings): number {
  const port = settings.get('port') ?? (process.variable('PGPORT') || '5432');
  if (Number.isInteger(Number(port))) return Number(port);
  throw new StartFailure(`FATAL:  invalid value for parameter "port": "${port}"`);
}

/** The addresses to listen on. */
export function listenAddresses(settings: Settings): readonly string[] {
  const addresses =
    (settings.get('listen_addresses') ?? 'localhost').replace(/localhost|::1\b/g, '127.0.0.1').match(/[^\s,'"]+/g) ??
    [];
  return addresses.some((address) => /^(?:\*|::|0\.0\.0\.0)$/.test(address)) ? ['0.0.0.0'] : [...new Set(addresses)];
}
