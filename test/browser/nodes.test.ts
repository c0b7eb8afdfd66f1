import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { clearWindow, startOver } from '../support/window/start-over.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { setUpMachines } from './nodes/empty-machines.ts';
import { useMinikube } from './nodes/minikube.ts';
import { openNodeShells } from './nodes/node-shell.ts';
import { waitForKill } from './nodes/pid-1.ts';
import { keepWorkOnNode } from './nodes/unsaved-work.ts';

/** In Korean. PID 1 treats signals as in Linux, which is the default for users. */
it('an administrator works on the cluster’s machines', async ({ walk }) => {
  const window = await openWindow(walk, {
    language: 'ko',
    size: laptop,
    settings: { 'drydock.strictInit': undefined },
  });
  await window.page.locator('.statusbar-item', { hasText: t('{0} nodes', 3) }).waitFor();
  await useMinikube(window);
  await clearWindow(window);
  await openNodeShells(window);
  await clearWindow(window);
  await setUpMachines(window);
  await startOver(window);
  await waitForKill(window);
  await startOver(window);
  await keepWorkOnNode(window);
});
