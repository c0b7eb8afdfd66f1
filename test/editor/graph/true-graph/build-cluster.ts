import { withLab } from '../../../../scripts/lesson/lab.ts';
import type { LabSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { hasReason, labelServiceName, type Pod, resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import type { Program } from '../../../support/program.ts';
import {
  addedLabel,
  type Change,
  type GeneratedCluster,
  type Manifest,
  manualService,
  removableLabel,
} from './generate-cluster.ts';

const namespace = 'default';
/** Long enough for pods to start, and to crash once. */
const startMs = 20_000;
/** Long enough for a CronJob to run, and for a node to count as lost. */
const longRestMs = 65_000;

/** Starts a new lab in virtual time, and lets `play` use it. */
export function inNewLab(program: Program, play: (session: LabSession) => Promise<void>): Promise<void> {
  return withLab({ program, time: 'virtual', isOnDisk: false }, ({ session }) => play(session));
}

/** Creates the objects, makes the changes, and lets the cluster come to rest. */
export async function buildCluster(session: LabSession, { manifests, changes }: GeneratedCluster): Promise<void> {
  for (const manifest of manifests) await create(session, manifest);
  await session.clock.sleep(manifests.some(({ kind }) => kind === 'CronJob') ? longRestMs : startMs);
  if (changes.length === 0) return;

  for (const change of changes) await makeChange(session, change);
  await session.clock.sleep(changes.some(({ type }) => type === 'lose-node') ? longRestMs : startMs);
}

async function create(session: LabSession, body: Manifest): Promise<void> {
  const { group, version, resource, namespaced } = await session.resourceOf(body);
  await session.transport.request({ verb: 'create', group, version, resource, ...(namespaced && { namespace }), body });
}

async function makeChange(session: LabSession, { type, at }: Change): Promise<void> {
  const { client, transport } = session;
  const choose = <T>(all: readonly T[]): T | undefined => all[Math.floor(at * all.length)];
  if (type === 'cordon' || type === 'lose-node') {
    const name = choose(await findSpareNodes(session));
    if (name === undefined) return;
    if (type === 'cordon')
      await transport.request({ verb: 'patch', ...resourceRefs.Node, name, body: { spec: { unschedulable: true } } });
    else
      await create(session, {
        apiVersion: 'lab.drydock.dev/v1alpha1',
        kind: 'Fault',
        metadata: { name },
        spec: { type: 'NodeStopped', node: name },
      });
    return;
  }

  const pod = choose((await client.resource(resourceRefs.Pod).list({ namespace })).items);
  if (pod === undefined) return;
  const target = { ...resourceRefs.Pod, namespace, name: pod.metadata.name };
  switch (type) {
    case 'add-label':
    case 'remove-label': {
      const labels = type === 'add-label' ? addedLabel : { [removableLabel]: null };
      await transport.request({ verb: 'patch', ...target, body: { metadata: { labels } } });
      return;
    }
    case 'list-by-hand':
      return listByHand(session, pod);
    case 'delete':
      await transport.request({ verb: 'delete', ...target });
      return;
    case 'evict': {
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: target.name } };
      await transport.request({ verb: 'create', ...target, subresource: 'eviction', body }).catch((error: unknown) => {
        if (!hasReason(error, 'TooManyRequests')) throw error; // the budget may refuse
      });
    }
  }
}

/** The nodes without the Ingress controller, the DNS or the control plane, which the requests need. */
async function findSpareNodes({ client }: LabSession): Promise<readonly string[]> {
  const { items: pods } = await client.resource(resourceRefs.Pod).list({ namespace: 'kube-system' });
  const needed = pods
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind !== 'DaemonSet')
    .map(({ spec }) => spec.nodeName);
  const { items: nodes } = await client.resource(resourceRefs.Node).list();
  return nodes.map(({ metadata }) => metadata.name).filter((name) => !needed.includes(name));
}

async function listByHand(session: LabSession, { metadata: { name }, status }: Pod): Promise<void> {
  if (status?.podIP === undefined) return;
  await create(session, {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: manualService, labels: { [labelServiceName]: manualService } },
    addressType: 'IPv4',
    ports: [{ name: 'web', port: 80 }],
    endpoints: [{ addresses: [status.podIP], targetRef: { kind: 'Pod', namespace, name } }],
  });
}
