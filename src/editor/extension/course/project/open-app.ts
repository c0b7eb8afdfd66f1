import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Lesson } from '../../../lessons/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import type { Forwards } from '../../views/objects/port-forward-menu.ts';
import { t } from '../../ui/l10n.ts';
import { listBackends, startAppPreview } from './app-preview.ts';

/** From this milestone on, only the learner's own Ingress leads to the app. */
const ingressMilestone = 3;

/** Opens the guestbook in a browser. Rejects with a sentence for the learner if it has no address yet. */
export async function openApp(
  session: LabSession,
  forwards: Forwards,
  { namespace, milestone = 1 }: Lesson,
): Promise<void> {
  if (milestone < ingressMilestone) {
    if (!(await listBackends(session, namespace, 'web'))?.length)
      throw new Error(t('The app opens once the Service {0} leads to a ready pod.', 'web'));
    return forwards.openShared(namespace, () => startAppPreview(session, namespace));
  }
  const { items } = await session.client.resource(resourceRefs.Ingress).list({ namespace });
  const [port] = items.flatMap(({ status }) => status?.loadBalancer?.ingress?.[0]?.ports?.[0]?.port ?? []);
  if (port === undefined) throw new Error(t('No Ingress has an address. Apply one with the class nginx.'));
  return forwards.openInBrowser(`guestbook.localhost:${port}`);
}
