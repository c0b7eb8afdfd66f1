import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';

/** Marks a trial's pods and the node that it has cordoned, so that they are found after a crash too. */
export const trialLabel: string = 'lab.drydock.dev/trial';

/** Cordons a node for a trial, or ends that. */
export async function setCordon(client: Client, name: string, isCordoned: boolean): Promise<void> {
  const labels = { [trialLabel]: isCordoned ? 'cordon' : null };
  await client
    .resource(resourceRefs.Node)
    .patch({ name }, { metadata: { labels }, spec: { unschedulable: isCordoned || null } });
}

/** Deletes the pods of trials, and uncordons their nodes. A cordon of the user's stays. */
export async function removeTrialLeftovers(client: Client): Promise<void> {
  const marked = { labelSelector: trialLabel };
  for (const { metadata } of (await client.resource(resourceRefs.Node).list(marked)).items)
    await setCordon(client, metadata.name, false);
  const pods = client.resource(resourceRefs.Pod);
  for (const { metadata } of (await pods.list(marked)).items) await unlessGone(pods.delete(metadata));
}
