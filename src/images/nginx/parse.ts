import { decodeText } from '../../base/index.ts';
import { type Process, unlessFileError } from '../../linux/kernel/index.ts';
import { matchesPattern } from '../../linux/shell/index.ts';
import {
  type Expression,
  PatternError,
  type PatternMemory,
  prepareExpression,
  type Work,
} from '../../linux/lib/index.ts';
import { directiveProblem, type Scope } from './check-directive.ts';
import { configError, NginxConfigError, type Place, systemCall } from './config-error.ts';
import { besideConfig, configPath, nginxOptions } from './invocation.ts';
import { type Cursor, readStatement } from './scanner.ts';
import { refusalOf } from './support.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[] | undefined;
  readonly file: string;
  readonly line: number;
  /** The line of its block's closing brace. */
  readonly endLine?: number;
}

/** A regular expression, which is compiled when it is first needed. */
export interface Pattern {
  (process: Process): Promise<Expression>;
  /** For each group, from the first on: its name in lower case, or ''. */
  readonly groupNames: readonly string[];
}

/** An escape, a set, or the start of a group that captures, such as `(` or `(?<name`. */
const patternPart = /\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\((?:\?P?[<'](\w+)|(?!\?))/gs;

/** Reads a regular expression of a directive. Throws NginxConfigError. */
export function readPattern(text: string, ignoresCase: boolean, directive: Directive, memory: PatternMemory): Pattern {
  try {
    const compile = prepareExpression(text, { syntax: 'perl', ignoresCase, memory });
    const groups = [...text.matchAll(patternPart)].filter(([part]) => part.startsWith('('));
    return Object.assign((process: Process) => compile(process), {
      groupNames: groups.map(([, name = '']) => name.toLowerCase()),
    });
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    throw configError(`pcre2_compile() failed: ${error.message} in "${text}"`, directive);
  }
}

/** Blocks whose lines are data, not directives. */
const tables: ReadonlySet<string> = new Set(['types', 'map', 'geo', 'split_clients', 'charset_map']);
const includeDepthMax = 50;
/** For all included files together, each time that they are included. Files can double each other's size. */
const includedLengthMax = 4 * 1024 * 1024;
/** What a file counts besides its text. */
const lengthPerFile = 400;
const blockDepthMax = 50;

/** Reads `-g`, the main file and its includes. `texts` gets each file's text by its path. Throws NginxConfigError. */
export function* parseConfig(process: Process, texts?: Map<string, string>): Work<readonly Directive[]> {
  const reading = { process, texts, includedLength: 0, includeDepth: 0, blockDepth: 0, isIngress: false };
  const main: OpenBlock = { context: 'main', args: [], seen: new Set(), directives: [] };
  yield* parseBlock(reading, { file: '', text: nginxOptions(process).directives ?? '', index: 0, line: 1 }, main, '');
  yield* parseFile(reading, configPath(process), main);
  return main.directives;
}

/** All directives at any depth, in the order of the file, without the lines of tables such as `map`. */
export function flatten(directives: readonly Directive[], all: Directive[] = []): readonly Directive[] {
  for (const directive of directives) {
    all.push(directive);
    if (directive.block !== undefined && !tables.has(directive.name)) flatten(directive.block, all);
  }
  return all;
}

/** What all files of a configuration share. */
interface Reading {
  readonly process: Process;
  readonly texts: Map<string, string> | undefined;
  includedLength: number;
  includeDepth: number;
  blockDepth: number;
  /** The lab's ingress checks its input itself, and one odd annotation must not stop all routes. */
  isIngress: boolean;
}

interface OpenBlock extends Scope {
  readonly directives: Directive[];
}

function* parseFile(reading: Reading, file: string, into: OpenBlock, includedAt?: Place): Work<void> {
  const { files } = reading.process.system;
  if (unlessFileError(() => files.find(file))?.node.kind === 'folder')
    throw new NginxConfigError(`pread() "${file}" failed (21: Is a directory)`, 'crit');
  const text = decodeText(systemCall(`open() "${file}"`, () => files.readFile(file), includedAt));
  reading.texts?.set(file, text);
  if (includedAt !== undefined) reading.includedLength += lengthPerFile + text.length;
  if (reading.includeDepth++ > includeDepthMax || reading.includedLength > includedLengthMax)
    throw new NginxConfigError(`too many includes in ${file}`);
  yield* parseBlock(reading, { file, text, index: 0, line: 1 }, into, '');
  reading.includeDepth--;
}

/** Reads directives up to `}`, or up to the end of the file. */
function* parseBlock(reading: Reading, cursor: Cursor, into: OpenBlock, until: '}' | ''): Work<void> {
  for (let count = 0; ; count++) {
    if (count % 100 === 0) yield;
    const {
      words: [name, ...args],
      end,
    } = yield* readStatement(cursor);
    if (end === until) return;
    if (name === undefined)
      throw configError(end === '}' ? 'unexpected "}"' : 'unexpected end of file, expecting "}"', cursor);
    const place = { file: cursor.file, line: cursor.line };
    const problem = reading.isIngress ? undefined : statementProblem(reading.process, name, args, end === '{', into);
    if (problem !== undefined) throw configError(problem, place);
    into.seen.add(name);
    reading.isIngress ||= name === 'lab_check_endpoints';
    const block = end === '{' ? yield* parseInner(reading, cursor, name, args, into) : undefined;
    if (name === 'include') yield* include(reading, args[0] ?? '', into, place);
    else into.directives.push({ name, args, block, ...place, endLine: cursor.line });
  }
}

function* parseInner(
  reading: Reading,
  cursor: Cursor,
  name: string,
  args: readonly string[],
  outer: Scope,
): Work<readonly Directive[]> {
  if (++reading.blockDepth > blockDepthMax)
    throw new NginxConfigError(`too many blocks in one another in ${cursor.file}`);
  const context = name === 'if' ? `${outer.context}-if` : name;
  const inner: OpenBlock = { context, args, seen: new Set(), directives: [] };
  yield* parseBlock(reading, cursor, inner, '}');
  reading.blockDepth--;
  return inner.directives;
}

function statementProblem(
  process: Process,
  name: string,
  args: readonly string[],
  hasBlock: boolean,
  scope: Scope,
): string | undefined {
  const { context } = scope;
  if (tables.has(context) && hasBlock) return 'unexpected "{"';
  if (name === 'include') {
    if (hasBlock) return 'directive "include" is not terminated by ";"';
    return args.length === 1 ? undefined : 'invalid number of arguments in "include" directive';
  }
  if (context === 'stream' || context === 'mail') return refusalOf(name, args, scope);
  if (!tables.has(context))
    return directiveProblem(process, name, args, hasBlock, scope) ?? refusalOf(name, args, scope);
  if (context !== 'map' && context !== 'geo') return undefined;
  const isValid = args.length === 1 || name === 'hostnames';
  return refusalOf(name, args, scope) ?? (isValid ? undefined : `invalid number of the ${context} parameters`);
}

function* include(reading: Reading, pattern: string, into: OpenBlock, place: Place): Work<void> {
  const path = besideConfig(reading.process, pattern);
  if (!/[*?[]/.test(path)) return yield* parseFile(reading, path, into, place);
  const folder = path.slice(0, path.lastIndexOf('/'));
  // As in glob(3), it is not an error if nothing matches.
  for (const name of unlessFileError(() => reading.process.system.files.list(folder)) ?? [])
    if (!name.startsWith('.') && (yield* matchesPattern(path.slice(folder.length + 1), name)))
      yield* parseFile(reading, `${folder}/${name}`, into, place);
}
