import { type Application, applications, type SyncOperation } from '../../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';

/** Asks Argo CD for a sync. `more` is merged into the Application with the same write. */
export function startSync(
  session: ClusterSession,
  application: Application,
  wish: SyncOperation['sync'],
  more = {},
): Promise<Application> {
  if (application.operation !== undefined) throw new Error(t('A sync is under way.'));
  const syncOptions = application.spec.syncPolicy?.syncOptions;
  const operation = { initiatedBy: { username: 'drydock' }, sync: { ...wish, syncOptions } };
  return patchApplication(session, application, { ...more, operation });
}

/** Sends a merge patch. */
export const patchApplication = (
  { client }: ClusterSession,
  { metadata }: Application,
  change: object,
): Promise<Application> => client.resource(applications).patch(metadata, change, { fieldManager: 'drydock' });
