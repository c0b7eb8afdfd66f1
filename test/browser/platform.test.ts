import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { openWindow } from '../support/window/user-window.ts';
import { dashboardFiles, watchMetrics } from './platform/dashboards.ts';
import { deployFromGit } from './platform/gitops.ts';
import { loseLeaders, rolloutFiles } from './platform/raft.ts';

it('an engineer adds control planes, Prometheus and Argo CD to the lab', async ({ walk }) => {
  const window = await openWindow(walk, { folder: 'my board', files: rolloutFiles });
  await window.page.locator('.statusbar-item', { hasText: '3 nodes' }).waitFor();
  await loseLeaders(window);
  await startOver(window, dashboardFiles);
  await watchMetrics(window);
  await startOver(window);
  await deployFromGit(window);
});
