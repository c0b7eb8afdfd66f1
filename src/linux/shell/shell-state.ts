import type { AliasLookup, Command, Lacks } from '../../formats/shell/index.ts';
import type { BackgroundInput } from '../kernel/process/background-input.ts';
import type { TerminalControl } from '../kernel/process/open-file.ts';
import { MemoryLimitError, type Process } from '../kernel/process/process.ts';
import { ArithmeticError, evaluateArithmetic } from './arithmetic.ts';
import { createArray, indexedArray, nextIndex, type ShellArray } from './arrays.ts';
import { ExpansionError, ShellError, type ShellFlavor } from './errors.ts';
import { valueLengthMax } from './expand.ts';
import type { History } from './history.ts';
import type { Builtin } from './shell.ts';
import { shellLacks } from './dialect.ts';

/** How many variables one shell may have, and how many items in all its arrays. */
const variablesMax = 10_000;

/** How many subscripts one arithmetic expression may evaluate, and how deeply they may refer to each other. */
const subscriptsMax = 16;
const subscriptDepthMax = 4;

/** `name[subscript]`. */
const itemPattern = /^([A-Za-z_]\w*)\[([^[\]]*)\]$/;

/** Scripts ask these to find out where they run. */
const bashConstants: ReadonlyMap<string, string> = new Map([
  ['BASH', '/bin/bash'],
  ['BASH_VERSION', '5.2.15(1)-release'],
  ['OSTYPE', 'linux-gnu'],
]);

/** A variable of a shell. One without a value has only been marked. */
export interface Variable {
  value: string | undefined;
  /** Set if the variable is an array. It has no value then. */
  readonly array?: ShellArray;
  /** After `declare -i`, a value that is assigned is arithmetic. */
  isInteger?: boolean;
  isExported: boolean;
  isReadOnly: boolean;
}

export interface Job {
  readonly number: number;
  readonly command: Command;
  /** Its standard input, if that is a terminal. */
  readonly input: BackgroundInput | undefined;
  readonly process: Process;
}

/** What a shell remembers: its variables, functions, options and jobs. */
export class ShellState {
  readonly process: Process;
  readonly flavor: ShellFlavor;
  readonly builtins: ReadonlyMap<string, Builtin>;
  name: string;
  positional: readonly string[] = [];
  readonly options = new Set<string>();
  readonly functions = new Map<string, Command>();
  readonly aliases = new Map<string, string>();
  /** The options of bash's `shopt` that are on. */
  readonly shellOptions = new Set<string>();
  /** The descriptors of the process substitutions that running commands use. */
  readonly substitutedDescriptors: number[] = [];
  readonly traps = new Map<string, string>();
  /** The names after `export -f`. */
  readonly exportedFunctions = new Set<string>();
  /** The folders that `pushd` has left, the latest first. */
  folderStack: readonly string[] = [];
  /** For each command, the arguments that `complete` got for it. */
  readonly completions = new Map<string, string>();
  /** The path of the script that runs or is sourced: bash's BASH_SOURCE. */
  scriptPath: string | undefined;
  status = 0;
  isInteractive = false;
  /** The terminal of an interactive shell, also while a command has another standard input. */
  terminal: TerminalControl | undefined;
  /** The commands of an interactive shell. Its subshells see them too. */
  history: History | undefined;
  lastBackgroundPid: number | undefined;
  jobs: Job[] = [];
  /** The jobs of the shell that this one is a copy of, for `kill $(jobs -p)`. */
  parentJobs: readonly Job[] = [];
  /** The last argument of the previous command: bash's `$_`. */
  lastArgument: string | undefined;
  loopDepth = 0;
  /** The variables that `local` hides, one map for each function call. */
  readonly localScopes: Map<string, Variable | undefined>[] = [];
  readonly variables = new Map<string, Variable>();
  ignoresErrors = 0;
  line = 1;
  /** The status of the last $(…). It becomes the status of a command that only assigns. */
  substitutionStatus = 0;
  private evaluationDepth = 0;
  private subscriptsLeft = 0;
  private readonly startedAtMs: number;
  /** The value of `$$`. A subshell has its parent's value. */
  protected shellPid: number;

  constructor(process: Process, flavor: ShellFlavor, name: string, builtins: ReadonlyMap<string, Builtin>) {
    this.process = process;
    this.builtins = builtins;
    this.flavor = flavor;
    this.name = name;
    this.shellPid = process.pid;
    this.startedAtMs = process.system.nowMs();
    for (const [variable, value] of process.environment)
      this.variables.set(variable, { value, isExported: true, isReadOnly: false });
    this.variables.set('PWD', { value: process.workingFolder, isExported: true, isReadOnly: false });
    if (!this.variables.has('PATH'))
      this.variables.set('PATH', {
        value: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        isExported: false,
        isReadOnly: false,
      });
    this.variables.set('IFS', { value: ' \t\n', isExported: false, isReadOnly: false });
    this.variables.set('OPTIND', { value: '1', isExported: false, isReadOnly: false });
  }

  /** The aliases for the parser. bash expands them only at a prompt or after `shopt -s expand_aliases`; the lab's terminal always. */
  readonly findAlias: AliasLookup = (name) =>
    this.flavor !== 'bash' ||
    this.isInteractive ||
    this.shellOptions.has('expand_aliases') ||
    this.process.system.spec.profile.syntax === 'permissive'
      ? this.aliases.get(name)
      : undefined;

  readonly lacks: Lacks = (feature) => shellLacks(this.process, this.flavor, feature);

  /** The builtin of this name, if this kind of shell has it. */
  findBuiltin(name: string): Builtin | undefined {
    const builtin = this.builtins.get(name);
    return builtin === undefined || this.lacks(name) ? undefined : builtin;
  }

  get(name: string): string | undefined {
    return this.variables.get(name)?.value;
  }

  /** Returns a parameter by its name, number or special character. */
  parameter(name: string): string | undefined {
    const variable = this.variables.get(name);
    if (variable !== undefined) return variable.value ?? variable.array?.items.get('0');
    if (/^\d+$/.test(name)) return name === '0' ? this.name : this.positional[Number(name) - 1];
    switch (name) {
      case '#':
        return String(this.positional.length);
      case '?':
        return String(this.status);
      case '$':
        return String(this.shellPid);
      case '!':
        return this.lastBackgroundPid === undefined ? undefined : String(this.lastBackgroundPid);
      case '-':
        return [...this.options].filter((option) => option.length === 1).join('') + (this.isInteractive ? 'i' : '');
      case 'LINENO':
        return String(this.line);
      case 'PPID':
        return String(this.process.parent?.pid ?? 0);
      case 'RANDOM':
        return this.flavor === 'dash' ? undefined : String(Math.floor(this.process.system.host.random.next() * 32_768));
      case 'SECONDS':
        return this.flavor === 'bash'
          ? String(Math.floor((this.process.system.nowMs() - this.startedAtMs) / 1000))
          : undefined;
      case 'UID':
      case 'EUID':
        return this.flavor === 'bash' ? String(this.process.system.spec.user.uid) : undefined;
      default: {
        const [, arrayName, subscript = ''] = itemPattern.exec(name) ?? [];
        if (arrayName === undefined) return this.flavor === 'bash' ? this.bashParameter(name) : undefined;
        const array = this.array(arrayName);
        return array.items.get(this.keyOf(array, subscript));
      }
    }
  }

  private bashParameter(name: string): string | undefined {
    if (name === '_') return this.lastArgument;
    if (name === 'BASH_SOURCE') return this.scriptPath;
    return name === 'HOSTNAME' ? this.process.system.hostname : bashConstants.get(name);
  }

  set(name: string, value: string): void {
    if (value.length > valueLengthMax) throw new MemoryLimitError(valueLengthMax);
    const variable = this.variables.get(name);
    if (variable?.array !== undefined) return this.setItem(name, '0', value);
    if (variable === undefined) {
      const [, arrayName, subscript = ''] = itemPattern.exec(name) ?? [];
      if (arrayName !== undefined) return this.setItem(arrayName, subscript, value);
      if (this.variables.size >= variablesMax) throw new ShellError('out of memory: too many variables');
      this.variables.set(name, { value, isExported: this.options.has('a'), isReadOnly: false });
      return;
    }
    if (variable.isReadOnly) throw this.readOnlyError(name);
    variable.value = variable.isInteger === true ? String(this.evaluate(value)) : value;
    variable.isExported ||= this.options.has('a');
  }

  /** A variable as an array. A plain value is its item 0. */
  array(name: string): ShellArray {
    const { array, value = this.flavor === 'bash' ? this.bashParameter(name) : undefined } =
      this.variables.get(name) ?? {};
    return array ?? indexedArray(value === undefined ? [] : [value]);
  }

  setArray(name: string, array: ShellArray): void {
    const variable = this.variables.get(name);
    if (variable?.isReadOnly === true) throw this.readOnlyError(name);
    let [count, length] = [this.variables.size + array.items.size, array.length];
    for (const other of this.variables.values()) {
      if (other === variable || other.array === undefined) continue;
      count += other.array.items.size;
      length += other.array.length;
    }
    if (count > variablesMax || length > valueLengthMax)
      throw new ShellError('out of memory: the arrays are too large');
    this.variables.set(name, { value: undefined, array, isExported: false, isReadOnly: false });
  }

  /** Sets one of bash's own arrays: BASH_REMATCH or PIPESTATUS. */
  setResults(name: string, values: readonly string[]): void {
    this.variables.set(name, { value: undefined, array: indexedArray(values), isExported: false, isReadOnly: false });
  }

  /** The key that a subscript means in an array. In an indexed one, it is arithmetic, and counts from the end if negative. */
  keyOf(array: ShellArray, subscript: string): string {
    if (array.isAssociative) return subscript;
    const index = Number(/^(?:0|[1-9]\d{0,9})$/.test(subscript) ? subscript : this.evaluate(subscript));
    return String(index < 0 ? nextIndex(array) + index : index);
  }

  /** Sets an item of an array, or removes it if the value is undefined. */
  setItem(name: string, subscript: string, value: string | undefined): void {
    const array = this.array(name);
    const items = new Map(array.items);
    const key = this.keyOf(array, subscript);
    if (value === undefined) items.delete(key);
    else items.set(key, value);
    this.setArray(name, createArray(array.isAssociative, items));
  }

  private readOnlyError(name: string): ShellError {
    return this.flavor === 'bash'
      ? new ShellError(`${name}: readonly variable`, 1)
      : new ShellError(`${name}: is read only`);
  }

  unset(name: string): void {
    if (this.variables.get(name)?.isReadOnly === true) throw this.readOnlyError(name);
    const [, arrayName, subscript = ''] = itemPattern.exec(name) ?? [];
    if (arrayName === undefined) this.variables.delete(name);
    else this.setItem(arrayName, subscript, undefined);
  }

  mark(name: string, mark: 'exported' | 'read-only' | 'not exported'): void {
    let variable = this.variables.get(name);
    if (variable === undefined) {
      variable = { value: undefined, isExported: false, isReadOnly: false };
      this.variables.set(name, variable);
    }
    if (mark === 'read-only') variable.isReadOnly = true;
    else variable.isExported = mark === 'exported';
  }

  /** All variables with a value, sorted by name. */
  list(): readonly (Variable & { readonly name: string; readonly value: string })[] {
    return [...this.variables]
      .flatMap(([name, { value, ...marks }]) => (value === undefined ? [] : [{ name, value, ...marks }]))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Makes a variable local until the function returns. */
  makeLocal(name: string): void {
    const scope = this.localScopes.at(-1);
    if (scope === undefined) throw new ShellError('local: not in a function');
    if (scope.has(name)) return;
    const variable = this.variables.get(name);
    scope.set(name, variable);
    this.variables.set(name, { value: variable?.value, isExported: variable?.isExported ?? false, isReadOnly: false });
  }

  /** Gives variables their saved state back. Undefined: there was no such variable. */
  restore(saved: ReadonlyMap<string, Variable | undefined>): void {
    for (const [name, before] of saved) {
      if (before === undefined) this.variables.delete(name);
      else this.variables.set(name, before);
    }
  }

  /** The path of a command in the shell's PATH. */
  findInPath(name: string): string | undefined {
    return this.process.system.findInPath(name, this.get('PATH'), this.process.workingFolder);
  }

  /** The environment of a command: the exported variables. */
  environment(): ReadonlyMap<string, string> {
    const environment = new Map<string, string>();
    for (const [name, variable] of this.variables)
      if (variable.isExported && variable.value !== undefined) environment.set(name, variable.value);
    return environment;
  }

  evaluate(expression: string): bigint {
    // A subscript is evaluated too, and may name a variable that has this subscript in it.
    if (this.evaluationDepth === 0) this.subscriptsLeft = subscriptsMax;
    else if (this.evaluationDepth > subscriptDepthMax || this.subscriptsLeft-- === 0)
      throw new ShellError('expression recursion level exceeded', 1);
    this.evaluationDepth++;
    try {
      return evaluateArithmetic(expression, {
        get: (name) => this.parameter(name),
        set: (name, value) => this.set(name, value),
        isPosix: this.lacks('extended arithmetic'),
      });
    } catch (error) {
      if (error instanceof ArithmeticError) throw new ExpansionError(error.message, this.flavor === 'bash' ? 1 : 2);
      throw error;
    } finally {
      this.evaluationDepth--;
    }
  }
}
