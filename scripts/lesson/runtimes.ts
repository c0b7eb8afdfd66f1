import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { copyPostgresFiles } from '../postgres-files.ts';
import { copyPythonFiles } from '../python/python-files.ts';
import { buildParts, type Program } from '../../test/support/program.ts';
import { lessonsFolder, readLessonAt } from './course.ts';
import { rulesFile } from './output/rules.ts';
import { recordingFile } from '../../src/editor/book/index.ts';
import { killsTheCluster } from '../../src/editor/extension/course/player/learner-script.ts';

/** By the name of their image and their folder. They are large, so a program for tests begins without them. */
const runtimes = {
  python: { part: 'python/python', copyFiles: copyPythonFiles },
  postgres: { part: 'postgres/postgres-engine', copyFiles: copyPostgresFiles },
};

/** By their folder. Lessons that are played side by side share a program. */
const added = new Map<string, Promise<unknown>>();

/** Lets a program for tests run Python or PostgreSQL. */
export async function addRuntime({ cliPath }: Program, name: keyof typeof runtimes): Promise<void> {
  const folder = path.join(path.dirname(cliPath), name);
  const { part, copyFiles } = runtimes[name];
  if (!added.has(folder))
    added.set(
      folder,
      buildParts([part], folder).then(() => copyFiles(folder)),
    );
  await added.get(folder);
}

/** Adds the runtimes that the manifests, Dockerfiles or commands in a lesson's folder name. */
export async function addRuntimesOfLesson(program: Program, source: string): Promise<void> {
  const texts = readManifestsAndDockerfiles(source);
  for (const name of ['python', 'postgres'] as const)
    if (texts.some((text) => text.includes(name))) await addRuntime(program, name);
}

/**
 * True if a lesson names an image of Node.js, Python or PostgreSQL, has a Node.js program of its own, or kills the
 * cluster's process. A milestone runs the project's Node.js program. `folder` is as for readLessonAt.
 */
export async function needsRealTime(folder: string): Promise<boolean> {
  const source = path.resolve(lessonsFolder, folder);
  const image = /(?:^FROM |\bimage[:=] ?)(?:node|python|postgres)\b/m;
  // Virtual time takes a sleeping Node.js program for a server that waits, but a lesson's own may wait for a timer.
  const ownProgram = /\b(?:command|args):\s*[-[]\s*["']?node\b|\bset(?:Interval|Timeout)\(/;
  const runsProgram = (text: string): boolean => image.test(text) || ownProgram.test(text);
  if (killsTheCluster(source) || readManifestsAndDockerfiles(source).some(runsProgram)) return true;
  return Boolean((await readLessonAt(source, 'en')).milestone);
}

function readManifestsAndDockerfiles(cwd: string): readonly string[] {
  return globSync(['**/*.{yaml,yml}', '**/Dockerfile'], { cwd, exclude: [recordingFile, rulesFile] }).map((file) =>
    readFileSync(path.join(cwd, file), 'utf8'),
  );
}
