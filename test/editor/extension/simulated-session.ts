import { onTestFinished } from 'vitest';
import { createObjectStore } from '../../../src/editor/extension/cluster/connection/object-store.ts';
import type { LabSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import type { startNodeLab } from '../../lab/cluster/node-config/harness.ts';

/** The requests and watches of a session, on a lab's simulated clock. All logs are empty. */
export function simulatedSession({
  client,
  cluster,
  world: { clock },
}: Awaited<ReturnType<typeof startNodeLab>>): LabSession {
  const objects = createObjectStore(client, clock, () => undefined);
  onTestFinished(() => objects.dispose());
  const transport = { ...cluster.adminTransport, nowMs: () => clock.nowMs(), get: async () => '' };
  const discovery = { ofKind: (_: string, kind: keyof typeof resourceRefs) => resourceRefs[kind] };
  return { client, clock, objects, transport, discovery } as unknown as LabSession;
}
