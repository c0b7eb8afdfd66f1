import path from 'node:path';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

it('the graph and the terminal say why a pod or a container waits to be killed', async ({ walk }) => {
  const settings = { 'drydock.language': 'ko', 'drydock.strictInit': undefined };
  const page = await (await startVsCode(walk, 'pid-1', { settings })).open(path.join(walk.scratch, 'work'));
  await page.setViewportSize({ width: 1366, height: 650 });
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const short = t('ignores stop signal');

  await walk.step('a deleted pod without a handler', async () => {
    await closeWelcome(page);
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl run nap --image=busybox -- sleep 1d; kubectl wait --for=condition=Ready pod/nap');
    await terminal.shows('condition met');
    await terminal.enter('clear; kubectl delete pod nap --grace-period=600');
    await terminal.shows('hint: pod/nap');
    await page.keyboard.press('Control+C');
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.pod');
    await graph.locator('.pod', { hasText: short }).waitFor();
    await graph.getByText('SIGKILL').first().waitFor();
    await picture('pid-1-pod');
    await graph.locator('[data-view=objects]').click();
    await graph.locator('svg text:visible', { hasText: short }).first().waitFor();
    await picture('pid-1-objects');
  });
  await walk.step('a container of Docker that is stopped', async () => {
    await page.locator('.terminal-wrapper.active').click();
    await terminal.enter('clear; docker run -d --name box busybox sleep 1d; docker stop -t 600 box');
    await terminal.shows('hint: box');
    const graph = await webviewWith(page, '[data-view=docker]');
    await graph.locator('[data-view=docker]').click();
    await graph
      .locator(':visible', {
        hasText: t('The container waits to be killed, because its PID 1 has no handler for the stop signal.'),
      })
      .last()
      .waitFor();
    await picture('pid-1-docker');
  });
});
