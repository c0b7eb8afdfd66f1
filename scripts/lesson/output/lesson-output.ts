import { realpathSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { readRecording, recordingFile, recordingHeader } from '../../../src/editor/book/index.ts';
import { decodeTextFile } from '../../../src/formats/index.ts';
import { openTextFolder } from '../../../src/platform/real/index.ts';
import { reportFindings } from '../dead-ends.ts';
import type { Lesson } from '../../../src/editor/lessons/index.ts';
import { OutputRecorder } from './recorder.ts';
import { formatRecording } from './recording-file.ts';
import { readOutputRules } from './rules.ts';

/** The recorder of a play. `finish` saves a new recording, or reports a stale one. */
export interface LessonOutput {
  readonly recorder: OutputRecorder;
  finish(): Promise<void>;
}

/** Undefined if there is nothing to record or compare. `copy` is the learner's copy of `source`, in their home folder. */
export async function openLessonOutput(
  lesson: Lesson,
  source: string,
  copy: string,
  records: boolean,
): Promise<LessonOutput | undefined> {
  const folder = await openTextFolder(source, decodeTextFile);
  const isTaken =
    records && folder.paths.includes(recordingFile) && !(await folder.read(recordingFile)).includes(recordingHeader);
  if (isTaken) throw new Error(`${recordingFile} is not a recording. Rename it, and record again.`);
  // A new recording replaces a damaged one, such as one with a merge conflict.
  const stored = await readRecording(folder).catch((error: unknown) => (records ? undefined : Promise.reject(error)));
  if (stored === undefined && !records) return undefined;
  const names = { [copy]: `/lessons/${folder.name}`, [path.dirname(copy)]: '/home/learner' };
  const folders = new Map(
    Object.entries(names).flatMap(([real, name]) => [
      [realpathSync(real), name],
      [real, name],
    ]),
  );
  const recorder = new OutputRecorder({
    lesson,
    rules: await readOutputRules(lesson, folder),
    stored,
    records,
    folders,
  });

  const save = async (): Promise<void> => {
    const { recording, missing, stale } = recorder;
    const file = path.join(source, recordingFile);
    if (missing.length > 0) throw new Error(missing.join('\n'));
    if (recording.steps.size === 0) return rm(file, { force: true });
    // Names and times are new in each play. So a recording stays while it is true, and is otherwise replaced whole.
    const hasNewValue = [...recording.values.keys()].some((name) => !stored?.values.has(name));
    if (stale.length === 0 && !hasNewValue) return;
    await writeFile(file, formatRecording(recording));
    console.log(
      [`  wrote ${folder.name}/${recordingFile}`, ...(stored ? stale : [])].join('\n').replaceAll('\n', '\n      '),
    );
  };
  const report = async (): Promise<void> => {
    const findings = [...recorder.missing, ...recorder.stale];
    const advice = `${recordingFile} is stale. Run: npm run lesson -- record ${source}\nIf timing or a wrong turn causes the difference, declare it in output.yaml (docs/lesson-output.md).`;
    if (findings.length > 0) reportFindings(source, [...findings, advice], console.log);
  };
  return { recorder, finish: records ? save : report };
}
