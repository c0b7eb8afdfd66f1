// @module-tag also-long
import { expect, it, vi } from 'vitest';
import type { ClusterHost } from '../../../src/lab/cluster/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { failEachWrite } from '../../support/failing-writes.ts';
import { countOf } from '../../support/gate-sample.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('a lab starts after its disk has become full at any write of its first start', { timeout: 600_000 }, async () => {
  const count = await failEachWrite(
    'lasting',
    async (makeFail) => {
      const folder = temporaryFolder();
      const world = createRealWorld(folder);
      const runUntilReady = (host: ClusterHost): Promise<unknown> =>
        Promise.race([host.ready, host.failed ?? host.ready]).finally(host.stop);
      await startLabInProcess(folder, { persistent: true, world: { ...world, disk: makeFail(world.disk) } })
        .then(runUntilReady)
        .catch(() => undefined);

      // A program that another test starts holds the folder's lock for a moment.
      (await vi.waitFor(() => world.disk.lock(), 40_000)).dispose();
      const again = await startLabInProcess(folder, { persistent: true });
      await again.ready.finally(again.stop);
    },
    countOf(12, Number.POSITIVE_INFINITY),
  );
  expect(count).toBeGreaterThan(10);
});
