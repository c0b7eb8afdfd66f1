import { type LessonFolder, parsePlaces, type Place } from '../lessons/index.ts';
import type { CommandOutput, OutputLine } from '../protocol/index.ts';

/** The file that `npm run lesson -- record` writes into a lesson's folder. */
export const recordingFile = 'recording.yaml';
/** Tells a recording from a teacher's own file of that name, such as Prometheus' rules. */
export const recordingHeader = '# Written by "npm run lesson -- record".';

/** A line of output. One with a message of Drydock's own also has its translation. */
export interface RecordedLine extends OutputLine {
  readonly korean?: string | undefined;
}

/** The first character of each line of output in the file. A translation follows its line. */
export const lineSigns = { plain: '|', marked: '>', cut: '~', korean: 'K' } as const;
const lineKinds = ['plain', 'marked', 'cut'] as const;

/** A command with its trimmed output. */
export interface RecordedCommand {
  /** As in lesson.yaml, with its placeholders. */
  readonly run: string;
  /** The prompt of the program that has read it. Undefined for the terminal's own shell. */
  readonly prompt: string | undefined;
  /** A hash of the rule that has trimmed and marked the lines, if there was one. */
  readonly rule: string | undefined;
  readonly lines: readonly RecordedLine[];
}

/** One play of a lesson. */
export interface Recording {
  /** What each placeholder stood for. */
  readonly values: ReadonlyMap<string, string>;
  readonly steps: ReadonlyMap<string, readonly RecordedCommand[]>;
}

/** Reads a lesson's recording, if it has one. Throws LessonError. */
export async function readRecording(folder: LessonFolder): Promise<Recording | undefined> {
  if (!folder.paths.includes(recordingFile)) return undefined;
  const text = await folder.read(recordingFile);
  if (!text.includes(recordingHeader)) return undefined;
  const file = parsePlaces(text, recordingFile);
  file.onlyHas(['values', 'steps']);
  const values = file.at('values');
  const steps = file.at('steps');
  return {
    values: new Map(values.keys().map((name) => [name, values.at(name).spelling()])),
    steps: new Map(steps.keys().map((id) => [id, steps.at(id).map(parseRecordedCommand)])),
  };
}

function parseRecordedCommand(command: Place): RecordedCommand {
  command.onlyHas(['run', 'prompt', 'rule', 'output']);
  return {
    run: command.at('run').text(),
    prompt: command.at('prompt').optionalText(),
    rule: command.at('rule').optionalText(),
    lines: parseOutputLines(command.at('output')),
  };
}

function parseOutputLines(output: Place): readonly RecordedLine[] {
  const rows = output.optionalText()?.trimEnd().split('\n') ?? [];
  return rows.flatMap((row, index) => {
    if (row.startsWith(lineSigns.korean)) return [];
    const kind = lineKinds.find((one) => row.startsWith(lineSigns[one]));
    if (kind === undefined)
      return output.fail(`"${row}" has to begin with one of ${Object.values(lineSigns).join(' ')}`);
    const next = rows[index + 1];
    return { kind, text: row.slice(2), korean: next?.startsWith(lineSigns.korean) ? next.slice(2) : undefined };
  });
}

/** The output of each of a step's commands. A command that was changed after the recording has none. */
export function toCommandOutputs(
  commands: readonly { readonly run: string }[],
  recorded: readonly RecordedCommand[],
  language: 'en' | 'ko',
): readonly CommandOutput[] {
  return commands.map(({ run }, index) => {
    const earlierCount = commands.slice(0, index).filter((other) => other.run === run).length;
    const { prompt, lines = [] } = recorded.filter((other) => other.run === run)[earlierCount] ?? {};
    return {
      prompt,
      lines: lines.map(({ kind, text, korean = text }) => ({ kind, text: language === 'ko' ? korean : text })),
    };
  });
}
