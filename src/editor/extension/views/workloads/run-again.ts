import { messageOf } from '../../../../base/index.ts';
import {
  controllerOf,
  type CronJob,
  isJobFinished,
  type Job,
  type ObjectRef,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import { ignoring, unlessGone } from '../../../../kubernetes/client/index.ts';
import { manualJobOf } from '../../../../tools/kubectl/index.ts';
import { checkReplacement, type Recreation } from '../../../../project/apply/send/index.ts';
import { asNew } from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { commandLine } from '../../cluster/other-cluster/command-line.ts';
import { afterAsking } from '../../cluster/other-cluster/confirm.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import type { Recreations } from '../why/recreations.ts';

/** A Job's name becomes a label of its pods. */
const nameLengthMax = 63;

/** Deletes a Job and creates it again. A CronJob gets a new Job, also when one of its Jobs was chosen. */
export async function runAgain(
  recreations: Pick<Recreations, 'run'>,
  session: ClusterSession,
  ref: ObjectRef,
): Promise<void> {
  if (ref.kind === 'CronJob') return runCronJob(session, (await session.get(ref)) as CronJob);
  if (ref.kind !== 'Job') throw new Error(t('{0} is no Job or CronJob.', `${ref.kind} ${ref.name}`));
  const job = (await session.get(ref)) as Job;
  const owner = controllerOf(job);
  if (owner?.kind !== 'CronJob') return recreateJob(recreations, session, job);
  const cronJob = await session.get({ ...ref, kind: owner.kind, name: owner.name });
  return runCronJob(session, cronJob as CronJob);
}

/** As `kubectl create job --from` does, which also runs a suspended CronJob, and ignores its concurrency policy. */
async function runCronJob(session: ClusterSession, cronJob: CronJob): Promise<void> {
  const { name: cronName, namespace = '' } = cronJob.metadata;
  const suffix = `-manual-${Math.floor(session.transport.nowMs()).toString(36)}`;
  const name = cronName.slice(0, nameLengthMax - suffix.length).replace(/\.$/, '') + suffix;
  const command = commandLine(session, namespace, 'kubectl', 'create', 'job', name, `--from=cronjob/${cronName}`);
  const create = async ({ transport }: ClusterSession): Promise<void> => {
    const place = { group: 'batch', version: 'v1', resource: 'jobs', namespace };
    const body = manualJobOf(cronJob, name);
    const query = { fieldManager: 'kubectl-create' };
    await transport.request({ verb: 'create', ...place, body, query, command: 'kubectl create job' });
    tell(`${t('{0} created', `Job ${name}`)} · ${command}`);
  };

  const action = { message: t('Run {0} now?', `CronJob ${cronName}`), detail: command, yes: t('Create') };
  if (!(await hasRunningJob(session, cronJob))) return session.asOneAction(action, create);
  const detail = `${t('One of its Jobs is still running. The new one runs beside it.')}\n\n${command}`;
  return afterAsking(session, { ...action, detail }, create);
}

/** A Job that was started by hand is not in the CronJob's `status.active`. */
async function hasRunningJob(
  { client }: ClusterSession,
  { metadata: { uid, namespace = '' } }: CronJob,
): Promise<boolean> {
  const { items } = await client.resource(resourceRefs.Job).list({ namespace });
  return items.some((job) => controllerOf(job)?.uid === uid && !isJobFinished(job));
}

async function recreateJob(recreations: Pick<Recreations, 'run'>, session: ClusterSession, job: Job): Promise<void> {
  const { name, namespace = '', uid, ownerReferences } = job.metadata;
  const title = `Job ${name}`;
  const kubectl = (...words: readonly string[]): string => commandLine(session, namespace, 'kubectl', ...words);
  if (job.spec.suspend === true) {
    const resume = kubectl('patch', `job/${name}`, '-p', '{"spec":{"suspend":false}}');
    return void showWarning(t('{0} is suspended, so nothing was changed. Resume it: {1}', title, resume));
  }

  const fresh = asNew(job);
  const copy = { ...fresh, metadata: { ...fresh.metadata, ...(ownerReferences && { ownerReferences }) } };
  const ref = { apiVersion: 'batch/v1', kind: 'Job', name, namespace };
  const recreation: Recreation = { ref, uid, replacement: copy, original: copy };
  await checkReplacement(session, recreation).catch((error: unknown) => {
    throw new Error(
      t('The API server would not create {0} again, so it was not deleted: {1}', title, messageOf(error)),
    );
  });

  // No command is named: `kubectl replace --force` needs the Job's manifest, and the server refuses that of `get`.
  const loss = isJobFinished(job)
    ? t('The Job is deleted and created again. Its pods and their logs are deleted too.')
    : t('It has not finished. Its pods are stopped and deleted with their logs, and it starts from the beginning.');
  const action = { message: t('Run {0} again?', title), detail: loss, yes: t('Run Again') };
  await afterAsking(session, action, async (allowed) => {
    // An owner such as Argo CD may create it first. It then runs again too.
    await ignoring(
      ['AlreadyExists'],
      recreations.run(allowed, recreation).then(() => restoreManagers(allowed, job)),
    );
    tell(t('{0} runs again', title));
  });
}

/** Gives the fields back to those who have applied them on the server. Otherwise Helm's next upgrade has a conflict. */
async function restoreManagers({ client }: ClusterSession, { metadata }: Job): Promise<void> {
  const managedFields = metadata.managedFields?.filter(({ subresource }) => !subresource) ?? [];
  if (managedFields.some(({ operation }) => operation === 'Apply'))
    await unlessGone(client.resource(resourceRefs.Job).patch(metadata, { metadata: { managedFields } }));
}
