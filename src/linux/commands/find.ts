import { FileError, type FileSystemNode } from '../kernel/files/inodes.ts';
import { baseName, isDotName, joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { matchesPattern } from '../shell/glob-pattern.ts';
import { attempt, modifiedAt, reportFailure, sizeOf, typeLetter } from '../lib/file-operands.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { isAboveLearnerFolders, isProtected, protectionError } from '../lib/learner-folders.ts';
import { runCommand } from '../lib/other-commands.ts';
import { printText } from '../lib/output.ts';
import { checkAppletFlag, defineCommand, UsageError } from '../lib/command/index.ts';
import { compileExpression } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { doWork, takeStep } from '../lib/cpu-and-memory.ts';
import { isUtf8Locale } from '../lib/locale.ts';
import { helpTable } from '../lib/command/help.ts';

const findWordsMax = 500;
const batchPathsMax = 500;

const anything = /^/;

interface Primary {
  readonly placeholder?: string;
  /** The form of its value, if that is one word. */
  readonly form?: RegExp;
  readonly help: string;
}

/** The tests, options and actions of an expression. */
const primaries: ReadonlyMap<string, Primary> = new Map(
  Object.entries({
    '-name': { placeholder: 'GLOB', form: anything, help: 'The name matches' },
    '-iname': { placeholder: 'GLOB', form: anything, help: 'The name matches, in upper or lower case' },
    '-path': { placeholder: 'GLOB', form: anything, help: 'The whole path matches' },
    '-regex': { placeholder: 'REGEX', form: anything, help: 'The whole path matches' },
    '-iregex': { placeholder: 'REGEX', form: anything, help: 'The whole path matches, in upper or lower case' },
    '-type': {
      placeholder: 'TYPE',
      form: /^[fdlcbps](?:,[fdlcbps])*$/,
      help: 'It is a file (f), directory (d) or link (l)',
    },
    '-size': { placeholder: 'N[ckMG]', form: /^[-+]?\d+[bcwkMG]?$/, help: 'It has this size, more (+N) or less (-N)' },
    '-mtime': { placeholder: 'N', form: /^[-+]?\d+(?:\.\d+)?$/, help: 'It is N days old, older (+N) or newer (-N)' },
    '-newer': { placeholder: 'FILE', form: anything, help: 'It was modified after FILE' },
    '-empty': { help: 'It is an empty file or directory' },
    '-maxdepth': { placeholder: 'N', form: /^\d+$/, help: 'Go at most N levels down' },
    '-mindepth': { placeholder: 'N', form: /^\d+$/, help: 'Begin N levels down' },
    '-regextype': {
      placeholder: 'TYPE',
      form: /^(?:emacs|findutils-default|s?ed|e?grep|(?:gnu-)?awk|posix-(?:awk|basic|egrep|extended|minimal-basic))$/,
      help: 'Choose the syntax of REGEX, such as posix-extended',
    },
    '-print': { help: 'Print the path (default)' },
    '-print0': { help: 'Print the path and a NUL byte' },
    '-prune': { help: "Don't enter this directory" },
    '-delete': { help: 'Remove it' },
    '-exec': {
      placeholder: 'COMMAND \\;',
      help: 'Run COMMAND, with the path in place of {}. End with {} + to pass many paths at once',
    },
  }),
);

/** Commands after -exec that the guard of the learner's folders treats like -delete. */
const destructiveCommand = /(?:^|[\s/;&|])(?:rm|rmdir|mv|truncate|chmod|gzip|shred|unlink|sed -\w*i\S*)(?:\s|$)/;

interface Visited {
  readonly path: string;
  readonly node: FileSystemNode;
  /** From before -delete has emptied the folder. */
  readonly modifiedAtMs: number;
  isPruned?: true;
}

type Test = (file: Visited) => boolean | Promise<boolean>;

export const find = defineCommand({
  summary: 'Search directories for files',
  usage: '[PATH]... [EXPRESSION]',
  syntax: 'operands',
  details: helpTable('Expressions:', [
    ...Array.from(primaries, ([name, { placeholder = '', help }]) => [`${name} ${placeholder}`, help] as const),
    ['A B', 'Both hold; also with -a or -and between them'],
    ['A -o B', 'One of them holds; also -or'],
    ['! A', 'A does not hold; also -not'],
    ['\\( A \\)', 'Group expressions'],
  ]),
  async run(process, _flags, operands) {
    const words = [...operands];
    const start = words.findIndex((word) => /^(?:-.|[(!]$)/.test(word));
    const roots = words.splice(0, start < 0 ? words.length : start);
    if (words.length > findWordsMax) throw new UsageError('the expression is too long');
    const search = new Search(process, words);
    const test = words.length === 0 ? () => true : await search.either();
    if (words.length > 0) throw new UsageError(`unrecognized: ${words[0]}`);
    if (search.deletes && search.prunes && !hasBusybox(process))
      throw new UsageError('-delete visits the content of a folder first, so -prune would not protect it');
    if (roots.length === 0) roots.push('.');
    // `find . -delete` is like `rm -r ./*`, but `find ~ -delete` is like `rm -r ~`.
    const takesWhole = (root: string) => !search.selects && !/^\.[/]*$/.test(root) && isProtected(process, root);
    const guarded = roots.find((root) => search.destroys && (isAboveLearnerFolders(process, root) || takesWhole(root)));
    if (guarded !== undefined) throw protectionError(guarded);
    const { files } = process.system;
    const visit = async (path: string, depth: number): Promise<void> => {
      await takeStep(process);
      const fail = (error: unknown) => search.fail(path, error);
      const enter = async () => {
        for (const name of files.list(process.path(path))) await visit(joinPath(path, name), depth + 1);
      };
      try {
        const { node } = files.get(process.path(path), false);
        const file: Visited = { path, node, modifiedAtMs: modifiedAt(node) };
        const check = async () => {
          if (depth >= search.depthMin && (await test(file)) && !search.hasAction)
            await printText(process, `${path}\n`);
        };
        if (!search.deletes) await check();
        if (!file.isPruned && depth < search.depthMax && file.node.kind === 'folder') await enter().catch(fail);
        if (search.deletes) await check();
      } catch (error) {
        await fail(error);
      }
    };
    for (const root of roots) await visit(root, 0);
    for (const flush of search.flushes) await flush();
    return search.hasFailed ? 1 : 0;
  },
});

/** Reads find's expression, and uses up its words. Throws UsageError. */
class Search {
  depthMin = 0;
  depthMax = Infinity;
  hasAction = false;
  deletes = false;
  prunes = false;
  /** True if an action removes or changes files. */
  destroys = false;
  /** True if a test may spare some files from the first such action. */
  selects = false;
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

  async fail(action: string, error: unknown): Promise<false> {
    await reportFailure(this.process, action, error);
    this.hasFailed = true;
    return false;
  }

  async either(): Promise<Test> {
    const all: Test[] = [];
    while (!['-o', '-or', ')'].includes(this.words[0] ?? ')')) {
      if (all.length > 0 && /^-a(?:nd)?$/.test(this.words[0] ?? '')) this.words.shift();
      all.push(await this.one());
    }
    if (all.length === 0) throw new UsageError('invalid expression: an operator lacks its operand');
    const other = this.words[0] !== ')' && this.words.shift() !== undefined ? await this.either() : () => false;
    return async (file) => {
      for (const test of all) if (!(await test(file))) return other(file);
      return true;
    };
  }

  private async one(): Promise<Test> {
    const { process, words } = this;
    const name = words.shift();
    if (name === undefined) throw new UsageError('invalid expression: an operator lacks its operand');
    if (!primaries.has(name) && !['!', '-not', '('].includes(name)) throw new UsageError(`unrecognized: ${name}`);
    if (primaries.has(name)) checkAppletFlag(process, name, `unrecognized: ${name}`);
    const form = primaries.get(name)?.form;
    this.selects ||= !this.destroys && (name === '-empty' || (form !== undefined && name !== '-maxdepth'));
    this.hasAction ||= /^-(?:print0?|delete|exec)$/.test(name);
    switch (name) {
      case '!':
      case '-not': {
        const test = await this.one();
        return async (file) => !(await test(file));
      }
      case '(': {
        const test = await this.either();
        if (words.shift() !== ')') throw new UsageError("invalid expression: ')' is missing");
        return test;
      }
      case '-empty':
        return ({ node }) =>
          node.kind === 'folder' ? node.entries.size === 0 : node.kind === 'file' && sizeOf(node) === 0;
      case '-prune':
        this.prunes = true;
        return (file) => (file.isPruned = true);
      case '-print':
      case '-print0':
        return ({ path }) => printText(process, path + (name === '-print' ? '\n' : '\0')).then(() => true);
      case '-delete':
        this.deletes = true;
        this.destroys = true;
        return ({ path }) => this.delete(path);
      case '-exec': {
        const end = words.findIndex((word, at) => word === ';' || (word === '+' && words[at - 1] === '{}'));
        const command = words.splice(0, end + 1);
        const isBatch = command.pop() === '+';
        if (command.length === 0) throw new UsageError('-exec requires an argument');
        if (isBatch && command.slice(0, -1).some((word) => word.includes('{}')))
          throw new UsageError('only one instance of {} is supported with -exec ... +');
        this.destroys ||= destructiveCommand.test(command.join(' '));
        if (isBatch) return this.batch(command.slice(0, -1));
        const commandFor = (path: string) => command.map((word) => word.split('{}').join(path));
        return async ({ path }) => (await runCommand(process, commandFor(path))) === 0;
      }
      default:
        return this.withValue(name, words.shift(), form);
    }
  }

  private delete(path: string): true | Promise<false> {
    try {
      if (path === '.') return true;
      if (isDotName(path)) throw new FileError('EINVAL');
      this.process.system.files.remove(this.process.path(path));
      return true;
    } catch (error) {
      return this.fail(hasBusybox(this.process) ? path : `cannot delete '${path}'`, error);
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

  private async withValue(name: string, value: string | undefined, form: RegExp | undefined): Promise<Test> {
    const { process } = this;
    if (value === undefined) throw new UsageError(`missing argument to '${name}'`);
    if (!form?.test(value)) throw new UsageError(`invalid argument '${value}' to '${name}'`);
    const unicodeClasses = isUtf8Locale(process.environment);
    const fits = (pattern: string, text: string) => doWork(process, matchesPattern(pattern, text, unicodeClasses));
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
        return ({ node }) => value.includes(typeLetter(node));
      case '-size':
        return ({ node }) =>
          is(Math.ceil(sizeOf(node) / ({ c: 1, w: 2, k: 1024, M: 1024 ** 2, G: 1024 ** 3 }[value.slice(-1)] ?? 512)));
      case '-newer': {
        const timeMs = attempt(value, () => modifiedAt(process.system.files.get(process.path(value), false).node));
        return ({ modifiedAtMs }) => modifiedAtMs > timeMs;
      }
      case '-mtime': {
        const partOfDay = Math.abs(Number(value)) % 1;
        return ({ modifiedAtMs }) => is(Math.floor((process.system.nowMs() - modifiedAtMs) / 86_400_000 - partOfDay));
      }
      case '-regex':
      case '-iregex':
        return this.regex(value, name === '-iregex');
    }
    if (name === '-maxdepth') this.depthMax = Number(value);
    else if (name === '-mindepth') this.depthMin = Number(value);
    else this.regexType = value === 'findutils-default' ? 'emacs' : value;
    return () => true;
  }

  private async regex(pattern: string, ignoresCase: boolean): Promise<Test> {
    const syntax = /extended|egrep|awk/.test(this.regexType)
      ? 'extended'
      : this.regexType === 'emacs'
        ? 'emacs'
        : 'basic';
    try {
      const expression = await compileExpression(this.process, pattern, {
        syntax,
        ignoresCase,
        whole: 'line',
        unicodeClasses: isUtf8Locale(this.process.environment),
      });
      return ({ path }) => doWork(this.process, expression.test(path));
    } catch (error) {
      if (!(error instanceof PatternError)) throw error;
      throw new UsageError(`${hasBusybox(this.process) ? `bad regex '${pattern}': ` : ''}${error.message}`);
    }
  }
}
