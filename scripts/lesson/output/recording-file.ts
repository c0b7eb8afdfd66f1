import { stringify } from 'yaml';
import {
  commandsInBook,
  lineSigns,
  type RecordedCommand,
  type RecordedLine,
  type Recording,
  recordingHeader,
} from '../../../src/editor/book/index.ts';
import type { Lesson } from '../../../src/editor/lessons/index.ts';
import { translateHint } from './korean-hints.ts';
import { hashRule, noRule, type OutputRules } from './rules.ts';

/** The text of recording.yaml. */
export function formatRecording({ values, steps }: Recording): string {
  const toEntry = ({ lines, ...command }: RecordedCommand) => ({
    ...command,
    output: lines.map(formatOutputLine).join('') || undefined,
  });
  const file = { values, steps: new Map([...steps].map(([id, commands]) => [id, commands.map(toEntry)])) };
  return `${recordingHeader} To trim or mark, edit output.yaml.\n${stringify(file, { lineWidth: 0 })}`;
}

function formatOutputLine({ kind, text, korean }: RecordedLine): string {
  const row = `${lineSigns[kind]} ${text}`.trimEnd();
  return korean === undefined ? `${row}\n` : `${row}\n${lineSigns.korean} ${korean}\n`;
}

/** The ids of the steps whose commands, rules or translations are not those of the recording. It needs no play. */
export function findChangedSteps(
  lesson: Lesson,
  rules: OutputRules,
  recording: Recording | undefined,
): readonly string[] {
  const ids = new Set([...lesson.steps.map(({ id }) => id), ...(recording?.steps.keys() ?? [])]);
  return [...ids].filter((id) => {
    const commands = lesson.steps.filter((step) => step.id === id).flatMap((step) => commandsInBook(lesson, step));
    const written = commands.map((command) => [command.run, hashRule(rules.get(command) ?? noRule)]);
    const recorded = recording?.steps.get(id)?.map(({ run, rule }) => [run, rule]) ?? [];
    const lines = recording?.steps.get(id)?.flatMap((command) => command.lines) ?? [];
    const isReworded = lines.some(({ text, korean }) => korean !== undefined && korean !== translateHint(text));
    return isReworded || JSON.stringify(written) !== JSON.stringify(recorded);
  });
}
