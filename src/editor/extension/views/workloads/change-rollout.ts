import type { DaemonSet, ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type Controller, planRestart, type RolloutChange } from '../../../../tools/kubectl/index.ts';
import { rolloutKinds } from '../../../protocol/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { commandLine } from '../../cluster/other-cluster/command-line.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation, showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';

/** The field manager of each command's write, as kubectl's own. */
const fieldManagers = { restart: 'kubectl-rollout', undo: 'kubectl' };

/** Does what `kubectl rollout restart` does. Helm and Argo CD keep its annotation, so their workloads need no question. */
export async function restartWorkload(session: ClusterSession, ref: ObjectRef): Promise<void> {
  const title = `${ref.kind} ${ref.name}`;
  if (!rolloutKinds.has(ref.kind)) throw new Error(t('{0} has no rollouts, so it cannot be restarted.', title));
  const workload = (await session.get(ref)) as Controller;
  const change = planRestart(workload, session.transport.nowMs());
  if (change.type === 'paused') return warnOfPause(session, workload);
  if (change.type === 'unchanged') return tell(t('{0} was restarted less than a second ago.', title));

  const command = rolloutCommand(session, workload, 'restart');
  await session.asOneAction({ message: t('Restart {0}?', title), detail: command, yes: t('Restart') }, (allowed) =>
    sendChange(allowed, workload, 'restart', change),
  );
  tell(`${t('{0} restarted', title)} · ${command}`);
}

/** Sends the patch in the name of kubectl's command, for lessons and the timeline. It says if no pod follows by itself. */
export async function sendChange(
  session: ClusterSession,
  workload: Controller,
  verb: keyof typeof fieldManagers,
  { patchType, body }: Extract<RolloutChange, { type: 'patch' }>,
): Promise<void> {
  const { kind = '', metadata } = workload;
  const { name, namespace = '' } = metadata;
  const { group, version, resource } = await session.resourceOf({ apiVersion: 'apps/v1', kind });
  const query = { fieldManager: fieldManagers[verb] };
  const command = `kubectl rollout ${verb}`;
  const place = { group, version, resource, namespace, name };
  await session.transport.request({ verb: 'patch', ...place, patchType, body, query, command });
  const strategy = (workload as DaemonSet).spec.updateStrategy?.type;
  if (strategy === 'OnDelete')
    void showInformation(
      t('{0} has the update strategy {1}, so a pod is replaced only when you delete it.', `${kind} ${name}`, strategy),
    );
}

/** Says why a paused Deployment was not changed, as kubectl refuses too. */
export function warnOfPause(session: ClusterSession, workload: Controller): void {
  const title = `${workload.kind} ${workload.metadata.name}`;
  void showWarning(
    t(
      '{0} is paused, so nothing was changed. Resume it first: {1}',
      title,
      rolloutCommand(session, workload, 'resume'),
    ),
  );
}

/** A command line of `kubectl rollout` for a workload. */
export function rolloutCommand(
  session: ClusterSession,
  { kind = '', metadata: { name, namespace = '' } }: Controller,
  verb: string,
  ...flags: readonly string[]
): string {
  return commandLine(session, namespace, 'kubectl', 'rollout', verb, `${kind.toLowerCase()}/${name}`, ...flags);
}
