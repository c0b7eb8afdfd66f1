import type { Translate } from '../../../../base/index.ts';
import { hasReason, type Node, nodeNumber, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import type { BreakChoice } from './choice.ts';

/** Cordon, uncordon and drain. */
export function maintenanceChoices(
  client: Client,
  { metadata: { name }, spec }: Node,
  text: Translate,
): readonly BreakChoice[] {
  const allowPods = (isAllowed: boolean) =>
    client.resource(resourceRefs.Node).patch({ name }, { spec: { unschedulable: isAllowed ? null : true } });
  const drain: BreakChoice = {
    id: 'drain',
    label: text('Drain {0}', name),
    detail: text('Its pods are evicted and replaced on other nodes, as before an upgrade.'),
    group: 'maintain',
    run: () => allowPods(false).then(() => evictAll(client, name)),
  };
  if (spec.unschedulable !== true)
    return [
      {
        id: 'cordon',
        label: text('Cordon {0}', name),
        detail: text('No new pods are scheduled there. Running pods stay.'),
        group: 'maintain',
        run: () => allowPods(false),
      },
      drain,
    ];
  const uncordon: BreakChoice = {
    id: 'uncordon',
    label: text('Uncordon {0}', name),
    detail: '',
    group: 'repair',
    run: () => allowPods(true),
  };
  return [uncordon, drain];
}

/** Kubernetes: kubectl drain --ignore-daemonsets --force. Rejects if a disruption budget keeps pods there. */
async function evictAll(client: Client, node: string): Promise<void> {
  const { items } = await client.resource(resourceRefs.Pod).list({ fieldSelector: `spec.nodeName=${node}` });
  const movable = items.filter(
    ({ metadata }) =>
      metadata.annotations?.['kubernetes.io/config.mirror'] === undefined &&
      metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet') !== true,
  );
  const results = await Promise.allSettled(
    movable.map(({ metadata: { name, namespace = '' } }) =>
      client.resource(resourceRefs.Pod).createSubresource({ name, namespace }, 'eviction', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name, namespace },
      }),
    ),
  );
  const refused = results.find((result) => result.status === 'rejected' && !hasReason(result.reason, 'NotFound'));
  if (refused?.status === 'rejected') throw refused.reason;
}

/** Adds a node with the first free name, and resolves with this name. */
export async function addNode(client: Client): Promise<string> {
  const { items } = await client.resource(resourceRefs.Node).list();
  const taken = new Set(items.map(({ metadata }) => metadata.name));
  let number = 1;
  while (taken.has(`node-${number}`)) number++;
  const name = `node-${number}`;
  if (nodeNumber(name) === undefined) throw new Error('The cluster can have no more nodes.');
  await client
    .resource(resourceRefs.Machine)
    .create({ apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Machine', metadata: { name } });
  return name;
}
