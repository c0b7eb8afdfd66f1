import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import { setCordon, trialLabel } from '../../../../project/index.ts';

/** Deletes the pods of trials, and uncordons their nodes. A cordon of the user's stays. */
export async function removeTrialLeftovers(client: Client): Promise<void> {
  const marked = { labelSelector: trialLabel };
  for (const { metadata } of (await client.resource(resourceRefs.Node).list(marked)).items)
    await setCordon(client, metadata.name, false);
  const pods = client.resource(resourceRefs.Pod);
  for (const { metadata } of (await pods.list(marked)).items) await unlessGone(pods.delete(metadata));
}
