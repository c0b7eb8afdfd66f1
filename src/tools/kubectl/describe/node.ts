import { canonicalQuantity, hasReason, type Lease, type Node, type Pod } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { type DescribeContext, read, readList, readObject } from './context.ts';
import type { Description } from './description-writer.ts';
import { type EventSubject, subjectOf } from './events.ts';
import { sortedKeys, writeLabelsAndAnnotations } from './metadata.ts';
import { writeNodeResources } from './node-resources.ts';
import { taintLines } from './taints-and-spread.ts';

const rolePrefix = 'node-role.kubernetes.io/';
const systemInfo = [
  ['Machine ID', 'machineID'],
  ['System UUID', 'systemUUID'],
  ['Boot ID', 'bootID'],
  ['Kernel Version', 'kernelVersion'],
  ['OS Image', 'osImage'],
  ['Operating System', 'operatingSystem'],
  ['Architecture', 'architecture'],
  ['Container Runtime Version', 'containerRuntimeVersion'],
  ['Kubelet Version', 'kubeletVersion'],
  ['Kube-Proxy Version', 'kubeProxyVersion'],
] as const;

/** A node's events have two subjects: controllers use its uid, kubelets use its name. */
export function nodeSubjects(node: Node): readonly EventSubject[] {
  return [subjectOf(node), { ...subjectOf(node), uid: node.metadata.name }];
}

/** Kubernetes: describeNode. */
export async function describeNode(out: Description, node: Node, context: DescribeContext): Promise<void> {
  const { metadata, spec, status } = node;
  const pods = await readPods(context, metadata.name);
  out.field(0, 'Name', metadata.name);
  out.field(0, 'Roles', rolesOf(node).join(',') || '<none>');
  writeLabelsAndAnnotations(out, metadata);
  out.field(0, 'CreationTimestamp', out.times.long(metadata.creationTimestamp));
  out.list(0, 'Taints', taintLines(spec?.taints));
  out.field(0, 'Unschedulable', spec?.unschedulable ?? false);
  await writeLease(out, metadata.name, context);
  writeConditions(out, node);
  out.line(0, 'Addresses:');
  for (const { type, address } of status?.addresses ?? []) out.field(1, type, address);
  writeAmounts(out, 'Capacity', status?.capacity);
  writeAmounts(out, 'Allocatable', status?.allocatable);
  out.line(0, 'System Info:');
  for (const [title, name] of systemInfo) out.field(1, title, status?.nodeInfo?.[name]);
  if (spec?.podCIDR) out.field(0, 'PodCIDR', spec.podCIDR);
  if (spec?.podCIDRs?.length) out.field(0, 'PodCIDRs', spec.podCIDRs.join(','));
  if (spec?.providerID) out.field(0, 'ProviderID', spec.providerID);
  if (pods === undefined) out.field(0, 'Pods', 'not authorized');
  else writeNodeResources(out, node, pods, context.nowMs());
}

/** Reads the node's pods that have not ended. Returns undefined if the user may not list pods. */
async function readPods(context: DescribeContext, node: string): Promise<readonly Pod[] | undefined> {
  const fieldSelector = `spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`;
  try {
    return await readList<Pod>(context, read.pods, { fieldSelector });
  } catch (error) {
    if (hasReason(error, 'Forbidden')) return undefined;
    throw error;
  }
}

function rolesOf({ metadata }: Node): readonly string[] {
  const roles = Object.entries(metadata.labels ?? {}).map(([name, value]) =>
    name.startsWith(rolePrefix) ? name.slice(rolePrefix.length) : name === 'kubernetes.io/role' ? value : '',
  );
  return [...new Set(roles)].filter(Boolean).sort();
}

async function writeLease(out: Description, name: string, context: DescribeContext): Promise<void> {
  try {
    const { spec } = await readObject<Lease>(context, read.leases, name, 'kube-node-lease');
    out.line(0, 'Lease:');
    out.field(1, 'HolderIdentity', spec?.holderIdentity ?? '<unset>');
    out.field(1, 'AcquireTime', spec?.acquireTime ? out.times.long(spec.acquireTime) : '<unset>');
    out.field(1, 'RenewTime', spec?.renewTime ? out.times.long(spec.renewTime) : '<unset>');
  } catch (error) {
    out.field(0, 'Lease', `Failed to get lease: ${messageOf(error)}`);
  }
}

function writeConditions(out: Description, { status }: Node): void {
  if (!status?.conditions?.length) return;
  const rows = status.conditions.map(
    ({ type, status: value, lastHeartbeatTime, lastTransitionTime, reason, message }) => [
      ...[type, value, out.times.long(lastHeartbeatTime), out.times.long(lastTransitionTime), reason ?? ''].map(
        (cell) => `${cell} `,
      ),
      message,
    ],
  );
  out.line(0, 'Conditions:');
  out.table(1, ['Type', 'Status', 'LastHeartbeatTime', 'LastTransitionTime', 'Reason', 'Message'], rows);
}

function writeAmounts(out: Description, title: string, list: Readonly<Record<string, string>> | undefined): void {
  const names = sortedKeys(list);
  if (names.length > 0) out.line(0, `${title}:`);
  for (const name of names) out.field(1, name, canonicalQuantity(list?.[name] ?? '0'));
}
