import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { openFile } from '../../../scripts/browser.ts';
import {
  appendLine,
  focusFirstGroup,
  runInTerminal,
  saveFile,
  siteTerminalOf,
  untilShown,
} from '../../support/site/site-tab.ts';
import { outputOf } from '../../support/site/site-terminal.ts';
import type { Step } from '../../support/window/walk.ts';

const shellLoop = 'echo lo""oping; while true; do :; done';

/** Each prints "looping", which its command line does not show. */
const loops = {
  'the shell': shellLoop,
  'node in a pod': `kubectl exec -it web -- node -e 'console.log("loo" + "ping"); for (;;);'`,
  'node in a pod that prints': `kubectl exec -it web -- node -e 'for (;;) console.log("loo" + "ping")'`,
  'node in a container': `docker run --rm --init --entrypoint node luksa/kubia -e 'console.log("loo" + "ping"); for (;;);'`,
  jq: `echo loo""ping; jq -n 'until(false; .)'`,
  'jq that prints': `jq -n '"loo" + "ping" | while(true; .)'`,
};

/** An endless loop stops neither a save nor Ctrl-C. The terminal is open, and each step adds a line to kubia-rc.yaml. */
export async function saveBesideLoops(page: Page, step: Step): Promise<void> {
  await step('a pod with Node.js runs', async () => {
    const ready = 'kubectl wait --for=condition=Ready pod/web --timeout=2m';
    await runInTerminal(page, `clear; kubectl run web --image=luksa/kubia; ${ready}`, 'condition met');
    await focusFirstGroup(page);
    await openFile(page, 'kubia-rc.yaml');
  });
  for (const [name, command] of Object.entries(loops))
    await step(`a save and Ctrl-C work beside a loop in ${name}`, async () => {
      await runInTerminal(page, `clear; ${command}`, 'looping');
      await saveAndInterrupt(page, `# beside ${name}`);
      assert.equal(await outputOf(page, 'echo $?; tail -1 kubia-rc.yaml'), `130 # beside ${name}`);
    });
  await step('they also work beside a loop in the shell of a pod', async () => {
    const command = `kubectl run loop -it --rm --restart=Never --image=busybox -- sh -c 'read go; ${shellLoop}'`;
    await runInTerminal(page, `clear; ${command}`, 'command prompt');
    await page.keyboard.press('Enter');
    await untilShown(page, 'looping');
    await saveAndInterrupt(page, '# beside sh');
    assert.equal(await outputOf(page, 'tail -1 kubia-rc.yaml'), '# beside sh');
  });
}

async function saveAndInterrupt(page: Page, line: string): Promise<void> {
  await appendLine(page, line);
  await saveFile(page);
  assert.doesNotMatch(await siteTerminalOf(page).innerText(), /looping.*work\s\$/s, 'the loop has ended by itself');

  await siteTerminalOf(page).click();
  await page.keyboard.press('Control+C');
  await untilShown(page, /looping.*work \$/);
}
