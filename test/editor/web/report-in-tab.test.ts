import { mkdirSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { runDrydock } from '../../../src/editor/extension/runtime/cluster-process.ts';
import { runToolInThread } from '../../../src/editor/web/run-tool.ts';
import type { LessonTask } from '../../../src/formats/messages/index.ts';
import { examSign } from '../../../src/tools/why/index.ts';
import { toMarkdown } from '../../../src/tools/why/report/markdown.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { sayInEnglish } from '../../tools/why/show-parts.ts';

const program = await buildProgram();
const folder = temporaryFolder();
const dataDir = path.join(folder, 'lab');
const workspace = realpathSync(temporaryFolder());
const lab = await spawnLab(program, folder, ['--data-dir', dataDir]);
afterAll(() => lab.stop());

const task: LessonTask = { lesson: 'Pods', step: 'Run one', text: 'Run kubia.', unmet: ['kubia is ready'] };
const json = JSON.stringify(task);

it.each([
  ['the desktop', runDrydock],
  ['a tab', runToolInThread],
])('on %s, the extension gets a report with the lesson’s task', async (_, runTool) => {
  const place = { cliPath: program.cliPath, dataDir, kubeconfigPath: lab.kubeconfig, workingFolder: workspace };
  expect(await runTool(place, ['why', '--report'], { DRYDOCK_LESSON_TASK: json })).toMatch(/kubia is ready.*node-1/s);
  const asJson = await runTool(place, ['why', '--report'], { DRYDOCK_REPORT_FORMAT: 'json' });
  expect(toMarkdown(JSON.parse(asJson), sayInEnglish)).toMatch(/^# Drydock report.*node-1/s);
});

it('the lab’s terminal tells its folder, puts the task into a report, and gives none in an exam', async ({
  onTestFinished,
}) => {
  const settings = { labFolder: dataDir, ownFolder: path.join(folder, 'own'), language: 'en' } as const;
  const start = { settings, place: { workspaceFolders: [workspace], kubeconfig: lab.kubeconfig }, isTrusted: true };
  mkdirSync(path.join(workspace, 'app'));
  const terminal = new TerminalProcess(program.cliPath, start, { HOME: folder, XDG_CACHE_HOME: sharedCacheFolder });
  onTestFinished(() => terminal.close());
  await terminal.next('prompt');

  const prompt = terminal.next('prompt');
  terminal.send({ type: 'command', text: 'cd app', runs: true });
  expect(await prompt).toMatchObject({ folder: path.join(workspace, 'app') });

  terminal.send({ type: 'lessonTask', json });
  expect(await terminal.run('drydock why --report')).toContain('kubia is ready');
  terminal.send({ type: 'hidden', namespaces: ['*', examSign] });
  expect(await terminal.run('drydock why --report')).toContain('off during an exam');
});
