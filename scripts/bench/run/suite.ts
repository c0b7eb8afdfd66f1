import path from 'node:path';
import { connectToLab } from '../../../test/support/window/lesson-labs.ts';
import { startVsCode, type VsCode } from '../../../test/support/window/walk.ts';
import { closeWelcome, launchChromium } from '../../browser.ts';
import { packageVsix } from '../../package.ts';
import { costRow, middleOf, type Row } from '../row.ts';
import { startRunOnSave } from './editor.ts';
import { writeProject } from './project.ts';
import { createNamespace, type Side, timeSaves } from './time-saves.ts';
import { hasTilt, startCommandLine, startTilt } from './watchers.ts';

const rounds = Number(process.env['ROUNDS'] ?? 9);
const imageCounts = [1, 10];

/** Measures the time from a saved source file to the new pod's first log line. All tools use the lab of one VS Code. */
export async function measureRun(folder: string): Promise<Row[]> {
  const scratch = path.join(folder, 'run');
  const withTilt = hasTilt(path.join(scratch, 'tilt-home'));
  if (!withTilt) console.log('run: Tilt is skipped, because neither TILT nor the PATH names it');
  const vsix = await packageVsix();
  const browser = await launchChromium();
  const code = await startVsCode({ browser, vsix, scratch }, 'r', { settings: { 'drydock.autoStart': 'always' } });
  try {
    const rows: Row[] = [];
    for (const imageCount of imageCounts) {
      const [editor = [], commandLine = [], tilt] = await timeAllSides(code, scratch, imageCount, withTilt);
      console.log(`run, images: ${imageCount}, ms:`, JSON.stringify({ editor, commandLine, tilt }));
      for (const [way, samples] of Object.entries({ 'Run on Save': editor, 'drydock run --watch': commandLine })) {
        const id = `${way}, images: ${imageCount}, from a save to the new pod's first log line, beside Tilt`;
        rows.push(costRow(id, middleOf(samples), 'ms', tilt === undefined ? null : middleOf(tilt)));
      }
    }
    return rows;
  } finally {
    await code.stop();
    await browser.close();
  }
}

async function timeAllSides(code: VsCode, scratch: string, imageCount: number, withTilt: boolean): Promise<number[][]> {
  const ofEditor = writeProject(scratch, `editor${imageCount}`, imageCount);
  const ofCommandLine = writeProject(scratch, `cli${imageCount}`, imageCount);
  const ofTilt = writeProject(scratch, `tilt${imageCount}`, imageCount);
  const page = await code.open(ofEditor.folder);
  if (imageCount === imageCounts[0]) await closeWelcome(page);
  const session = await connectToLab(code.lab);
  const sides: Side[] = [];
  try {
    for (const { namespace } of [ofEditor, ofCommandLine, ofTilt]) await createNamespace(session, namespace);
    sides.push({ project: ofEditor, watcher: await startRunOnSave(page, ofEditor) });
    sides.push({ project: ofCommandLine, watcher: startCommandLine(ofCommandLine, code.lab) });
    if (withTilt) sides.push({ project: ofTilt, watcher: startTilt(ofTilt, code.lab) });
    return await timeSaves(session, sides, rounds);
  } finally {
    for (const { watcher } of sides) await watcher.stop();
    session.dispose();
  }
}
