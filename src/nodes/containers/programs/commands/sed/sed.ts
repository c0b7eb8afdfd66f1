import { encodeText } from '../../../../../base/index.ts';
import { MemoryLimitError, type Process, type Program } from '../../../process/process.ts';
import { inputsOf, linesOf, readLines } from '../../input.ts';
import { complainAbout } from '../../error-messages.ts';
import { printText } from '../../output.ts';
import { parseOptions } from '../../parse-options.ts';
import { type Expression, type Match, replaceMatches } from '../../regex/expression.ts';
import { type Work, doWork, giveWay, takeStep } from '../../cpu-and-memory.ts';
import { ScriptReader, type Step } from './script.ts';
import { createSelection } from './selection.ts';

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
    steps = await new ScriptReader(process, scripts.join('\n'), options.has('E', 'r')).read();
  } catch (error) {
    if (process.exitCode !== undefined) throw error;
    return process.complain(`sed: ${error instanceof Error ? error.message : 'bad script'}`);
  }
  if (!options.has('i'))
    return edit(process, steps, inputsOf(operands), options.has('n'), (text) => printText(process, text));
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
  const { use, isSelected } = createSelection(
    process,
    () => number,
    () => next.done === true,
  );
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
