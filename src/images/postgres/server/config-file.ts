// The format of postgresql.conf. PostgreSQL: guc-file.l
import { serverText } from '../../../base/index.ts';
import { FileError, folderName, type Process, resolvePath } from '../../../linux/kernel/index.ts';
import type { Setting } from './engine-events.ts';
import type { ParsedSettings } from './server-settings.ts';
import { settingProblem } from './setting-problem.ts';

/** Returns a file's text. Throws FileError. */
export type ReadText = (path: string) => string;

const filesMax = 100;
const depthMax = 10;

const letter = 'A-Za-z_\\u0080-\\uffff';
const word = `[${letter}][${letter}\\d]*`;
const unquoted = `[${letter}][${letter}\\d.:/-]*`;
const number = '[-+]?(?:\\d*\\.\\d*(?:[Ee][-+]?\\d+)?|(?:0x[\\da-fA-F]+|\\d+)[a-zA-Z]*)';
const quoted = "'(?:[^'\\\\]|\\\\.|'')*'";
/** One token. The last choice is a character that begins none. */
const token = new RegExp(`#.*|${quoted}|${unquoted}|${number}|[^ \\t\\r]`, 'gs');
const validName = new RegExp(`^${word}(?:\\.${word})?$`);
const validValue = new RegExp(`^(?:${quoted}|${unquoted}|${number})$`, 's');
const escapes: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };

/** The settings of a file, and of those that it includes. Throws FileError if the file itself can't be read. */
export function parseConfigFile(process: Process, path: string, read: ReadText): ParsedSettings {
  const parsed: ParsedSettings = { settings: [], problems: [] };
  let fileCount = 0;

  function parseFile(file: string, depth: number): void {
    for (const [index, text] of read(file).split('\n').entries()) {
      const entry = parseLine(text);
      const place = { path: file, line: index + 1 };
      if (entry.kind === 'error') {
        const near = entry.token === undefined ? 'end of line' : `token "${entry.token}"`;
        const error = `syntax error in file "${file}" line ${place.line}, near ${near}`;
        parsed.problems.push(settingProblem({ place }, error));
      } else if (entry.kind === 'setting') {
        const setting = { name: entry.name, value: entry.value, place };
        if (/^include(?:_dir|_if_exists)?$/.test(setting.name)) include(setting, folderName(file), depth + 1);
        else parsed.settings.push(setting);
      }
    }
  }

  function include(setting: Setting, folder: string, depth: number): void {
    const target = resolvePath(folder, setting.value);
    const isFolder = setting.name === 'include_dir';
    const fail = (text: string) => parsed.problems.push(settingProblem(setting, text));
    try {
      for (const file of isFolder ? configFilesIn(process, target) : [target]) {
        if (file === setting.place?.path) fail(`configuration file recursion in "${file}"`);
        else if (depth > depthMax) fail(`could not open configuration file "${file}": maximum nesting depth exceeded`);
        else if (++fileCount <= filesMax) parseFile(file, depth);
        else fail(serverText("this lab's PostgreSQL includes at most {0} files", filesMax));
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (setting.name !== 'include_if_exists')
        fail(`could not open configuration ${isFolder ? 'directory' : 'file'} "${target}": ${error.message}`);
    }
  }

  parseFile(path, 0);
  return parsed;
}

const configFilesIn = ({ system }: Process, folder: string): readonly string[] =>
  system.files
    .list(folder)
    .filter((name) => name.endsWith('.conf') && !name.startsWith('.'))
    .sort()
    .map((name) => `${folder}/${name}`);

type Line =
  | { readonly kind: 'empty' }
  | { readonly kind: 'setting'; readonly name: string; readonly value: string }
  /** Without a token, the line ends too early. */
  | { readonly kind: 'error'; readonly token: string | undefined };

function parseLine(text: string): Line {
  const tokens = text.matchAll(token);
  const next = (): string | undefined => {
    const found = tokens.next().value?.[0];
    return found?.startsWith('#') ? undefined : found;
  };

  const name = next();
  if (name === undefined) return { kind: 'empty' };
  if (!validName.test(name)) return { kind: 'error', token: name };
  const second = next();
  const value = second === '=' ? next() : second;
  // The lexer takes a value such as pg_catalog.english for a name.
  const isValue = value !== undefined && validValue.test(value) && !(value.includes('.') && validName.test(value));
  if (!isValue) return { kind: 'error', token: value };
  const extra = next();
  if (extra !== undefined) return { kind: 'error', token: extra };
  return { kind: 'setting', name: name.toLowerCase(), value: value.startsWith("'") ? unquote(value) : value };
}

const unquote = (text: string): string =>
  text
    .slice(1, -1)
    .replace(/''|\\([0-7]{1,3})|\\(.)/gs, (_, octal?: string, char = "'") =>
      octal === undefined ? (escapes[char] ?? char) : String.fromCharCode(Number.parseInt(octal, 8)),
    );
