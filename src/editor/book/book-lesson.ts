import { messageOf } from '../../base/index.ts';
import {
  drawPicture,
  isBrokenCluster,
  type Lesson,
  type LessonFolder,
  type LessonPicture,
  readSummary,
  type Term,
  termsIn,
} from '../lessons/index.ts';
import type { BookFile, BookLesson, Passage } from '../protocol/index.ts';
import { commandsInBook, toPassages } from './passages.ts';
import { readRecording, toCommandOutputs } from './recording.ts';
import { standInsFor } from './stand-ins.ts';

/** Reads all that a lesson's page shows. A file or a summary that can't be read is named in `problems`. */
export async function readBookLesson(
  lesson: Lesson,
  folder: LessonFolder,
  glossary: readonly Term[],
  language: 'en' | 'ko',
): Promise<BookLesson> {
  const { id, title, minutes, steps } = lesson;
  const isSecret = isBrokenCluster(lesson);
  const problems: string[] = [];
  const noteProblem = (error: unknown) => void problems.push(messageOf(error));
  const recording = isSecret ? undefined : await readRecording(folder).catch(noteProblem);
  const fill = standInsFor(lesson, recording?.values);
  const draw = ({ path, source, description }: LessonPicture) =>
    drawPicture({ path, source: fill(source), description: fill(description) }, language);

  const files: BookFile[] = [];
  for (const path of isSecret ? [] : new Set(steps.flatMap((step) => step.files))) {
    const content = (await folder.read(path).catch(noteProblem))?.trimEnd();
    if (content) files.push({ path, content });
  }
  const outputs = steps.map(
    (step) => recording && toCommandOutputs(commandsInBook(lesson, step), recording.steps.get(step.id) ?? [], language),
  );
  const passages = toPassages(lesson, fill).map((passage, index): Passage => {
    const { figures = [], picture } = steps[index] ?? {};
    return {
      ...passage,
      outputs: outputs[index],
      figures: figures.map(draw),
      picture: picture && !isSecret ? draw(picture) : undefined,
      files: files.filter(({ path }) => steps.findIndex((step) => step.files.includes(path)) === index),
    };
  });
  return {
    ...{ id, title, minutes, passages, problems },
    description: fill(lesson.summary),
    isBrokenCluster: isSecret,
    summary: isSecret ? undefined : await readSummary(folder, language).catch(noteProblem),
    terms: termsIn(passages, glossary),
  };
}
