import { serverText } from '../../../../base/index.ts';
import { baseName, type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import { readText } from './read-text.ts';

/** A file in an earlier folder hides one with its name in a later folder. */
const unitFolders = ['/etc/systemd/system', '/usr/lib/systemd/system'];
const filesMax = 16;
const wordsMax = 1000;
const restartMsMin = 1000;
const restartsAfterFailure = ['always', 'on-failure'];

/** kubelet.service as systemd has loaded it. Linux: systemd.service(5), systemd.exec(5). */
export interface Unit {
  /** The unit file, and then its drop-ins. Empty if there is no unit file. */
  readonly sources: readonly { readonly path: string; readonly text: string }[];
  /** The values in [Service], by key. */
  readonly service: ReadonlyMap<string, readonly string[]>;
  /** Lines for the journal. */
  readonly warnings: readonly string[];
  /** Why it can't be started. */
  readonly badSetting: string | undefined;
  /** Undefined: a failure is final. */
  readonly restartMs: number | undefined;
}

const exists = (files: FileSystem, path: string): boolean => unlessFileError(() => files.find(path)) !== undefined;

const dropInPaths = (files: FileSystem): readonly string[] =>
  unitFolders.flatMap((folder) =>
    (unlessFileError(() => files.list(`${folder}/kubelet.service.d`)) ?? [])
      .filter((name) => name.endsWith('.conf'))
      .map((name) => `${folder}/kubelet.service.d/${name}`),
  );

const mainPaths = (files: FileSystem): readonly string[] =>
  unitFolders.map((folder) => `${folder}/kubelet.service`).filter((path) => exists(files, path));

/** The files that change the service just by being there. */
export const unitPaths = (files: FileSystem): readonly string[] => [
  ...mainPaths(files),
  ...dropInPaths(files),
  ...['/etc/kubernetes/kubelet'].filter((path) => exists(files, path)),
];

/** Reads the unit and its drop-ins. Never throws. */
export function loadUnit(files: FileSystem): Unit {
  const [main] = mainPaths(files);
  const byName = new Map(
    dropInPaths(files)
      .toReversed()
      .map((path) => [baseName(path), path]),
  );
  const dropIns = [...byName.keys()].sort().flatMap((name) => byName.get(name) ?? []);
  const sources = (main === undefined ? [] : [main, ...dropIns.slice(0, filesMax)]).map((path) => ({
    path,
    text: unlessFileError(() => readText(files, path)) ?? '',
  }));
  const keys = ['ExecStart', 'Environment', 'EnvironmentFile', 'Restart', 'RestartSec', 'StartLimitInterval'];
  const service = new Map<string, string[]>(keys.map((key) => [key, []]));
  const warnings = sources.flatMap(({ path, text }) => readSettings(text, service).map((line) => `${path}:${line}`));
  const [, amount = '0', unit] = /^(\d{1,4}) ?(s|sec|m|min)?$/.exec(service.get('RestartSec')?.at(-1) ?? '') ?? [];
  const restartMs = Math.max(restartMsMin, Number(amount) * (unit?.startsWith('m') ? 60_000 : 1000));
  return {
    sources,
    service,
    warnings: warnings.slice(0, 20),
    badSetting: main === undefined ? undefined : commandCountProblem(service.get('ExecStart')?.length ?? 0),
    restartMs: restartsAfterFailure.includes(service.get('Restart')?.at(-1) ?? '') ? restartMs : undefined,
  };
}

/** The words of ExecStart, with the variables of now. Throws FileError if a required EnvironmentFile can't be read. */
export function commandOfUnit({ service }: Unit, files: FileSystem): readonly string[] {
  const variables = new Map((service.get('Environment') ?? []).flatMap(splitWords).map(splitAssignment));
  for (const path of service.get('EnvironmentFile')?.slice(0, filesMax) ?? []) {
    const text = path.startsWith('-') ? unlessFileError(() => readText(files, path.slice(1))) : readText(files, path);
    for (const [, line] of logicalLines(text ?? '')) {
      const [name, value] = splitAssignment(line);
      variables.set(name, splitWords(value).join(' '));
    }
  }
  // The budget keeps a long variable that is used many times from filling the memory.
  let budget = 128 * 1024;
  const variable = (name: string) => {
    const value = variables.get(name) ?? '';
    return (budget -= value.length) < 0 ? '' : value;
  };
  return splitWords(service.get('ExecStart')?.[0] ?? '')
    .flatMap((word) =>
      /^\$\w+$/.test(word)
        ? splitWords(variable(word.slice(1)))
        : word.replace(/\$\{(\w+)\}/g, (_, name: string) => variable(name)),
    )
    .slice(0, wordsMax);
}

/** The last of the unit's files and environment files that has this word. */
export function fileWithWord({ sources, service }: Unit, files: FileSystem, word: string): string | undefined {
  const environment = (service.get('EnvironmentFile') ?? []).slice(0, filesMax).map((path) => path.replace(/^-/, ''));
  return (
    environment.findLast((path) => unlessFileError(() => readText(files, path))?.includes(word)) ??
    sources.findLast(({ text }) => text.includes(word))?.path
  );
}

/** Adds a file's settings to those that `service` has a key for. Returns warnings that begin with a line number. */
function readSettings(text: string, service: Map<string, string[]>): readonly string[] {
  const warnings: string[] = [];
  let section: string | undefined;
  for (const [number, line] of logicalLines(text)) {
    const [key, value] = splitAssignment(line);
    if (line.startsWith('[')) {
      section = line.slice(1, -1);
      if (!['Unit', 'Service', 'Install'].includes(section))
        warnings.push(`${number}: Unknown section '${section}'. Ignoring.`);
    } else if (section === undefined) warnings.push(`${number}: Assignment outside of section. Ignoring.`);
    else if (!line.includes('=')) warnings.push(`${number}: Missing '=', ignoring line.`);
    else if (section !== 'Service') continue;
    else if (!service.has(key)) warnings.push(serverText('{0}: {1}= has no effect on a simulated node.', number, key));
    else if (value === '') service.set(key, []);
    else service.get(key)?.push(value);
  }
  return warnings;
}

function commandCountProblem(count: number): string | undefined {
  if (count === 1) return undefined;
  return count === 0
    ? 'Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.'
    : 'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.';
}

/** Skips comments, and joins lines that end with a backslash. */
function* logicalLines(text: string): Iterable<readonly [number: number, line: string]> {
  let start = '';
  for (const [index, raw] of `${text}\n`.split('\n').entries()) {
    const line = raw.trim();
    if (/^[#;]/.test(line)) continue;
    if (line.endsWith('\\')) start += `${line.slice(0, -1)} `;
    else {
      if (start + line !== '') yield [index + 1, start + line];
      start = '';
    }
  }
}

function splitAssignment(line: string): readonly [name: string, value: string] {
  const [name = '', ...rest] = line.split('=');
  return [name.trim(), rest.join('=').trim()];
}

const splitWords = (text: string): readonly string[] =>
  (text.match(/(?:[^\s"']+|"[^"]*"?|'[^']*'?)+/g) ?? []).map((word) => word.replace(/"([^"]*)"?|'([^']*)'?/g, '$1$2'));
