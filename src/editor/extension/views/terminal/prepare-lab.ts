import { messageOf } from '../../../../base/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';

/** A lab that hangs must not keep its terminal from opening. */
const answerMsMax = 2000;

/**
 * Waits for the lab's start, which has its own limit. Returns a sentence for a new terminal if the start has failed, or
 * if a running lab has not answered yet.
 */
export async function prepareLab(
  cluster: Pick<WindowLabs, 'state' | 'session' | 'start'>,
  mayStart: boolean,
): Promise<string | undefined> {
  const { session, state } = cluster;
  if (session === undefined) {
    if (!mayStart && state !== 'starting') return undefined; // the shell says that it does not run
    return withProgress(t('Starting the cluster'), () => cluster.start()).then(() => undefined, messageOf);
  }
  // An error is an answer too, such as that of a cluster without a quorum.
  const answer = await Promise.race([
    Promise.allSettled([session.transport.get('/version')]),
    session.clock.sleep(answerMsMax),
  ]);
  return answer === undefined
    ? t('The cluster does not answer. If this lasts, run “Drydock: Restart Cluster” from the Command Palette.')
    : undefined;
}
