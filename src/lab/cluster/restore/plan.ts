import { type KubernetesObject, type Node, nodeNumber, type Pod, type Secret } from '../../../kubernetes/api/index.ts';
import type { Encryption } from '../../../control-plane/apiserver/index.ts';
import type { KeyValue, StoredValue } from '../../../control-plane/etcd/index.ts';
import { authorityIdOf } from '../authority-id.ts';
import { isEqual, objectIn, prefix, valueFor } from './keys.ts';

/** The state to go back to. */
export interface Source {
  readonly revision: number;
  readonly items: readonly KeyValue[];
  /** False for the past on disk. */
  readonly hasSecrets: boolean;
}

/** The lab that is restored. */
export interface LabFacts {
  /** How many nodes it starts with. */
  readonly nodes: number;
  readonly authorityPem: string;
  readonly encryption: Encryption;
}

/** A key that a restore writes. Without `next`, it is deleted. */
export interface KeyChange {
  readonly key: string;
  readonly next: StoredValue | undefined;
  readonly today: StoredValue | undefined;
}

/** These describe the present moment. A restore never brings back old ones. */
const ofToday = [prefix.clocks, prefix.events, prefix.leases];
/** Kubernetes: the taints that the node lifecycle controller derives from a node's conditions. */
const conditionTaint = /^node\.kubernetes\.io\/(not-ready|unreachable|network-unavailable|\w+-pressure)$/;

/** Yields what must be written so that today's keys become the source's, and undefined for each key that stays. */
export function* changesOf(source: Source, now: readonly KeyValue[], lab: LabFacts): Generator<KeyChange | undefined> {
  const unseen = new Map(now.map((item) => [item.key, item]));
  const isOfToday = ({ key, lease }: KeyValue) =>
    lease !== undefined || startsWithOne(key, ofToday) || (!source.hasSecrets && key.startsWith(prefix.secrets));
  const namespaces = new Set<string>();
  for (const item of withMachines(source.items, lab)) {
    const { key } = item;
    if (key.startsWith(prefix.namespaces)) namespaces.add(key.slice(prefix.namespaces.length));
    const current = unseen.get(key);
    const stays = current !== undefined && (isOfToday(current) || key.startsWith(prefix.machines));
    if (isOfToday(item) || stays || key.startsWith(prefix.faults)) continue;
    unseen.delete(key);
    const today = current?.value;
    const next = restored(item, lab);
    yield isEqual(next, today) ? undefined : { key, next, today };
  }
  for (const item of unseen.values()) {
    const { key, value } = item;
    const isOrphan =
      startsWithOne(key, [prefix.events, prefix.leases, prefix.secrets]) && !namespaces.has(key.split('/')[3] ?? '');
    // Deleting a Machine would delete the files of its node.
    const stays = (isOfToday(item) && !isOrphan) || key.startsWith(prefix.machines);
    yield stays ? undefined : { key, next: undefined, today: value };
  }
}

const startsWithOne = (key: string, prefixes: readonly string[]) => prefixes.some((start) => key.startsWith(start));

/** Adds a Machine for each node that another lab started with and this one lacks, so that its pods have a place. */
function withMachines(items: readonly KeyValue[], lab: LabFacts): readonly KeyValue[] {
  const machines = new Set(items.filter(({ key }) => key.startsWith(prefix.machines)).map(({ key }) => key));
  const added = items.flatMap((item) => {
    if (!item.key.startsWith(prefix.nodes)) return [];
    const node = objectIn(item.value) as Node | undefined;
    const name = item.key.slice(prefix.nodes.length);
    const hasRun = String(node?.status?.nodeInfo?.containerRuntimeVersion).startsWith('drydock:');
    if (!hasRun || (nodeNumber(name) ?? 0) <= lab.nodes || machines.has(prefix.machines + name)) return [];
    const metadata = {
      name,
      uid: `machine-${node?.metadata.uid}`,
      creationTimestamp: node?.metadata.creationTimestamp,
    };
    const machine = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Machine', metadata, spec: {} };
    return [{ ...item, key: prefix.machines + name, value: valueFor(machine as unknown as KubernetesObject) }];
  });
  return [...items, ...added];
}

/** The value as it is written back. */
function restored({ key, value }: KeyValue, lab: LabFacts): StoredValue {
  const object = key.startsWith(prefix.registry) ? objectIn(value) : undefined;
  if (object === undefined) return value;
  if (key.startsWith(prefix.pods)) return valueFor(notStarted(object as Pod));
  if (key.startsWith(prefix.nodes)) return valueFor(withoutConditionTaints(object as Node));
  if (key.startsWith(prefix.secrets)) return valueFor(withoutForeignToken(object as Secret, lab));
  return valueFor(object);
}

/** A pod that ran forgets its containers and its address, so that its node starts it like a new one. */
function notStarted(pod: Pod): Pod {
  const { phase, startTime, qosClass, conditions = [] } = pod.status ?? {};
  if (startTime === undefined || phase === 'Succeeded' || phase === 'Failed') return pod;
  const scheduled = conditions.filter(({ type }) => type === 'PodScheduled');
  return { ...pod, status: { phase: 'Pending', conditions: scheduled, ...(qosClass ? { qosClass } : {}) } };
}

/** All nodes start again in good health. An old taint would evict pods. */
function withoutConditionTaints(node: Node): Node {
  const { taints = [], ...spec } = node.spec ?? {};
  const kept = taints.filter(({ key }) => !conditionTaint.test(key));
  return { ...node, spec: kept.length === 0 ? spec : { ...spec, taints: kept } };
}

/** Only the lab that has signed a token accepts it. The token controller fills in a missing one. */
function withoutForeignToken(secret: Secret, lab: LabFacts): Secret {
  if (secret.type !== 'kubernetes.io/service-account-token') return secret;
  const { token, ...data } = secret.data ?? {};
  const pem = Buffer.from(String(data['ca.crt']), 'base64').toString();
  return authorityIdOf(pem) === authorityIdOf(lab.authorityPem) ? secret : { ...secret, data };
}
