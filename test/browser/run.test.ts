import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { startVsCode } from '../support/window/walk.ts';
import { boardFiles, runSteps } from './run-steps.ts';

it('Run in the Lab takes a project from its files to a running app', async ({ walk }) => {
  const folder = path.join(walk.scratch, 'board');
  for (const [name, text] of Object.entries(boardFiles)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const settings = { 'drydock.language': 'ko' };
  const page = await (await startVsCode(walk, 'run', { settings })).open(folder);
  await page.setViewportSize({ width: 1366, height: 650 });
  await closeWelcome(page);
  await runSteps(page, walk.step, 'run');
});
