import {
  apiVersionOf,
  applications,
  automationOf,
  hasReason,
  type Application,
  type KubernetesObject,
  trackedBy,
} from '../../../../kubernetes/api/index.ts';
import { releaseOwning } from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import type { HistorySubject } from './history.ts';

/** The Application or the Helm release that manages a workload. */
export interface WorkloadOwner {
  readonly title: string;
  readonly subject: HistorySubject;
  /** What becomes of a rollback of the workload alone. */
  readonly warning: string;
}

/** Undefined if nothing manages it, or if its Application is gone or hidden from the user. */
export async function findOwner(
  session: ClusterSession,
  workload: KubernetesObject,
): Promise<WorkloadOwner | undefined> {
  const title = `${workload.kind} ${workload.metadata.name}`;
  const application = await findApplication(session, trackedBy(workload));
  if (application !== undefined) {
    const { name, namespace = '' } = application.metadata;
    const outcome = automationOf(application)?.selfHeal
      ? t('It heals itself, so it will undo this rollback at once.')
      : t('It will be OutOfSync, and its next sync undoes this rollback.');
    return {
      title: `Application ${name}`,
      subject: { ref: { apiVersion: apiVersionOf(applications), kind: 'Application', name, namespace } },
      warning: `${t('The Application {0} manages {1}.', name, title)} ${outcome}`,
    };
  }

  const release = releaseOwning(workload);
  if (release === undefined) return undefined;
  const outcome = t('Helm will not know of this rollback, and its next upgrade may fail with a conflict.');
  return {
    title: t('Helm release {0}', release.name),
    subject: { release },
    warning: `${t('The Helm release {0} manages {1}.', release.name, title)} ${outcome}`,
  };
}

/** Outside Argo CD's own namespace, an Application's instance is NAMESPACE_NAME. */
async function findApplication(
  { client }: ClusterSession,
  instance: string | undefined,
): Promise<Application | undefined> {
  if (instance === undefined) return undefined;
  const [name, namespace] = instance.split('_').toReversed();
  try {
    const options = { fieldSelector: `metadata.name=${name}`, ...(namespace !== undefined && { namespace }) };
    const { items } = await client.resource(applications).list(options);
    return items[0];
  } catch (error) {
    if (hasReason(error, 'NotFound', 'Forbidden')) return undefined;
    throw error;
  }
}
