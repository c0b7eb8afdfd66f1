// @module-tag hours
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile, runCommand } from '../../scripts/browser.ts';
import { apps } from '../long/real-node/apps.ts';
import { checkApp, guestWaitMsMax } from '../long/real-node/check-app.ts';
import { missingNeeds, startRealNode } from '../long/real-node/cluster.ts';
import { crashAndKill, createGreeter, type Greeter } from '../long/real-node/greeter.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, type Walk } from '../support/window/walk.ts';

/** More overload the guest. */
const appsAtOnce = 3;
const patient = { timeout: guestWaitMsMax };

/** Runs a project from VS Code, and broken apps for Why?, on a real kubelet. See test/long/real-node/README.md. */
it('a project runs on a real kubelet', async ({ walk, skip }) => {
  const missing = missingNeeds();
  skip(missing.length > 0, `real-node needs ${missing.join('; ')}`);
  const node = await startRealNode(path.join(walk.scratch, 'node'));
  try {
    const greeter = await createGreeter(node, walk.scratch);
    await runInEditor(walk, greeter);
    await crashAndKill(greeter, walk.step);
    const queue = Object.entries(apps).values();
    const work = async (): Promise<void> => {
      for (const [name, app] of queue)
        await walk.step(`Why? explains the app ${name}`, () => checkApp(node, name, app));
    };
    await Promise.all(Array.from({ length: appsAtOnce }, work));
  } finally {
    await node.stop();
  }
});

async function runInEditor(walk: Walk, greeter: Greeter): Promise<void> {
  const environment = { ...greeter.environment, SHELL: '/bin/bash' };
  // VS Code takes its PATH from a login shell.
  writeFileSync(path.join(walk.scratch, '.profile'), `export PATH='${environment.PATH}'\n`);
  const code = await startVsCode(walk, 'real-node', { settings: { 'window.dialogStyle': 'custom' }, environment });
  const page = await code.open(greeter.folder);
  const { picture, toast } = partsOf(page);
  const ready = toast('greeter is ready.');
  const start = async (): Promise<void> => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    await runCommand(page, 'View: Focus First Editor Group');
    await openFile(page, 'app.yaml');
    await runCommand(page, 'Drydock: Run on a Real Cluster');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'kind-guest' }).click();
  };
  const expectSite = async (edition: string, visits: number): Promise<void> => {
    await ready.waitFor(patient);
    await picture(`real-node-${edition}-ready`);
    const button = ready.getByText('Open in Browser', { exact: true });
    const [site] = await Promise.all([page.context().waitForEvent('page', patient), button.click()]);
    const text = await site.locator('h1').innerText();
    await site.close();
    assert.equal(text, `Hello from the Secret, ${edition} edition, ${visits} visits`);
  };

  await walk.step('Docker builds a Go server’s image, and its pod reads from MariaDB through a Service', async () => {
    await closeWelcome(page);
    await start();
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Run' }).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'k8s' }).waitFor();
    await page.keyboard.press('Enter');
    await expectSite('first', 0);
  });
  await walk.step('after a changed file, Open in Browser shows the new build with the same data', async () => {
    await greeter.get('visit');
    greeter.edit('main.go', '"first"', '"second"');
    await start();
    await expectSite('second', 1);
  });
  await code.stop();
}
