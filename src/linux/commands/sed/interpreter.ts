import { unlessFileError } from '../../kernel/files/inodes.ts';
import { toByteString } from '../../kernel/process/byte-text.ts';
import { openPath } from '../../kernel/process/open-path.ts';
import { MemoryLimitError, type Process } from '../../kernel/process/process.ts';
import { doWork, giveWay, takeStep, type Work } from '../../lib/cpu-and-memory.ts';
import { chunksOf } from '../../lib/input.ts';
import { type Expression, replaceMatches } from '../../lib/regex/expression.ts';
import { fillReplacement } from './replacement.ts';
import type { Step } from './script.ts';
import { createSelection } from './selection.ts';
import type { Line, LineInput, LineOutput } from './streams.ts';

/** The maximum length of the pattern space and of the hold space, in characters. */
const spaceLengthMax = 16 * 1024 * 1024;

/** A script with the options that change what it does. */
export interface Script {
  readonly steps: readonly Step[];
  readonly isQuiet: boolean;
  /** The character that ends a line. */
  readonly end: string;
}

/** Runs a script over an input, and closes the input. Resolves with the exit code of `q` or `Q`, if one has ended it. */
export async function runScript(
  process: Process,
  script: Script,
  input: LineInput,
  output: LineOutput,
): Promise<number | undefined> {
  try {
    return await new Interpreter(process, script, input, output).run();
  } finally {
    await input.close();
  }
}

/** How a cycle ends. `restart` begins the next one without a new line. */
type CycleEnd = 'print' | 'delete' | 'restart';

class Interpreter {
  private readonly process: Process;
  private readonly script: Script;
  private readonly input: LineInput;
  private readonly output: LineOutput;
  private readonly selection: ReturnType<typeof createSelection>;
  private space: Line = { text: '', isOpenEnded: false };
  private held = this.space;
  /** The `a` and `r` commands whose text comes before the next line. */
  private appended: Step[] = [];
  private hasReplaced = false;
  private exitCode: number | undefined;

  constructor(process: Process, script: Script, input: LineInput, output: LineOutput) {
    this.process = process;
    this.script = script;
    this.input = input;
    this.output = output;
    this.selection = createSelection(
      process,
      () => input.number,
      () => input.isAtEnd(),
    );
    for (const step of script.steps)
      step.state = { active: step.from?.kind === 'line' && step.from.line === 0, began: 0 };
  }

  async run(): Promise<number | undefined> {
    while (this.exitCode === undefined && (await this.readLine(''))) {
      let ending = await this.cycle();
      for (; ending === 'restart'; ending = await this.cycle()) await takeStep(this.process);
      if (ending === 'print' && !this.script.isQuiet) await this.output.printLine(this.space);
    }
    return this.exitCode;
  }

  /** Puts the next line into the pattern space, after `start`. False at the end of the input. */
  private async readLine(start: string): Promise<boolean> {
    if (this.appended.length > 0) await this.printAppended();
    const line = await this.input.take();
    if (line !== undefined) this.space = start === '' ? line : { ...line, text: start + line.text };
    this.hasReplaced = false;
    return line !== undefined;
  }

  private async printAppended(): Promise<void> {
    const { process, output } = this;
    await output.print('');
    for (const { name, text } of this.appended.splice(0)) {
      // A file that can't be opened counts as empty.
      const file = name === 'r' ? unlessFileError(() => openPath(process, text, 'read')) : undefined;
      try {
        if (name === 'a') await output.print(text);
        else if (file !== undefined)
          for await (const chunk of chunksOf(process, file)) await output.print(toByteString(chunk));
      } finally {
        file?.release();
      }
    }
  }

  private async cycle(): Promise<CycleEnd> {
    const { steps } = this.script;
    for (let at = 0; at < steps.length;) {
      const step = steps[at++] as Step;
      const isJump = 'btT'.includes(step.name);
      const pause = (isJump ? takeStep : giveWay)(this.process); // a loop that only jumps would never pause otherwise
      if (pause !== undefined) await pause;
      if (Math.max(this.space.text.length, this.held.text.length) > spaceLengthMax)
        throw new MemoryLimitError(spaceLengthMax);
      if ((step.from === undefined || (await this.selection.isSelected(step, this.space.text))) === step.isNegated) {
        if (step.name === '{') at = step.target;
      } else if (isJump) {
        if (step.name === 'b' || (step.name === 't') === this.hasReplaced) at = step.target;
        if (step.name !== 'b') this.hasReplaced = false;
      } else {
        const ending = await this.execute(step);
        if (ending) return ending;
      }
    }
    return 'print';
  }

  private async execute(step: Step): Promise<CycleEnd | void> {
    const { process, input, output, space } = this;
    const { end, isQuiet } = this.script;
    switch (step.name) {
      case 's': {
        const { text, isChanged } = await doWork(
          process,
          substitute(step, this.selection.use(step.expression), space.text),
        );
        this.space = { ...space, text };
        this.hasReplaced ||= isChanged;
        return isChanged && step.prints ? output.printLine(this.space) : undefined;
      }
      case 'y':
        this.space = { ...space, text: await doWork(process, transliterate(space.text, step.table)) };
        return;
      case 'd':
        return 'delete';
      case 'D':
        this.space = { ...space, text: space.text.slice(space.text.indexOf(end) + 1) };
        return space.text.includes(end) ? 'restart' : 'delete';
      case 'p':
        return output.printLine(space);
      case 'P':
        return space.text.includes(end) ? output.print(space.text.split(end, 1)[0] + end) : output.printLine(space);
      case '=':
        return output.print(input.number + end);
      case 'q':
      case 'Q':
        if (step.name === 'q' && !isQuiet) await output.printLine(space);
        if (step.name === 'q') await this.printAppended();
        this.exitCode = Number(step.text);
        return 'delete';
      case 'a':
      case 'r':
        return void this.appended.push(step);
      case 'i':
      case 'c':
        if (step.text !== '' && (step.name === 'i' || !step.state.active))
          await output.print(step.text.slice(0, -1) + end);
        return step.name === 'c' ? 'delete' : undefined;
      case 'n':
      case 'N':
        if (await input.isAtEnd()) return 'print';
        if (step.name === 'n' && !isQuiet) await output.printLine(space);
        return void (await this.readLine(step.name === 'n' ? '' : space.text + end));
      default:
        return this.useHoldSpace(step.name);
    }
  }

  private useHoldSpace(name: string): void {
    const { space, held } = this;
    if (name === 'h' || name === 'x') this.held = space;
    if (name === 'g' || name === 'x') this.space = held;
    if (name === 'H') this.held = { ...space, text: held.text + this.script.end + space.text };
    if (name === 'G') this.space = { ...held, text: space.text + this.script.end + held.text };
  }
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

function* transliterate(space: string, table: Step['table']): Work<string> {
  let changed = '';
  let count = 0;
  for (const letter of space) {
    changed += table?.get(letter) ?? letter;
    if (++count % 10_000 === 0) yield;
  }
  return changed;
}
