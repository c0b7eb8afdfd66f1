import { FileError, type FileSystemNode } from '../../files/inodes.ts';
import { baseName, joinPath } from '../../files/path.ts';
import type { Process, Program } from '../../process/process.ts';
import { matchesPattern } from '../../shell/glob-pattern.ts';
import { modifiedAt, sizeOf } from '../file-operands.ts';
import { hasBusybox } from '../error-messages.ts';
import { runCommand } from '../other-commands.ts';
import { printText } from '../output.ts';
import { UsageError } from '../parse-options.ts';
import { compileExpression } from '../regex/expression.ts';
import { PatternError } from '../regex/posix.ts';
import { doWork, takeStep } from '../cpu-and-memory.ts';

const findWordsMax = 500;
const batchPathsMax = 500;

interface Visited {
  readonly path: string;
  readonly node: FileSystemNode;
  isPruned?: true;
}

type Test = (file: Visited) => boolean | Promise<boolean>;

export const find: Program = async (process) => {
  const words = process.args.slice(1);
  const start = words.findIndex((word) => /^[-(!]/.test(word));
  const roots = words.splice(0, start < 0 ? words.length : start);
  if (words.length > findWordsMax) throw new UsageError('the expression is too long');
  const search = new Search(process, words);
  const test = await search.either();
  if (words.length > 0) throw new UsageError(`unrecognized: ${words[0]}`);
  const { files } = process.system;
  const visit = async (path: string, depth: number): Promise<void> => {
    await takeStep(process);
    const file: Visited = { path, node: files.get(process.path(path), false).node };
    const check = async () => {
      if (depth >= search.depthMin && (await test(file)) && !search.hasAction) await printText(process, `${path}\n`);
    };
    if (!search.deletes) await check();
    if (!file.isPruned && depth < search.depthMax && files.find(process.path(path), false)?.node.kind === 'folder')
      for (const name of files.list(process.path(path))) await visit(joinPath(path, name), depth + 1);
    if (search.deletes) await check();
  };
  let status = 0;
  for (const root of roots.length === 0 ? ['.'] : roots) {
    try {
      await visit(root, 0);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      status = await process.complain(`find: ${root}: ${error.message}`);
    }
  }
  for (const flush of search.flushes) await flush();
  return search.hasFailed ? 1 : status;
};

/** Reads find's expression, and uses up its words. Throws UsageError. */
class Search {
  depthMin = 0;
  depthMax = Infinity;
  hasAction = false;
  deletes = false;
  hasFailed = false;
  /** Each runs a command for the files that it has collected. */
  readonly flushes: (() => Promise<void>)[] = [];
  private regexType: string;
  private readonly process: Process;
  private readonly words: string[];

  constructor(process: Process, words: string[]) {
    this.process = process;
    this.words = words;
    this.regexType = hasBusybox(process) ? 'basic' : 'emacs';
  }

  async either(): Promise<Test> {
    const all: Test[] = [];
    while (!['-o', '-or', ')'].includes(this.words[0] ?? ')')) all.push(await this.one());
    const other = this.words[0] !== ')' && this.words.shift() !== undefined ? await this.either() : () => false;
    return async (file) => {
      for (const test of all) if (!(await test(file))) return other(file);
      return true;
    };
  }

  private async one(): Promise<Test> {
    const { process, words } = this;
    const name = words.shift() ?? '';
    this.hasAction ||= /^-(?:print0?|delete|exec)$/.test(name);
    switch (name) {
      case '-a':
      case '-and':
        return this.one();
      case '!':
      case '-not': {
        const test = await this.one();
        return async (file) => !(await test(file));
      }
      case '(':
        return this.either().finally(() => words.shift());
      case '-empty':
        return ({ node }) => (node.kind === 'folder' ? node.entries.size : sizeOf(node)) === 0;
      case '-prune':
        return (file) => (file.isPruned = true);
      case '-print':
      case '-print0':
        return ({ path }) => printText(process, path + (name === '-print' ? '\n' : '\0')).then(() => true);
      case '-delete':
        this.deletes = true;
        return ({ path }) => {
          if (path !== '.') process.system.files.remove(process.path(path));
          return true;
        };
      case '-exec': {
        const command = words.splice(0, words.findIndex((word) => word === ';' || word === '+') + 1);
        const isBatch = command.pop() === '+' && command.at(-1) === '{}';
        if (command.length === 0) throw new UsageError('-exec requires an argument');
        if (isBatch) return this.batch(command.slice(0, -1));
        const commandFor = (path: string) => command.map((word) => word.split('{}').join(path));
        return async ({ path }) => (await runCommand(process, commandFor(path))) === 0;
      }
      default:
        return this.withValue(name, words.shift() ?? '');
    }
  }

  /** `-exec … {} +` runs its command once for many files. */
  private batch(command: readonly string[]): Test {
    const paths: string[] = [];
    const flush = async () => {
      if (paths.length > 0 && (await runCommand(this.process, [...command, ...paths.splice(0)])) !== 0)
        this.hasFailed = true;
    };
    this.flushes.push(flush);
    return async ({ path }) => {
      if (paths.push(path) >= batchPathsMax) await flush();
      return true;
    };
  }

  private async withValue(name: string, value: string): Promise<Test> {
    const { process } = this;
    const fits = (pattern: string, text: string) => doWork(process, matchesPattern(pattern, text));
    // +n means more than n, and -n means less.
    const is = (amount: number) =>
      Math.sign(amount - Math.abs(Number.parseInt(value, 10))) === ({ '+': 1, '-': -1 }[value.slice(0, 1)] ?? 0);
    switch (name) {
      case '-name':
        return ({ path }) => fits(value, baseName(path));
      case '-iname':
        return ({ path }) => fits(value.toLowerCase(), baseName(path).toLowerCase());
      case '-path':
        return ({ path }) => fits(value, path);
      case '-type':
        return ({ node }) => ({ f: 'file', d: 'folder', l: 'link', c: 'device' })[value] === node.kind;
      case '-size':
        return ({ node }) =>
          is(Math.ceil(sizeOf(node) / ({ c: 1, k: 1024, M: 1024 ** 2, G: 1024 ** 3 }[value.slice(-1)] ?? 512)));
      case '-newer':
        return ({ node }) => modifiedAt(node) > modifiedAt(process.system.files.get(process.path(value)).node);
      case '-mtime':
        return ({ node }) => is(Math.floor((process.system.nowMs() - modifiedAt(node)) / 86_400_000));
      case '-regex':
      case '-iregex':
        return this.regex(value, name === '-iregex');
    }
    if (name === '-maxdepth') this.depthMax = Number(value);
    else if (name === '-mindepth') this.depthMin = Number(value);
    else if (name === '-regextype') this.regexType = value;
    else throw new UsageError(`unrecognized: ${name}`);
    return () => true;
  }

  private async regex(pattern: string, ignoresCase: boolean): Promise<Test> {
    const syntax = /extended|egrep|awk/.test(this.regexType)
      ? 'extended'
      : this.regexType === 'emacs'
        ? 'emacs'
        : 'basic';
    try {
      const expression = await compileExpression(this.process, pattern, { syntax, ignoresCase, whole: 'line' });
      return ({ path }) => doWork(this.process, expression.test(path));
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      throw new UsageError(`${hasBusybox(this.process) ? `bad regex '${pattern}': ` : ''}${error.message}`);
    }
  }
}
