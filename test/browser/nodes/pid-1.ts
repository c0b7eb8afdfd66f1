import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** The graph and the terminal say why a pod or a container waits to be killed. */
export async function waitForKill({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const short = t('ignores stop signal');

  await step('a deleted pod without a handler says why it stays', async () => {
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
  await step('so does a container of Docker that is stopped', async () => {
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
}
