/** Reads output.yaml: how the output of a lesson's commands is trimmed, marked and compared. See docs/lesson-output.md. */
import { createHash } from 'node:crypto';
import { commandsInBook } from '../../../src/editor/book/index.ts';
import {
  type Lesson,
  type LessonCommand,
  type LessonFolder,
  parsePlaces,
  type Place,
} from '../../../src/editor/lessons/index.ts';

export const rulesFile = 'output.yaml';

const variations = ['numbers', 'length', 'unmarked', 'all'] as const;

/** The rule for one command. A text selects the lines that contain it. */
export interface OutputRule {
  readonly mark: readonly string[];
  /** Lines and ranges, `first .. last`, in the order of the output. */
  readonly show: readonly string[];
  readonly hide: readonly string[];
  readonly translate: readonly string[];
  /** The heading of the first column of a table that is cut. */
  readonly cutAt: string | undefined;
  /** Which of the script's runs of the command counts. The first is 1. */
  readonly run: number;
  /** What depends on timing, chance or a wrong turn. */
  readonly varies: readonly (typeof variations)[number][];
  /** Lines that are shown, but not compared. */
  readonly ignore: readonly string[];
}

export const noRule: OutputRule = {
  mark: [],
  show: [],
  hide: [],
  translate: [],
  cutAt: undefined,
  run: 1,
  varies: [],
  ignore: [],
};

/** The rules of a lesson, by its commands. */
export type OutputRules = ReadonlyMap<LessonCommand, OutputRule>;

/** Reads the rules, if the lesson has any. Throws LessonError. */
export async function readOutputRules(lesson: Lesson, folder: LessonFolder): Promise<OutputRules> {
  const rules = new Map<LessonCommand, OutputRule>();
  const file = parsePlaces(folder.paths.includes(rulesFile) ? await folder.read(rulesFile) : '', rulesFile);
  if (file.value !== null) file.onlyHas(lesson.steps.map(({ id }) => id));
  for (const step of lesson.steps)
    for (const entry of file.at(step.id).items()) {
      entry.onlyHas(['of', ...Object.keys(noRule)]);
      const part = entry.at('of').text();
      const command = commandsInBook(lesson, step).find((one) => one.run.includes(part) && !rules.has(one));
      rules.set(command ?? entry.fail(`the step has no further command with "${part}"`), parseRule(entry));
    }
  return rules;
}

function parseRule(entry: Place): OutputRule {
  const list = (key: string): readonly string[] => {
    const field = entry.at(key);
    return (entry.has(key) && !Array.isArray(field.value) ? [field] : field.items()).map((item) => item.spelling());
  };
  const run = Number(entry.at('run').value ?? 1);
  if (!Number.isInteger(run) || run < 1) entry.fail('run has to be a whole number from 1');
  const varies = list('varies').map(
    (word) =>
      variations.find((known) => known === word) ?? entry.fail(`varies takes ${variations.join(', ')}, not "${word}"`),
  );
  if (varies.includes('unmarked') && !entry.has('mark')) entry.fail('"varies: unmarked" needs a mark');
  return {
    mark: list('mark'),
    show: list('show'),
    hide: list('hide'),
    translate: list('translate'),
    cutAt: entry.at('cutAt').optionalText(),
    run,
    varies,
    ignore: list('ignore'),
  };
}

/** A hash of the fields that decide what the book shows. Undefined if they have their defaults. */
export function hashRule(rule: OutputRule): string | undefined {
  const format = ({ mark, show, hide, translate, run, cutAt = '' }: OutputRule) =>
    JSON.stringify([mark, show, hide, translate, run]) + cutAt;
  return format(rule) === format(noRule)
    ? undefined
    : createHash('sha256').update(format(rule)).digest('hex').slice(0, 6);
}
