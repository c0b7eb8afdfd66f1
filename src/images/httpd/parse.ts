// Reads Apache's files into a tree, and does what Apache does while it reads: includes, modules, variables, conditions.
import { decodeText, serverText } from '../../base/index.ts';
import { baseName, folderName, type Process, resolvePath, unlessFileError } from '../../linux/kernel/index.ts';
import { fileErrorOf, StartFailure, type Work } from '../../linux/lib/index.ts';
import { matchesPattern } from '../../linux/shell/index.ts';
import { httpdModules } from '../catalog/httpd-files.ts';

/** One line of a configuration, or a section with its lines. */
export interface Directive {
  /** In lower case. A section's begins with `<`. */
  readonly name: string;
  readonly writtenName: string;
  readonly args: readonly string[];
  readonly children: readonly Directive[];
  readonly file: string;
  readonly line: number;
}

/** What the lines so far have set, for all files of a configuration. */
export interface Reading {
  readonly process: Process;
  readonly modules: Set<string>;
  readonly defines: Map<string, string | undefined>;
  serverRoot: string;
  /** Of all files, each time that they are included. */
  length: number;
}

interface OpenSection {
  readonly head: Directive;
  readonly children: Directive[];
  readonly isSkipped: boolean;
}

const lengthMax = 1024 * 1024;
/** What a file counts besides its text. It ends a file that includes itself. */
const lengthPerFile = 4096;
const lineLengthMax = 8192;
const valueLengthMax = 1024;
const sectionDepthMax = 50;
const conditions = ['<ifmodule', '<ifdefine', '<ifversion'];

/** The message that refuses a directive, or one of its arguments. */
export function unsupported(what: string): string {
  return serverText('the lab\'s httpd does not support "{0}"', what);
}

/** Reads a text. A `.htaccess` may not change the reading. Throws StartFailure. */
export function* parseText(reading: Reading, file: string, text: string, isOverride = false): Work<Directive[]> {
  const top: Directive[] = [];
  const open: OpenSection[] = [];
  const fail = (line: number, problem: string) =>
    new StartFailure(`httpd: Syntax error on line ${line} of ${file}: ${problem}`);
  reading.length += lengthPerFile + text.length;
  if (reading.length > lengthMax) throw fail(1, serverText('the configuration is too large for the lab'));

  for (const [line, content] of linesOf(text)) {
    yield;
    const { children = top, isSkipped = false } = open.at(-1) ?? {};
    const expanded = expand(reading, content);
    const isSection = expanded.startsWith('<');
    const [writtenName = '', ...args] = splitWords(isSection ? expanded.replace(/>[^>]*$/, '') : expanded);
    const name = writtenName.toLowerCase();
    const head = { name, writtenName, args, children: [] as Directive[], file, line };
    if (name.startsWith('</')) {
      const begun = open.pop()?.head;
      if (begun === undefined) throw fail(line, `${writtenName}> without matching <${writtenName.slice(2)}> section`);
      if (begun.name.slice(1) !== name.slice(2))
        throw fail(line, `Expected </${begun.writtenName.slice(1)}> but saw ${writtenName}>`);
    } else if (isSection) {
      if (!expanded.includes('>')) throw fail(line, `${writtenName}> directive missing closing '>'`);
      if (open.length >= sectionDepthMax) throw fail(line, serverText('the configuration is too large for the lab'));
      const isCondition = conditions.includes(name);
      if (!isCondition && !isSkipped) children.push(head);
      const skips = isSkipped || (isCondition && !holds(reading, head));
      open.push({ head, children: isCondition ? children : head.children, isSkipped: skips });
    } else if (!isSkipped) {
      const problem = isOverride ? undefined : yield* execute(reading, head, children);
      if (problem !== undefined) throw fail(line, problem);
      children.push(head);
    }
  }
  const unclosed = open.at(-1)?.head;
  if (unclosed) throw fail(unclosed.line, `${file}:${unclosed.line}: ${unclosed.writtenName}> was not closed.`);
  return top;
}

/** The lines without comments, each with its number. A backslash at the end joins two lines. */
function* linesOf(text: string): Iterable<readonly [number, string]> {
  let joined = '';
  for (const [index, line] of `${text.replace(/^\uFEFF/, '')}\n`.split(/\r?\n/).entries()) {
    joined += line.replace(/\\$/, '');
    if (line.endsWith('\\')) continue;
    const whole = joined.slice(0, lineLengthMax).trim();
    joined = '';
    if (whole !== '' && !whole.startsWith('#')) yield [index + 1, whole];
  }
}

function expand({ process, defines }: Reading, line: string): string {
  return line
    .replace(
      /\$\{(\w+)\}/g,
      (whole, name: string) => (defines.get(name) ?? process.variable(name))?.slice(0, valueLengthMax) ?? whole,
    )
    .slice(0, lineLengthMax);
}

function splitWords(line: string): readonly string[] {
  return [...line.matchAll(/(["'])((?:\\.|(?!\1)[^\\])*)\1?|\S+/g)].map(([whole, quote, inside = '']) =>
    quote === undefined ? whole : inside.replaceAll(`\\${quote}`, quote),
  );
}

function holds({ process, modules, defines }: Reading, { name, args }: Directive): boolean {
  const isNegated = args[0]?.startsWith('!') === true;
  const first = args[0]?.replace(/^!/, '') ?? '';
  if (name === '<ifdefine') return defines.has(first) !== isNegated;
  if (name === '<ifmodule') {
    const module = first
      .replace(/^mod_(.*)\.c$|^(.*)_module$/, '$1$2')
      .replace(/^(event|prefork|worker)\.c$/, 'mpm_$1');
    return (module !== first && modules.has(module)) !== isNegated;
  }
  const wanted = `${args.at(-1)}.0.0`.split('.').slice(0, 3).join('.');
  const order = (process.variable('HTTPD_VERSION') ?? '').localeCompare(wanted, 'en', { numeric: true });
  return (args.length === 1 ? '=' : first).includes(order === 0 ? '=' : order < 0 ? '<' : '>') !== isNegated;
}

/** Returns what is wrong with the directive, if anything. Included lines go into `siblings`. */
function* execute(reading: Reading, { name, args }: Directive, siblings: Directive[]): Work<string | undefined> {
  const [first, second] = args;
  if (first === undefined) return undefined;
  if (name === 'define') reading.defines.set(first, second);
  if (name === 'undefine') reading.defines.delete(first);
  if (name === 'serverroot') {
    reading.serverRoot = resolvePath('/', first);
    if (kindOf(reading.process, reading.serverRoot) !== 'folder') return 'ServerRoot must be a valid directory';
  }
  if (name === 'loadmodule' && second !== undefined) return loadModule(reading, first, second);
  if (name !== 'include' && name !== 'includeoptional') return undefined;
  return yield* include(reading, resolvePath(reading.serverRoot, first), name !== 'include', siblings);
}

/** `file`, `folder` and so on. Undefined if the path leads nowhere. */
export function kindOf({ system }: Process, path: string): string | undefined {
  return unlessFileError(() => system.files.find(path))?.node.kind;
}

function loadModule({ process, modules, serverRoot }: Reading, symbol: string, file: string): string | undefined {
  const path = resolvePath(serverRoot, file);
  const name = /^\/usr\/local\/apache2\/modules\/mod_(\w+)\.so$/.exec(path)?.[1] ?? '';
  if (!httpdModules.includes(name))
    return kindOf(process, path) === undefined
      ? `Cannot load ${file} into server: ${path}: cannot open shared object file: No such file or directory`
      : unsupported(`LoadModule ${symbol}`);
  if (symbol !== `${name}_module`)
    return `Can't locate API module structure \`${symbol}' in file ${path}: ${path}: undefined symbol: ${symbol}`;
  // These run scripts without a directive of their own.
  if (name === 'cgi' || name === 'cgid') return unsupported(`LoadModule ${symbol}`);
  modules.add(name);
  return undefined;
}

function* include(reading: Reading, path: string, isOptional: boolean, into: Directive[]): Work<string | undefined> {
  const { process } = reading;
  const { files } = process.system;
  const hasWildcard = /[*?[]/.test(baseName(path));
  if (hasWildcard || kindOf(process, path) === 'folder') {
    const [folder, pattern] = hasWildcard ? [folderName(path), baseName(path)] : [path, '*'];
    const error = fileErrorOf(() => files.list(folder));
    if (error) return isOptional ? undefined : `Could not open config directory ${folder}: ${error.message}`;
    const names: string[] = [];
    for (const name of files.list(folder))
      if (!name.startsWith('.') && (yield* matchesPattern(pattern, name))) names.push(name);
    if (names.length === 0 && hasWildcard && !isOptional)
      return `No matches for the wildcard '${pattern}' in '${folder}', failing (use IncludeOptional if required)`;
    for (const name of names.sort().filter((each) => kindOf(process, `${folder}/${each}`) === 'file')) {
      const problem = yield* includeFile(reading, `${folder}/${name}`, into);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }
  return isOptional && kindOf(process, path) === undefined ? undefined : yield* includeFile(reading, path, into);
}

/** Adds the directives of a file to a list. Returns why the file can't be read, if so. Throws StartFailure. */
export function* includeFile(reading: Reading, path: string, into: Directive[]): Work<string | undefined> {
  const { files } = reading.process.system;
  const error = fileErrorOf(() => files.readFile(path));
  if (error) return `Could not open configuration file ${path}: ${error.message}`;
  for (const directive of yield* parseText(reading, path, decodeText(files.readFile(path)))) into.push(directive);
  return undefined;
}

/** The directives of a name. */
export function named(directives: readonly Directive[], ...names: readonly string[]): readonly Directive[] {
  return directives.filter(({ name }) => names.includes(name));
}

/** The first argument of the last directive of a name. */
export function setting(directives: readonly Directive[], name: string): string | undefined {
  return directives.findLast((each) => each.name === name)?.args[0];
}

/** True if the last directive of a name says On. */
export function isOn(directives: readonly Directive[], name: string): boolean {
  return setting(directives, name)?.toLowerCase() === 'on';
}
