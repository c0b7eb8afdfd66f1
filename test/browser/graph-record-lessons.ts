/*
 * node graph-record-lessons.ts FOLDER LESSON…
 * Plays lessons, and saves each one's GraphSnapshots as FOLDER/LESSON.json. It is a process of its own, because virtual
 * time can't jump beside a browser.
 */
import { writeFile } from 'node:fs/promises';
import { registerHooks } from 'node:module';
import path from 'node:path';
import type { Lab } from '../../scripts/lesson/lab.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { messageOf } from '../../src/base/index.ts';
import { type Desk, waitForStep } from '../../src/editor/extension/course/player/player.ts';
import { layoutOf } from '../../src/editor/lessons/index.ts';
import { buildProgram } from '../support/program.ts';
import type { GraphSnapshot } from './graph-recorder.ts';

/** Of VS Code, the graph's feeds need only its language. */
const vsCodeInEnglish = `export const env = { language: 'en' };
export const l10n = { t: (text, ...values) => text.replace(/\\{(\\d)\\}/g, (_, at) => values[at]) };`;
const url = `data:text/javascript,${encodeURIComponent(vsCodeInEnglish)}`;
const hooks = registerHooks({
  resolve: (name, context, next) => (name === 'vscode' ? { url, shortCircuit: true } : next(name, context)),
});
const { takeGraphSnapshot } = await import('./graph-recorder.ts');
hooks.deregister();

const [folder = '', ...ids] = process.argv.slice(2);
const program = await buildProgram();
for (const id of ids)
  await recordLesson(id).catch((error) => console.log(`  ${id} was not played: ${messageOf(error)}`));
process.exit(0);

async function recordLesson(id: string): Promise<void> {
  const snapshots: GraphSnapshot[] = [];
  const record = async ({ sessions: [{ state }] }: Desk, lab: Lab, moment: GraphSnapshot['moment']): Promise<void> => {
    const { lesson, step } = state;
    const isSame = moment === 'opening' && step.commands.length + step.checks.length === 0;
    if (isSame || layoutOf(lesson, step.id).pane === 'reading') return;
    snapshots.push(await takeGraphSnapshot(lab.session, state, moment));
  };
  await playLesson(id, {
    program,
    async beforeStep(desk, _, lab) {
      await waitForStep(desk);
      await record(desk, lab, 'opening');
    },
    afterStep: (desk, lab) => record(desk, lab, 'end'),
  });
  await writeFile(path.join(folder, `${id}.json`), JSON.stringify(snapshots));
}
