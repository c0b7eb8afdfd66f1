import { isDescriptorPath } from '../../../process/open-path.ts';
import { kindAt } from '../../../shell/file-names.ts';
import { MemoryLimitError, type Process, type Program } from '../../../process/process.ts';
import { inputsOf, readLines } from '../../input.ts';
import { printText, rewriteFile } from '../../output.ts';
import { parseOptions } from '../../parse-options.ts';
import { type Expression, replaceMatches } from '../../regex/expression.ts';
import { type Work, doWork, giveWay, takeStep } from '../../cpu-and-memory.ts';
import { fillReplacement } from './replacement.ts';
import { ScriptReader, type Step } from './script.ts';
import { createSelection } from './selection.ts';
import { createOutput, LineInput } from './streams.ts';

/** The maximum length of the pattern space and of the hold space, in characters. */
const spaceLengthMax = 16 * 1024 * 1024;

const longNames = {
  expression: 'e',
  file: 'f',
  quiet: 'n',
  silent: 'n',
  'regexp-extended': 'E',
  'in-place': 'i',
  separate: 's',
  unbuffered: 'u',
  'null-data': 'z',
};

/** sed with the commands s d D p P q Q a i c r y = n N G H g h x b t T, and with addresses, ranges and blocks. */
export const sed: Program = async (process) => {
  const options = parseOptions(withoutEmptySuffix(process), 'nEre:f:i::suz', longNames);
  const operands = [...options.operands];
  const scripts = [...options.values('e')];
  for (const file of options.values('f')) scripts.push((await readLines(process, [file])).lines.join('\n'));
  if (scripts.length === 0) scripts.push(operands.shift() ?? '');
  let steps: readonly Step[];
  try {
    steps = await new ScriptReader(process, scripts.join('\n'), options.has('E', 'r')).read();
  } catch (error) {
    if (process.exitCode !== undefined) throw error;
    return process.complain(`sed: ${error instanceof Error ? error.message : 'bad script'}`);
  }
  const mode = { isQuiet: options.has('n'), end: options.has('z') ? '\0' : '\n' };
  const print = (text: string) => printText(process, text);
  if (!options.has('i', 's')) return edit(process, steps, inputsOf(operands), mode, print);
  if (options.has('i') && operands.length === 0) return process.complain('sed: no input files');
  let status = 0;
  for (const path of inputsOf(operands)) {
    const output: string[] = [];
    const code = await edit(
      process,
      steps,
      [path],
      mode,
      options.has('i') ? async (text) => void output.push(text) : print,
    );
    status ||= code;
    if (code !== 0 || !options.has('i')) continue;
    const { files } = process.system;
    const suffix = options.value('i');
    if (suffix) files.writeFile(process.path(path + suffix), files.readFile(process.path(path)));
    rewriteFile(process, path, output.join(''));
  }
  return status;
};

/** The lab's terminal also takes macOS's `-i ''`. On Linux, the empty word would be the script or a file. */
function withoutEmptySuffix({ args, system }: Process): readonly string[] {
  const isSuffix = (arg: string, index: number) => arg === '' && /^-[nEr]*i$/.test(args[index - 1] ?? '');
  return (system.spec.isLabTerminal === true ? args.filter((arg, index) => !isSuffix(arg, index)) : args).slice(1);
}

async function edit(
  process: Process,
  steps: readonly Step[],
  paths: readonly string[],
  { isQuiet, end: lineEnd }: { readonly isQuiet: boolean; readonly end: string },
  write: (text: string) => Promise<void>,
): Promise<number> {
  let held = '';
  const input = await LineInput.open(process, paths, lineEnd);
  const { print, printSpace } = createOutput(input, lineEnd, write);
  for (const step of steps) step.state = { active: step.from?.kind === 'line' && step.from.line === 0, began: 0 };
  const { use, isSelected } = createSelection(
    process,
    () => input.number,
    () => input.isAtEnd,
  );
  /** The pattern space. Undefined: the next cycle starts with a new line. */
  let space: string | undefined;
  while (space !== undefined || !input.isAtEnd) {
    space ??= await input.take();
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
          if (result.isChanged && step.prints === true) await printSpace(space);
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
          await printSpace(space);
          break;
        case 'P':
          await print(`${space.split('\n', 1)[0]}\n`);
          break;
        case '=':
          await print(`${input.number}\n`);
          break;
        case 'q':
        case 'Q':
          prints &&= step.name === 'q';
          quits = true;
          at = steps.length;
          break;
        case 'a':
          after.push(step.text);
          break;
        case 'r':
          if (kindAt(process, step.text) !== undefined || isDescriptorPath(step.text))
            for (const line of (await readLines(process, [step.text])).lines) after.push(line);
          break;
        case 'i':
          await print(`${step.text}\n`);
          break;
        case 'c':
          if (!step.state.active || step.isNegated) await print(`${step.text}\n`);
          prints = false;
          at = steps.length;
          break;
        case 'n':
          if (input.isAtEnd) {
            at = steps.length; // GNU: the pattern space is still printed
            quits = true;
            break;
          }
          if (!isQuiet) await printSpace(space);
          space = await input.take();
          break;
        case 'N':
          if (input.isAtEnd) at = steps.length;
          else space += `\n${await input.take()}`;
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
    if (prints) await printSpace(space);
    for (const text of after) await print(`${text}\n`);
    if (quits) break;
    space = kept;
  }
  return input.close();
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
