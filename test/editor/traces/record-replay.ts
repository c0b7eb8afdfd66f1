import { ReplayFeed } from '../../../src/editor/extension/views/graph/graph-replay.ts';
import type { GraphReplay } from '../../../src/editor/protocol/index.ts';
import type { Disposable } from '../../../src/base/index.ts';
import type { SimulatedLab } from '../../support/simulated-lab.ts';

const viewer = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

/** Feeds the view *Inside* from a cluster, as the extension does. */
export function recordReplays(
  { world, cluster }: SimulatedLab,
  post: (message: GraphReplay) => void,
  revision?: string,
  sinceMs = 0,
): Disposable {
  const { apiServer } = cluster;
  return new ReplayFeed(
    {
      transport: apiServer.transportFor(viewer),
      clock: world.clock,
      kindOf: ({ group = '', version, resource }) =>
        apiServer.resources.find(group, version, resource)?.definition.kind,
      revision,
      sinceMs,
    },
    post,
  );
}
