import { toYaml } from '../../../../formats/index.ts';
import type { KubernetesList, ObjectRef, PodTemplateSpec } from '../../../../kubernetes/api/index.ts';
import {
  type Controller,
  formerNumbersOf,
  hasTemplateOf,
  planRollback,
  type Revision,
  revisionListOf,
  revisionsIn,
  withoutHash,
} from '../../../../tools/kubectl/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { afterAsking } from '../../cluster/other-cluster/confirm.ts';
import { t } from '../../ui/l10n.ts';
import { tell } from '../../ui/short-notices.ts';
import { rolloutCommand, sendChange, warnOfPause } from './change-rollout.ts';
import type { History, HistoryEntry } from './history.ts';
import { describeChanges } from './template-changes.ts';
import { findOwner, type WorkloadOwner } from './workload-owner.ts';

/** The id of a template that is no revision yet, as after an edit of a paused Deployment. */
const pendingId = -1;

/** The revisions of a Deployment, StatefulSet or DaemonSet, as `kubectl rollout history` and `undo` have them. */
export async function readWorkloadHistory(session: ClusterSession, ref: ObjectRef): Promise<History> {
  const workload = (await session.get(ref)) as Controller;
  const [revisions, owner] = await Promise.all([readRevisions(session, workload), findOwner(session, workload)]);
  const current = revisions.findLast((revision) => hasTemplateOf(workload, revision));
  const entryOf = (revision: Revision): HistoryEntry => {
    const command = rolloutCommand(session, workload, 'undo', `--to-revision=${revision.number}`);
    return {
      id: revision.number,
      name: t('revision {0}', revision.number),
      summary: summaryOf(revision.template, previousOf(revision, revisions), formerNumbersOf(revision).at(-1)),
      note: revision.changeCause,
      time: revision.createdAt,
      isReused: isReused(revision, revisions),
      rollback:
        revision === current ? undefined : { command, run: () => rollBack(session, ref, revision, command, owner) },
    };
  };
  const { template } = workload.spec;
  const first: HistoryEntry = current
    ? entryOf(current)
    : {
        id: pendingId,
        name: t('not rolled out'),
        summary: summaryOf(template, revisions.at(-1)),
        note: '',
        time: undefined,
      };
  const others = revisions.filter((revision) => revision !== current).toReversed();
  const templateOf = (id: number): PodTemplateSpec =>
    revisions.find(({ number }) => number === id)?.template ?? template;
  return {
    title: `${ref.kind} ${ref.name}`,
    command: rolloutCommand(session, workload, 'history'),
    entries: revisions.length === 0 ? [] : [first, ...others.map(entryOf)],
    owner,
    textsOf: async (ids) => ids.map((id) => toYaml(withoutHash(templateOf(id)))),
  };
}

async function readRevisions({ transport }: ClusterSession, workload: Controller): Promise<readonly Revision[]> {
  const { resource, labelSelector } = revisionListOf(workload);
  const place = { group: 'apps', version: 'v1', resource, namespace: workload.metadata.namespace ?? '' };
  const request = { verb: 'list', ...place, query: { labelSelector }, command: 'kubectl rollout history' } as const;
  return revisionsIn(workload, ((await transport.request(request)) as KubernetesList).items);
}

async function rollBack(
  session: ClusterSession,
  ref: ObjectRef,
  revision: Revision,
  command: string,
  owner: WorkloadOwner | undefined,
): Promise<void> {
  const title = `${ref.kind} ${ref.name}`;
  const name = t('revision {0}', revision.number);
  // The list and the question may stay open for long, so the workload is read anew after each.
  const plan = async () => {
    const workload = (await session.get(ref)) as Controller;
    const change = planRollback(workload, revision);
    if (change.type === 'patch') return { workload, change };
    if (change.type === 'paused') warnOfPause(session, workload);
    else tell(t('{0} has the template of {1} already.', title, name));
    return undefined;
  };
  if ((await plan()) === undefined) return;

  const effect = owner?.warning ?? t('Only the pod template goes back. Your files stay as they are.');
  const action = {
    message: t('Roll {0} back to {1}?', title, name),
    detail: `${effect}\n\n${command}`,
    yes: t('Roll back'),
  };
  await afterAsking(session, action, async (allowed) => {
    const planned = await plan();
    if (planned === undefined) return;
    await sendChange(allowed, planned.workload, 'undo', planned.change);
    tell(`${t('{0} rolled back to {1}', title, name)} · ${command}`);
  });
}

/** The revision that this one has replaced. Undefined if that is gone, or has lost its number in a rollback. */
const previousOf = ({ number }: Revision, revisions: readonly Revision[]): Revision | undefined =>
  revisions.find((other) => [other.number, ...formerNumbersOf(other)].includes(number - 1));

/** A rollback gives an old revision the next number. Only a Deployment records that; elsewhere the age shows it. */
function isReused(revision: Revision, revisions: readonly Revision[]): boolean {
  const { number, createdAt = '' } = revision;
  const isOlderThan = (other: Revision): boolean => other.number < number && (other.createdAt ?? '') > createdAt;
  return formerNumbersOf(revision).length > 0 || revisions.some(isOlderThan);
}

/** The images come last, because a picker cuts a long line. */
function summaryOf(template: PodTemplateSpec, previous: Revision | undefined, formerNumber?: number): string {
  return [
    ...(formerNumber === undefined ? [] : [t('back to revision {0}', formerNumber)]),
    ...(previous === undefined ? [] : describeChanges(previous.template, template)),
    (template.spec?.containers ?? []).map(({ image }) => image).join(', '),
  ].join(' · ');
}
