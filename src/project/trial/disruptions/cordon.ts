import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/** Marks a trial's pods and the node that it has cordoned, so that they are found after a crash too. */
export const trialLabel: string = 'lab.drydock.dev/trial';

/** Cordons a node for a trial, or ends that. */
export async function setCordon(client: Client, name: string, isCordoned: boolean): Promise<void> {
  const labels = { [trialLabel]: isCordoned ? 'cordon' : null };
  await client
    .resource(resourceRefs.Node)
    .patch({ name }, { metadata: { labels }, spec: { unschedulable: isCordoned || null } });
}
