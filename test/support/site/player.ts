/** The Worker in which the scripted learner plays the lesson or the exercise that its URL names. It posts a PlayResult. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { playLesson } from '../../../scripts/lesson/play-lesson.ts';
import { runtime, setRuntime } from '../../../src/editor/extension/runtime/runtime.ts';
import { parseCode } from '../../../src/editor/practice/index.ts';
import { startTabLab } from '../../../src/editor/web/lab/tab-labs.ts';
import { runToolInThread } from '../../../src/editor/web/run-tool.ts';
import { openPracticeLab } from '../../editor/practice/lab.ts';
import { playRepair } from '../../editor/practice/play-puzzle.ts';
import { playSolution } from '../../editor/practice/play-task.ts';
import { buildProgram, root } from './computer.ts';

/** What has gone wrong, also outside the play's own promise. Empty if the lesson has passed. */
export type PlayResult = readonly string[];

const scope = globalThis as unknown as {
  addEventListener(
    name: string,
    listener: (event: { reason?: unknown; error?: unknown; preventDefault(): void }) => void,
  ): void;
  postMessage(result: PlayResult): void;
};

const problems: string[] = [];
const note = (error: unknown) => problems.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
scope.addEventListener('unhandledrejection', ({ reason }) => note(reason));
// As in Node.js, an uncaught error ends the play.
scope.addEventListener('error', (event) => {
  event.preventDefault();
  note(event.error);
  scope.postMessage(problems);
});

const files = (await (await fetch(new URL('files.json', import.meta.url))).json()) as [string, string][];
for (const [file, base64] of files) {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), Buffer.from(base64, 'base64'));
}
for (const folder of [homedir(), tmpdir()]) mkdirSync(folder, { recursive: true });

// The milestones build their images with a tool, and one lesson starts a second cluster.
setRuntime({
  ...runtime(),
  runTool: runToolInThread,
  startLab: startTabLab,
});

await play(new URL(import.meta.url).searchParams).catch(note);
scope.postMessage(problems);

async function play(wanted: URLSearchParams): Promise<void> {
  const recipe = parseCode(wanted.get('code') ?? '');
  if (recipe === undefined) return playLesson(wanted.get('lesson') ?? '', { program: await buildProgram() });

  const lab = await openPracticeLab();
  if (!('task' in recipe)) return playRepair(lab, recipe);
  const task = lab.catalog.tasks.find(({ number }) => number === recipe.task);
  if (task === undefined) throw new Error(`there is no task ${recipe.task}`);
  return playSolution(lab, task, recipe.seed);
}
