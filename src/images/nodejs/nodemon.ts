// nodemon: lib/cli/parse.js, lib/config/ and lib/monitor/match.js.
import {
  compileRegex,
  decodeText,
  fieldsOf,
  globBase,
  type JsonObject,
  messageOf,
  serverText,
  textOf,
} from '../../base/index.ts';
import { readDockerignore } from '../../formats/index.ts';
import { baseName, type Process } from '../../linux/kernel/index.ts';
import { words } from '../../linux/lib/index.ts';
import { quoteIfNeeded } from '../../linux/shell/index.ts';
import { restartOnChange, type WatchedCommand } from './restart-on-change.ts';

/** The spellings of each flag, by its key in nodemon.json. */
const flagsWithValue = {
  exec: '-x --exec',
  ext: '-e --ext',
  watch: '-w --watch',
  ignore: '-i --ignore',
  delay: '-d --delay',
  signal: '-s --signal',
  pollingInterval: '-P --polling-interval',
  configFile: '--config',
  cwd: '--cwd',
};
const switches = {
  quiet: '-q --quiet',
  verbose: '-V --verbose',
  legacyWatch: '-L --legacy-watch',
  exitCrash: '--exitcrash',
  runOnChangeOnly: '-C --on-change-only',
  stdin: '-I --no-stdin',
  colours: '--no-colours --no-colors',
  noUpdateNotifier: '--no-update-notifier',
  spawn: '--spawn',
};
/** All other keys get a warning. The lab always polls, and never looks for updates. */
const supportedKeys = words(`exec execMap script args nodeArgs env ext watch ignore delay quiet exitCrash configFile
  legacyWatch noUpdateNotifier $schema`);
const nodeFlagsWithValue = words(
  '-r --require --import --loader --experimental-loader --env-file --env-file-if-exists',
);
const defaultExecMap: JsonObject = { ts: 'ts-node', py: 'python' };

/** The lab's nodemon. Flags win over nodemon.json, or over `nodemonConfig` in package.json. */
export function nodemon(process: Process, args: readonly string[]): Promise<number> {
  const warn = (name: string) => process.post(2, serverText('[nodemon] {0} has no effect in this lab\n', name));
  try {
    const { flags, operands } = parseFlags(args, warn);
    const manifest = readJson(process, 'package.json') ?? {};
    const path = textOf(flags['configFile']) || 'nodemon.json';
    const file = readJson(process, path);
    if (file === undefined && 'configFile' in flags) process.post(2, `[nodemon] ${path}: No such file or directory\n`);
    const config = file ?? fieldsOf(manifest, 'nodemonConfig');
    for (const key of Object.keys(config)) if (!supportedKeys.includes(key)) warn(`"${key}"`);

    const settings = { ...config, ...flags };
    const { command, script } = chooseCommand(process, settings, operands, manifest);
    process.environment = new Map([
      ...process.environment,
      ...Object.entries(fieldsOf(settings, 'env')).map(([name, value]) => [name, String(value)] as const),
      ...(typeof command === 'string' ? process.environment : []), // as in the original, these win in a shell
      ['PATH', `${process.path('node_modules/.bin')}:${process.variable('PATH') ?? ''}`],
    ]);
    return restartOnChange(process, {
      name: 'nodemon',
      command,
      ...chooseFiles(process, settings, script),
      delayMs: Number.parseFloat(textOf(settings['delay'])) || 0,
      isQuiet: settings['quiet'] === true,
      exitsOnCrash: settings['exitCrash'] === true,
    });
  } catch (error) {
    return process.complain(`[nodemon] ${messageOf(error)}`);
  }
}

/** What nodemon does not know is for node or the script. The operands keep their `--`. */
function parseFlags(args: readonly string[], warn: (flag: string) => void): { flags: JsonObject; operands: string[] } {
  const flags: Record<string, unknown> = {};
  const operands: string[] = [];
  const rest = args.values();
  for (const arg of rest) {
    const [key] = Object.entries({ ...flagsWithValue, ...switches }).find(([, all]) => words(all).includes(arg)) ?? [];
    if (key === undefined) {
      if (arg.startsWith('--inspect')) warn(arg);
      else operands.push(arg, ...(arg === '--' ? rest : []));
      continue;
    }
    const value = key in switches ? undefined : (rest.next().value ?? '');
    if (!supportedKeys.includes(key)) warn(arg);
    else if (key === 'watch' || key === 'ignore') flags[key] = [...oneOrMany(flags[key]), value];
    else if (key === 'delay' && !value?.endsWith('ms')) flags[key] = Number.parseFloat(value ?? '') * 1000;
    else flags[key] = value ?? true;
  }
  return { flags, operands };
}

function readJson(process: Process, path: string): JsonObject | undefined {
  const { files } = process.system;
  if (files.find(process.path(path))?.node.kind !== 'file') return undefined;
  try {
    return fieldsOf(JSON.parse(decodeText(files.readFile(process.path(path))).replace(/^\uFEFF/, '')));
  } catch (error) {
    throw new Error(`Failed to parse config ${process.path(path)}\n${messageOf(error)}`);
  }
}

function chooseCommand(
  process: Process,
  settings: JsonObject,
  operands: readonly string[],
  manifest: JsonObject,
): { command: WatchedCommand['command']; script: string } {
  const exists = (path: string): boolean => process.system.files.find(process.path(path)) !== undefined;
  const end = operands.includes('--') ? operands.indexOf('--') : operands.length;
  const [before, after] = [operands.slice(0, end), operands.slice(end + 1)];
  const candidates = before.filter(
    (word, at) => !word.startsWith('-') && !nodeFlagsWithValue.includes(before[at - 1] ?? ''),
  );
  const named = candidates.find(exists) ?? candidates[0] ?? after.find((word) => exists(word) || exists(`${word}.js`));
  let script = named ?? textOf(settings['script']);
  let exec = oneOrMany(settings['exec']).join(' ');
  if (script === '' && exec === '') {
    const start = textOf(fieldsOf(manifest, 'scripts')['start']);
    script = textOf(manifest['main']) || (exists('index.js') ? 'index.js' : '');
    if (script === '' && start !== '' && !words(start).includes('nodemon')) exec = start;
    else script ||= '.';
  }
  exec ||= textOf({ ...defaultExecMap, ...fieldsOf(settings, 'execMap') }[extensionOf(script)]);

  const args = [...before, ...(named === undefined ? oneOrMany(script) : []), ...after, ...oneOrMany(settings['args'])];
  if (exec === '') return { script, command: ['node', ...oneOrMany(settings['nodeArgs']), ...args] };
  const line = exec.replace(/\{\{(filename|pwd)\}\}/g, (_, name) => (name === 'pwd' ? process.workingFolder : script));
  const appended = exec.includes('{{filename}}') ? args.filter((arg) => arg !== script) : args;
  return { script, command: [line, ...appended.map(quoteIfNeeded)].join(' ') };
}

function chooseFiles(
  process: Process,
  settings: JsonObject,
  script: string,
): Pick<WatchedCommand, 'extensions' | 'roots' | 'isWatched'> {
  const given = oneOrMany(settings['ext']).join(',') || `js,mjs,cjs,ts,json,${extensionOf(script)}`;
  const extensions = [...new Set(given.match(/[^,*\s.][^,*\s]*/g))];
  const watched = oneOrMany(settings['watch'] ?? '.').flatMap(expandBraces);
  const isIncluded = pathMatcher(process, watched);
  const isIgnored = pathMatcher(process, ['coverage', ...oneOrMany(settings['ignore']).flatMap(expandBraces)]);
  const names = watched.map(baseName);
  const hasFittingName = (path: string): boolean =>
    extensions.length === 0 || names.includes(baseName(path)) || extensions.some((end) => path.endsWith(`.${end}`));
  return {
    extensions,
    roots: watched.map((rule) => process.path(globBase(rule) || '.')),
    isWatched: (path) => hasFittingName(path) && isIncluded(path) && !isIgnored(path),
  };
}

/** A rule that begins with neither a dot nor a slash matches at any depth of the working folder. */
function pathMatcher(process: Process, rules: readonly string[]): (path: string) => boolean {
  const patterns = rules.map((rule) => process.path(/^[./]/.test(rule) ? rule : `**/${rule}`).slice(1) || '**');
  const { isIgnored: matches } = readDockerignore(patterns.join('\n'), compileRegex);
  return (path) => matches(path.slice(1));
}

/** Only the last pair, as in `*.{js,ts}`. */
function expandBraces(rule: string): readonly string[] {
  const [, before, choices, after] = /^(.*)\{([^{}]*)\}(.*)$/.exec(rule) ?? [];
  return choices?.split(',').map((choice) => `${before}${choice}${after}`) ?? [rule];
}

const oneOrMany = (value: unknown): readonly string[] => [value].flat().map(textOf).filter(Boolean);
const extensionOf = (path: string): string => /\.(\w+)$/.exec(path)?.[1] ?? '';
