import { controllerOf, hasReason, type KubernetesObject, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import { isWorkloadKind, type LogTarget } from '../../../../project/logs/index.ts';
import type { Followed } from '../../cluster/connection/follow-session.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { createPanel, type PanelTools } from '../../ui/panel.ts';
import { tell } from '../../ui/short-notices.ts';
import { LogHost } from './log-host.ts';
import { selectorTextOf } from './pick-pod.ts';

/** What the tabs need of the window. */
export interface LogTabTools extends PanelTools {
  readonly cluster: Followed & Pick<WindowLabs, 'exerciseId'>;
  readonly chosen: ChosenCluster;
}

interface Tab {
  readonly ref: ObjectRef;
  readonly cluster: Followed;
  readonly host: LogHost;
}

const tabs = new Set<Tab>();

/**
 * Shows the logs of an object's pods. A workload has one tab, which also shows each of its pods. A tab closes when the
 * window leaves its cluster, or when another one opens after its object was deleted.
 */
export async function showLogs(
  tools: LogTabTools,
  session: ClusterSession,
  ref: ObjectRef,
  container: string | undefined,
): Promise<void> {
  const object = await session.get(ref);
  const owner = ref.kind === 'Pod' ? await findWorkload(session, { ref, object }) : { ref, object };
  const target = targetOf(session, owner);
  if (target === undefined) return tell(t('{0} has no pods.', `${ref.kind} ${ref.name}`));

  const cluster = session.other === undefined ? tools.cluster : tools.chosen;
  const inCluster = [...tabs].filter((tab) => tab.cluster === cluster);
  const isTarget = ({ ref: { kind, name, namespace } }: Tab) =>
    kind === target.kind && name === target.name && namespace === target.namespace;
  const tab = inCluster.find(isTarget) ?? openTab(tools, session, cluster, { ...owner.ref, ...target });
  const isOnePod = ref.kind === 'Pod' && (owner.object !== object || container !== undefined);
  tab.host.show(target, isOnePod ? { pod: ref.name, container } : {});
  await Promise.all(inCluster.filter((each) => each !== tab).map((each) => closeIfDeleted(session, each)));
}

interface Found {
  readonly ref: ObjectRef;
  readonly object: KubernetesObject;
}

/** The topmost workload above an object, or the object itself. */
async function findWorkload(session: ClusterSession, found: Found): Promise<Found> {
  const owner = controllerOf(found.object);
  if (owner === undefined || !isWorkloadKind(owner.kind)) return found;
  const ref = { ...found.ref, apiVersion: owner.apiVersion, kind: owner.kind, name: owner.name, uid: owner.uid };
  // It may be deleted already, and on another cluster the user may see only pods.
  const object = await session.get(ref).catch(() => undefined);
  return object?.metadata.uid === owner.uid ? findWorkload(session, { ref, object }) : found;
}

function targetOf({ other }: ClusterSession, { ref: { kind }, object }: Found): LogTarget | undefined {
  const { name, namespace } = object.metadata;
  if (namespace === undefined) return undefined;
  const hasPods = kind === 'Pod' || isWorkloadKind(kind);
  // A real namespace may have thousands of pods. A Job's selector would not fit the Job that replaces it.
  const labelSelector = !hasPods || (other !== undefined && kind !== 'Job') ? selectorTextOf(object) : undefined;
  return hasPods || labelSelector !== undefined ? { kind, name, namespace, labelSelector } : undefined;
}

function openTab(tools: LogTabTools, { other }: ClusterSession, cluster: Followed, ref: ObjectRef): Tab {
  const name = [other?.name, ref.name, ref.namespace === 'default' ? undefined : ref.namespace].filter(Boolean);
  const title = () => t('Logs: {0}', name.join(' · '));
  const panel = createPanel(tools, 'logs', title(), editorColumn());
  const whichCluster = () => (other === undefined ? tools.cluster.exerciseId : tools.chosen.other?.choice);
  const opened = whichCluster();
  // This listener comes first, so the host never connects to the next cluster.
  const leaving = cluster.onDidChange(() => whichCluster() !== opened && panel.dispose());

  const tab = { ref, cluster, host: new LogHost(tools, panel, title, cluster) };
  tabs.add(tab);
  panel.onDidDispose(() => {
    leaving.dispose();
    tabs.delete(tab);
  });
  return tab;
}

async function closeIfDeleted(session: ClusterSession, { ref, host }: Tab): Promise<void> {
  await session.get(ref).catch((error: unknown) => hasReason(error, 'NotFound') && host.close());
}
