import { encodeText } from '../../../base/index.ts';
import { MemoryLimitError, type Process, type Program } from '../../process/process.ts';
import { complainAbout, linesOf, printText, readLines } from '../input.ts';
import { parseOptions } from '../parse-options.ts';
import { type Expression, type Match, PatternMemory, compileExpression, replaceMatches } from '../regex/expression.ts';
import { type Work, doWork, giveWay, takeStep } from '../work.ts';

type Address =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'last' }
  /** Undefined: the last expression that was used. */
  | { readonly kind: 'pattern'; readonly expression: Expression | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  | { readonly kind: 'more'; readonly lines: number };

interface Step {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  readonly name: string;
  readonly text: string;
  readonly expression?: Expression | undefined;
  readonly occurrence?: number;
  readonly isGlobal?: boolean;
  readonly prints?: boolean;
  /** For {, b, t and T: the step to continue with. */
  target: number;
  /** For a range: whether it is active, and the line where it began. */
  state: { active: boolean; began: number };
}

class SedError extends Error {}

/** The maximum length of the pattern space and of the hold space, in characters. */
const spaceLengthMax = 16 * 1024 * 1024;

/** sed with the commands s d D p P q a i c y = n N G H g h x b t T, and with addresses, ranges and blocks. */
export const sed: Program = async (process) => {
  const withBackup = process.args.find((arg) => /^-i./.test(arg)); // -i.bak
  const args = process.args.slice(1).map((arg) => (arg === withBackup ? '-i' : arg));
  const options = parseOptions(args, 'nEre:f:i', {
    expression: 'e',
    quiet: 'n',
    'regexp-extended': 'E',
    'in-place': 'i',
  });
  const operands = [...options.operands];
  const scripts = [...options.values('e')];
  for (const file of options.values('f')) scripts.push((await readLines(process, [file])).lines.join('\n'));
  if (scripts.length === 0) scripts.push(operands.shift() ?? '');
  let steps: readonly Step[];
  try {
    steps = await new ScriptReader(process, scripts.join('\n'), options.has('E') || options.has('r')).read();
  } catch (error) {
    if (process.exitCode !== undefined) throw error;
    return process.complain(`sed: ${error instanceof Error ? error.message : 'bad script'}`);
  }
  if (!options.has('i'))
    return edit(process, steps, operands.length === 0 ? ['-'] : operands, options.has('n'), (text) =>
      printText(process, text),
    );
  let status = 0;
  for (const path of operands) {
    const output: string[] = [];
    status ||= await edit(process, steps, [path], options.has('n'), async (text) => void output.push(text));
    if (status !== 0) continue;
    const { files } = process.system;
    if (withBackup !== undefined)
      files.writeFile(process.path(path + withBackup.slice(2)), files.readFile(process.path(path)));
    files.writeFile(process.path(path), encodeText(output.join('')));
  }
  return status;
};

async function edit(
  process: Process,
  steps: readonly Step[],
  paths: readonly string[],
  isQuiet: boolean,
  print: (text: string) => Promise<void>,
): Promise<number> {
  let status = 0;
  let number = 0;
  let held = '';
  let lastExpression: Expression | undefined;
  const source = allLines(process, paths, (failed) => {
    status = failed;
  });
  let next = await source.next();
  const take = async () => {
    const line = next.value as string;
    number++;
    next = await source.next();
    return line;
  };
  const use = (expression: Expression | undefined): Expression => {
    lastExpression = expression ?? lastExpression;
    if (lastExpression === undefined) throw new SedError('no previous regexp');
    return lastExpression;
  };
  const matches = async (address: Address, space: string): Promise<boolean> => {
    switch (address.kind) {
      case 'line':
        return number === address.line;
      case 'last':
        return next.done === true;
      case 'pattern':
        return doWork(process, use(address.expression).test(space));
      case 'step':
        return address.step === 0
          ? number === address.first
          : number >= address.first && (number - address.first) % address.step === 0;
      default:
        return false;
    }
  };
  const isSelected = async (step: Step, space: string): Promise<boolean> => {
    const { from, to } = step;
    if (from === undefined) return true;
    if (to === undefined) return matches(from, space);
    if (!step.state.active) {
      if (!(await matches(from, space))) return false;
      const endsAtOnce = (to.kind === 'line' && to.line <= number) || (to.kind === 'more' && to.lines === 0);
      step.state = { active: !endsAtOnce, began: number };
      return true;
    }
    const isOver =
      to.kind === 'more'
        ? number >= step.state.began + to.lines
        : to.kind === 'line'
          ? number >= to.line
          : await matches(to, space);
    if (isOver) step.state.active = false;
    return true;
  };
  /** The pattern space. Undefined: the next cycle starts with a new line. */
  let space: string | undefined;
  while (space !== undefined || next.done !== true) {
    space ??= await take();
    let prints = !isQuiet;
    let quits = false;
    let kept: string | undefined;
    let replaced = false;
    const after: string[] = [];
    for (let at = 0; at < steps.length; ) {
      const pause = giveWay(process);
      if (pause !== undefined) await pause;
      if (space.length > spaceLengthMax || held.length > spaceLengthMax) throw new MemoryLimitError(spaceLengthMax);
      const step = steps[at++] as Step;
      if ((await isSelected(step, space)) === step.isNegated) {
        if (step.name === '{') at = step.target;
        continue;
      }
      switch (step.name) {
        case 's': {
          const result: Substitution = await doWork(process, substitute(step, use(step.expression), space));
          space = result.text;
          replaced ||= result.isChanged;
          if (result.isChanged && step.prints === true) await print(`${space}\n`);
          break;
        }
        case 'y':
          space = await doWork(process, transliterate(space, step.text));
          break;
        case 'b':
        case 't':
        case 'T': {
          const endless = takeStep(process); // a loop that only jumps would never pause otherwise
          if (endless !== undefined) await endless;
          if (step.name === 'b' || (step.name === 't') === replaced) at = step.target;
          if (step.name !== 'b') replaced = false;
          break;
        }
        case 'd':
          prints = false;
          at = steps.length;
          break;
        case 'D': {
          const end = space.indexOf('\n');
          if (end >= 0) kept = space.slice(end + 1);
          prints = false;
          at = steps.length;
          break;
        }
        case 'p':
          await print(`${space}\n`);
          break;
        case 'P':
          await print(`${space.split('\n', 1)[0]}\n`);
          break;
        case '=':
          await print(`${number}\n`);
          break;
        case 'q':
          quits = true;
          at = steps.length;
          break;
        case 'a':
          after.push(step.text);
          break;
        case 'i':
          await print(`${step.text}\n`);
          break;
        case 'c':
          await print(`${step.text}\n`);
          prints = false;
          at = steps.length;
          break;
        case 'n':
          if (next.done === true) {
            at = steps.length; // GNU: the pattern space is still printed
            quits = true;
            break;
          }
          if (!isQuiet) await print(`${space}\n`);
          space = await take();
          break;
        case 'N':
          if (next.done === true) at = steps.length;
          else space += `\n${await take()}`;
          break;
        case 'h':
          held = space;
          break;
        case 'H':
          held += `\n${space}`;
          break;
        case 'g':
          space = held;
          break;
        case 'G':
          space += `\n${held}`;
          break;
        case 'x':
          [space, held] = [held, space];
          break;
        default:
          break;
      }
    }
    if (prints) await print(`${space}\n`);
    for (const text of after) await print(`${text}\n`);
    if (quits) break;
    space = kept;
  }
  await source.return(undefined);
  return status;
}

interface Substitution {
  readonly text: string;
  readonly isChanged: boolean;
}

function* substitute(step: Step, expression: Expression, space: string): Work<Substitution> {
  const first = step.occurrence ?? 1;
  let seen = 0;
  const text = yield* replaceMatches(expression, space, (match) => {
    seen++;
    return {
      text: seen < first ? undefined : fillReplacement(step.text, space, match),
      isLast: seen >= first && step.isGlobal !== true,
    };
  });
  return { text, isChanged: seen >= first };
}

function fillReplacement(replacement: string, text: string, match: Match): string {
  const group = (index: number) =>
    match[index * 2] === undefined || match[index * 2] === -1 ? '' : text.slice(match[index * 2], match[index * 2 + 1]);
  return replacement.replace(/\\(.)|&/gs, (whole, escape: string | undefined) => {
    if (whole === '&') return group(0);
    if (escape !== undefined && /\d/.test(escape)) return group(Number(escape));
    return escape === 'n' ? '\n' : escape === 't' ? '\t' : (escape ?? '');
  });
}

/** Replaces characters, for the command y. `texts` has the characters, a zero byte, and their replacements. */
function* transliterate(space: string, texts: string): Work<string> {
  const [from = [], to = []] = texts.split('\0').map((letters) => [...letters]);
  const table = new Map(from.map((letter, index) => [letter, to[index] ?? letter]));
  let changed = '';
  let count = 0;
  for (const letter of space) {
    changed += table.get(letter) ?? letter;
    if (++count % 10_000 === 0) yield;
  }
  return changed;
}

async function* allLines(
  process: Process,
  paths: readonly string[],
  onFailure: (status: number) => void,
): AsyncGenerator<string, undefined> {
  for (const path of paths) {
    try {
      yield* linesOf(process, path);
    } catch (error) {
      onFailure(await complainAbout(process, path, error));
    }
  }
  return undefined;
}

/** The maximum length of a script, in characters. */
const scriptLengthMax = 4 * 1024 * 1024;

class ScriptReader {
  private readonly process: Process;
  private readonly memory = new PatternMemory();
  private readonly text: string;
  private readonly extended: boolean;
  private position = 0;

  constructor(process: Process, text: string, extended: boolean) {
    if (text.length > scriptLengthMax) throw new SedError('memory exhausted');
    this.process = process;
    this.text = text;
    this.extended = extended;
  }

  /** Parses the script. Throws SedError and PatternError. */
  async read(): Promise<readonly Step[]> {
    const steps: Step[] = [];
    const blocks: Step[] = [];
    const labels = new Map<string, number>();
    while (true) {
      const pause = giveWay(this.process);
      if (pause !== undefined) await pause;
      while (/[\s;]/.test(this.text[this.position] ?? '')) this.position++;
      const letter = this.text[this.position];
      if (letter === undefined) break;
      if (letter === '}') {
        const block = blocks.pop();
        if (block === undefined) throw new SedError('unexpected }');
        this.position++;
        block.target = steps.length;
      } else if (letter === '#') {
        while (this.position < this.text.length && this.text[this.position] !== '\n') this.position++;
      } else {
        const step = await this.step();
        if (step.name === ':') labels.set(step.text, steps.length);
        else steps.push(step);
        if (step.name === '{') blocks.push(step);
      }
    }
    if (blocks.length > 0) throw new SedError('unmatched {');
    for (const step of steps) {
      if (!/^[btT]$/.test(step.name)) continue;
      const target = step.text === '' ? steps.length : labels.get(step.text);
      if (target === undefined) throw new SedError(`can't find label for jump to \`${step.text}'`);
      step.target = target;
    }
    return steps;
  }

  private async step(): Promise<Step> {
    const from = await this.address();
    let to: Address | undefined;
    if (from !== undefined && this.text[this.position] === ',') {
      this.position++;
      to = await this.address();
      if (to === undefined) throw new SedError("unexpected `,'");
    }
    this.skipSpaces();
    const isNegated = this.text[this.position] === '!';
    if (isNegated) this.position++;
    this.skipSpaces();
    const name = this.text[this.position++] ?? '';
    const base = { from, to, isNegated, name, text: '', target: 0, state: { active: false, began: 0 } };
    switch (name) {
      case 's': {
        const [pattern, replacement] = this.delimited();
        const flags = this.take(/[gpiI0-9]*/y);
        const occurrence = /\d+/.exec(flags)?.[0];
        return {
          ...base,
          text: replacement,
          expression: await this.expression(pattern, /i/i.test(flags)),
          isGlobal: flags.includes('g'),
          prints: flags.includes('p'),
          ...(occurrence === undefined ? {} : { occurrence: Number(occurrence) }),
        };
      }
      case 'y':
        return { ...base, text: this.delimited().join('\0') };
      case 'a':
      case 'i':
      case 'c': {
        this.skipSpaces();
        if (this.text.startsWith('\\\n', this.position)) this.position += 2;
        else if (this.text[this.position] === '\\') this.position++;
        return { ...base, text: this.take(/[^\n]*/y) };
      }
      case ':':
      case 'b':
      case 't':
      case 'T':
        this.skipSpaces();
        return { ...base, text: this.take(name === ':' ? /[^\n;]*/y : /[^\n;}]*/y).trim() };
      case '{':
      case 'd':
      case 'D':
      case 'p':
      case 'P':
      case 'q':
      case '=':
      case 'n':
      case 'N':
      case 'h':
      case 'H':
      case 'g':
      case 'G':
      case 'x':
        return base;
      default:
        throw new SedError(`unsupported command ${name}`);
    }
  }

  /** Reads the text that a sticky pattern matches at this position. */
  private take(pattern: RegExp): string {
    pattern.lastIndex = this.position;
    const text = pattern.exec(this.text)?.[0] ?? '';
    this.position += text.length;
    return text;
  }

  private async expression(pattern: string, ignoresCase: boolean): Promise<Expression | undefined> {
    if (pattern === '') return undefined;
    const syntax = this.extended ? 'extended' : 'basic';
    return compileExpression(this.process, pattern, { syntax, ignoresCase, memory: this.memory });
  }

  private async address(): Promise<Address | undefined> {
    this.skipSpaces();
    const rest = this.text.slice(this.position, this.position + 50);
    const number = /^(\d+)(?:~(\d+))?|^\+(\d+)/.exec(rest);
    if (number !== null) {
      this.position += number[0].length;
      if (number[3] !== undefined) return { kind: 'more', lines: Number(number[3]) };
      return number[2] === undefined
        ? { kind: 'line', line: Number(number[1]) }
        : { kind: 'step', first: Number(number[1]), step: Number(number[2]) };
    }
    if (rest.startsWith('$')) {
      this.position++;
      return { kind: 'last' };
    }
    if (!rest.startsWith('/') && !rest.startsWith('\\')) return undefined;
    if (rest.startsWith('\\')) this.position++;
    const delimiter = this.text[this.position++] as string;
    const pattern = this.until(delimiter);
    const ignoresCase = this.text[this.position] === 'I';
    if (ignoresCase) this.position++;
    return { kind: 'pattern', expression: await this.expression(pattern, ignoresCase) };
  }

  private delimited(): readonly [string, string] {
    const delimiter = this.text[this.position++];
    if (delimiter === undefined) throw new SedError('bad substitution');
    return [this.until(delimiter), this.until(delimiter)];
  }

  private until(delimiter: string): string {
    let text = '';
    for (let inSet = false; this.text[this.position] !== delimiter || inSet; this.position++) {
      const letter = this.text[this.position];
      if (letter === undefined) throw new SedError(`unmatched '${delimiter}'`);
      if (letter === '\\') {
        const next = this.text[++this.position] ?? '';
        text += next === delimiter ? next : `\\${next}`;
        continue;
      }
      if (letter === '[' && delimiter !== '[') inSet = true;
      else if (letter === ']') inSet = false;
      text += letter;
    }
    this.position++;
    return text;
  }

  private skipSpaces(): void {
    while (/[ \t]/.test(this.text[this.position] ?? '')) this.position++;
  }
}
