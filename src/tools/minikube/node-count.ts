import { decodeText } from '../../base/index.ts';
import type { KubernetesObject, PersistentVolume, Pod } from '../../kubernetes/api/index.ts';
import { isReady, listNodes, nodeNames } from './nodes.ts';
import type { Session } from './session.ts';

/** The limit of the setting drydock.nodes. */
export const nodesMax: number = 100;

/** The API group and version of Machines and Faults. */
export const labApiVersion: string = 'lab.drydock.dev/v1alpha1';
const machinesPath = `/apis/${labApiVersion}/machines`;
const readyMsMax = 60_000;

/** Adds nodes, or removes the last ones. Unless `isConfirmed`, it asks before pods or data are affected. */
export async function setNodeCount(session: Session, count: number, isConfirmed: boolean): Promise<void> {
  const present = await nodeNames(session);
  if (present.length > count) return removeNodes(session, present.slice(count), isConfirmed);
  const free = Array.from({ length: count }, (_, index) => `node-${index + 1}`).filter(
    (name) => !present.includes(name),
  );
  await addNodes(session, free.slice(0, count - present.length));
}

async function addNodes(session: Session, names: readonly string[]): Promise<void> {
  for (const name of names) {
    // A Machine whose Node was deleted registers it again when its status is cleared.
    const existing = await session.request('PATCH', `${machinesPath}/${name}/status`, { status: null });
    if (existing === undefined)
      await session.request('POST', machinesPath, { apiVersion: labApiVersion, kind: 'Machine', metadata: { name } });
  }
  await waitUntilReady(session, names);
}

/** Rejects if the nodes are not ready within a minute. */
export async function waitUntilReady(session: Session, names: readonly string[]): Promise<void> {
  const areReady = async () =>
    (await listNodes(session)).filter((node) => names.includes(node.metadata.name) && isReady(node)).length ===
    names.length;
  if (!(await session.waitUntil(areReady, readyMsMax)))
    throw new Error(session.t('The nodes are not ready. See: kubectl get nodes,machines,faults'));
}

/** Unless `isConfirmed`, it asks before pods or data are affected. */
export async function removeNodes(session: Session, names: readonly string[], isConfirmed: boolean): Promise<void> {
  const { t } = session;
  const list = names.join(', ');
  if (!isConfirmed && (await mayHaveData(session, names))) {
    await session.note(
      t(
        'This removes {0}. Pods there are deleted, and volumes there become unavailable. Nodes that you added lose their files.',
        list,
      ),
    );
    if (!(await confirm(session)))
      throw new Error(t('No node was removed. To remove them without being asked, add --remove-nodes.'));
  }
  for (const name of names) {
    await session.request('DELETE', `${machinesPath}/${name}`);
    await session.request('DELETE', `/api/v1/nodes/${name}`);
  }
  // The pod garbage collector would leave them for about a minute.
  for (const { metadata } of await podsOn(session, names))
    await session.request(
      'DELETE',
      `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}?gracePeriodSeconds=0`,
    );
  await session.note(
    t('Removed {0}. A restart of the lab brings back as many nodes as it is set to have (drydock.nodes).', list),
  );
}

/** Deleting a Machine deletes its disk. The nodes that the lab starts with keep theirs. */
async function mayHaveData(session: Session, names: readonly string[]): Promise<boolean> {
  const machines = await session.list<KubernetesObject>(machinesPath);
  const volumes = await session.list<PersistentVolume>('/api/v1/persistentvolumes');
  const isOnNodes = ({ spec }: PersistentVolume) =>
    spec?.hostPath !== undefined ||
    names.some((name) => JSON.stringify(spec?.nodeAffinity ?? {}).includes(`"${name}"`));
  const belongsToNode = ({ metadata }: Pod) =>
    metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined ||
    (metadata.namespace === 'kube-system' && metadata.labels?.['k8s-app'] === 'kube-proxy');
  return (
    machines.some(({ metadata }) => names.includes(metadata.name)) ||
    volumes.some(isOnNodes) ||
    !(await podsOn(session, names)).every(belongsToNode)
  );
}

async function podsOn(session: Session, names: readonly string[]): Promise<readonly Pod[]> {
  const nodes = new Set(names);
  return (await session.list<Pod>('/api/v1/pods')).filter(({ spec }) => nodes.has(spec.nodeName ?? ''));
}

async function confirm({ machine, t }: Session): Promise<boolean> {
  if (!machine.input.isTerminal) return false;
  await machine.errors.write(`${t('Continue?')} [y/N] `);
  for await (const line of machine.input.chunks()) return /^y(?:es)?$/i.test(decodeText(line).trim());
  return false;
}
