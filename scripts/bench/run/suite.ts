import path from 'node:path';
import { connectToLab } from '../../../test/support/window/lesson-labs.ts';
import { startVsCode, type VsCode } from '../../../test/support/window/walk.ts';
import { closeWelcome, launchChromium } from '../../browser.ts';
import { packageVsix } from '../../package.ts';
import { costRow, middleOf, type Row } from '../row.ts';
import { closeGraph, openGraph, startRunOnSave } from './editor.ts';
import { writeProject } from './project.ts';
import { createNamespace, type Side, timeSaves, warmUp } from './time-saves.ts';
import { hasTilt, startCommandLine, startTilt } from './watchers.ts';

const rounds = Number(process.env['ROUNDS'] ?? 5);
const imageCounts = [1, 10];

const settings = {
  'drydock.autoStart': 'always',
  // Else VS Code runs npm for the open file, and code-server keeps searching all processes for ports.
  'typescript.disableAutomaticTypeAcquisition': true,
  'remote.autoForwardPortsSource': 'output',
};

/** The times of each way, in ms. */
interface Samples {
  readonly editorWithGraph: readonly number[];
  readonly editor: readonly number[];
  readonly commandLine: readonly number[];
  readonly tilt: readonly number[] | undefined;
}

/** Measures the time from a saved source file to the new pod's first log line. All tools use the lab of one VS Code. */
export async function measureRun(folder: string): Promise<Row[]> {
  const scratch = path.join(folder, 'run');
  const withTilt = hasTilt(path.join(scratch, 'tilt-home'));
  if (!withTilt) console.log('run: Tilt is skipped, because neither TILT nor the PATH names it');
  const vsix = await packageVsix();
  const browser = await launchChromium();
  try {
    const rows: Row[] = [];
    for (const imageCount of imageCounts) {
      // An earlier window would go on drawing the lab.
      const code = await startVsCode({ browser, vsix, scratch }, `r${imageCount}`, { settings });
      const samples = await timeAllSides(code, scratch, imageCount, withTilt).finally(() => code.stop());
      console.log(`run, images: ${imageCount}, ms:`, JSON.stringify(samples));
      const ways = {
        'Run on Save': samples.editor,
        'Run on Save with the graph open': samples.editorWithGraph,
        'drydock run --watch': samples.commandLine,
      };
      for (const [way, times] of Object.entries(ways)) {
        const id = `${way}, images: ${imageCount}, from a save to the new pod's first log line, beside Tilt`;
        rows.push(costRow(id, middleOf(times), 'ms', samples.tilt === undefined ? null : middleOf(samples.tilt)));
      }
    }
    return rows;
  } finally {
    await browser.close();
  }
}

async function timeAllSides(code: VsCode, scratch: string, imageCount: number, withTilt: boolean): Promise<Samples> {
  // VS Code watches its home folder, and would work at each line that a tool logs there.
  const projects = path.join(scratch, 'projects');
  const ofEditor = writeProject(projects, `editor${imageCount}`, imageCount);
  const ofCommandLine = writeProject(projects, `cli${imageCount}`, imageCount);
  const ofTilt = writeProject(projects, `tilt${imageCount}`, imageCount);
  const page = await code.open(ofEditor.folder);
  await closeWelcome(page);
  const session = await connectToLab(code.lab);
  const sides: Side[] = [];
  try {
    for (const { namespace } of [ofEditor, ofCommandLine, ofTilt]) await createNamespace(session, namespace);
    sides.push({ project: ofEditor, watcher: await startRunOnSave(page, ofEditor) });
    sides.push({ project: ofCommandLine, watcher: startCommandLine(ofCommandLine, code.lab) });
    if (withTilt) sides.push({ project: ofTilt, watcher: startTilt(ofTilt, code.lab) });
    await closeGraph(page); // it would draw the pods of the other sides too
    await warmUp(session, sides);
    const [editor = [], commandLine = [], tilt] = await timeSaves(session, sides, rounds);

    await openGraph(page);
    const [editorWithGraph = []] = await timeSaves(session, sides.slice(0, 1), Math.ceil(rounds / 2));
    return { editor, editorWithGraph, commandLine, tilt };
  } finally {
    for (const { watcher } of sides) await watcher.stop();
    session.dispose();
  }
}
