import { cpSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { openWindow, smallLaptop } from '../support/window/user-window.ts';
import { partsOf } from '../support/window/walk.ts';
import { actOnWorkloads } from './workloads/actions.ts';
import { openIngress, shop } from './workloads/ingress.ts';
import { sendLoad } from './workloads/load.ts';
import { followLogs } from './workloads/logs.ts';
import { runTool } from './workloads/run-tool.ts';
import { apps, failingApps, listLessonCommands, lookAtApps } from './workloads/views.ts';

/** In Korean, on a small screen. */
it('a user looks after running apps', async ({ walk }) => {
  cpSync(path.join(root, 'test', 'editor', 'language', 'chart'), path.join(walk.scratch, 'work', 'chart'), {
    recursive: true,
  });
  const window = await openWindow(walk, {
    files: { 'apps.yaml': apps, 'failing.yaml': failingApps, 'shop.yaml': shop },
    language: 'ko',
    size: smallLaptop,
    settings: { 'drydock.autoStart': 'never' },
    environment: { KUBECONFIG: '' },
  });
  await lookAtApps(window);
  await clearWindow(window);
  await sendLoad(window);
  await partsOf(window.page)
    .row(/^Services/)
    .click(); // makes room
  await runTool(window, ['kubectl', 'delete', '-f', 'apps.yaml', '--cascade=foreground']);

  await actOnWorkloads(window);
  await openIngress(window);
  await clearWindow(window);
  await followLogs(window);
  await listLessonCommands(window);
});
