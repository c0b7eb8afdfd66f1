import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, runCommand } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { startVsCode } from '../support/window/walk.ts';
import { namedDesktopCode } from '../../scripts/desktop-code.ts';

/** The user quits a desktop VS Code at once. */
it('a desktop VS Code quits cleanly', async ({ walk, skip }) => {
  skip(namedDesktopCode === undefined, 'only a desktop VS Code quits; name one in DESKTOP_CODE');
  await walk.step('quitting while the cluster starts logs no error', async () => {
    const code = await startVsCode(walk, 'quit', { settings: { 'drydock.autoStart': 'never' } });
    try {
      const page = await code.open(path.join(walk.scratch, 'empty'));
      await closeWelcome(page);
      await runCommand(page, 'Drydock: Start Cluster');
      await page
        .locator('.statusbar-item', { hasText: /starting|3 nodes/i })
        .first()
        .waitFor();
    } finally {
      await code.stop();
    }
    const [log = assert.fail('no log')] = globSync(path.join(walk.scratch, 'quit/logs/*/window1/exthost/exthost.log'));
    const entries = readFileSync(log, 'utf8').split(/^(?=\d{4}-)/m);
    assert.deepEqual(
      entries.filter((entry) => entry.includes('[error]') && entry.includes('drydock')),
      [],
    );
  });
});
