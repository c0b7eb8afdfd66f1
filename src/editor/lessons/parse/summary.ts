import { parsePlaces, type Place } from '../place.ts';
import type { LessonFolder } from './read-lesson.ts';

type Language = 'en' | 'ko';

const summaryFile = 'summary.yaml';

/** What a learner keeps from a lesson, in one language. */
export interface LessonSummary {
  /** One line of Markdown, as is `atWork`. */
  readonly definition: string;
  readonly atWork: string;
  /** The smallest manifest, Dockerfile or Compose file. */
  readonly file: { readonly name: string; readonly content: string } | undefined;
  /** `purpose` is one line of plain text, and may be empty. */
  readonly commands: readonly { readonly run: string; readonly purpose: string }[];
  /** The URL of the official documentation. */
  readonly page: string | undefined;
}

/** Reads a lesson's summary, if it has one. A text that lacks this language comes in the other. Throws LessonError. */
export async function readSummary(folder: LessonFolder, language: Language): Promise<LessonSummary | undefined> {
  if (!folder.paths.includes(summaryFile)) return undefined;
  const summary = parsePlaces(await folder.read(summaryFile), summaryFile);
  summary.onlyHas(['definition', 'atWork', 'file', 'commands', 'page']);
  return {
    definition: readParagraph(summary.at('definition'), language),
    atWork: readParagraph(summary.at('atWork'), language),
    file: summary.has('file') ? readExampleFile(summary.at('file')) : undefined,
    commands: summary.at('commands').map((command) => readCommand(command, language)),
    page: summary.has('page')
      ? inLanguage(summary.at('page'), language).like(/^https:\/\/[^\s<>]+$/, 'https://kubernetes.io/docs/')
      : undefined,
  };
}

/** A translatable value is a string, or a mapping with `en`, `ko` or both. */
function inLanguage(place: Place, language: Language): Place {
  if (typeof place.value !== 'object' || place.value === null) return place;
  place.onlyHas(['en', 'ko']);
  return place.at(place.has(language) ? language : (place.keys()[0] ?? language));
}

function readParagraph(place: Place, language: Language): string {
  return inLanguage(place, language).text().trim().replaceAll(/\s+/g, ' ');
}

function readExampleFile(file: Place): LessonSummary['file'] {
  file.onlyHas(['name', 'content']);
  if (typeof file.at('content').value !== 'string')
    file.at('content').fail('write "content: |" and indent the file below it');
  return {
    name: file.at('name').like(/^[\p{L}\d][\p{L}\w.-]*$/u, 'pod.yaml'),
    content: file.at('content').text().trimEnd(),
  };
}

function readCommand(command: Place, language: Language): LessonSummary['commands'][number] {
  const isPlain = typeof command.value === 'string';
  if (!isPlain) command.onlyHas(['run', 'purpose']);
  const run = (isPlain ? command : command.at('run')).text().trim();
  if (run.includes('\n')) command.fail('a command has to be one line');
  return { run, purpose: command.has('purpose') ? readParagraph(command.at('purpose'), language) : '' };
}
