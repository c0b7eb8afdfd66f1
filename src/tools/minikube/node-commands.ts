import type { Fault } from '../../kubernetes/api/index.ts';
import { flag } from '../shared/index.ts';
import { refuseOtherProfile } from './lifecycle.ts';
import { labApiVersion, nodesMax, removeNodes, setNodeCount, waitUntilReady } from './node-count.ts';
import { findNode, internalIp, listNodes, nodeNames } from './nodes.ts';
import { type Command, defineCommand } from './run-command.ts';
import type { Session } from './session.ts';

const faultsPath = `/apis/${labApiVersion}/faults`;

const list: Command = {
  summary: 'List the nodes with their IP addresses',
  run: async (session) =>
    session.print((await listNodes(session)).map((each) => `${each.metadata.name}\t${internalIp(each)}`)),
};

const add: Command = {
  summary: 'Add a worker node',
  flags: { worker: flag.notSimulated(flag.boolean('a new node is always a worker', { default: true })) },
  async run(session) {
    const before = await nodeNames(session);
    if (before.length >= nodesMax)
      throw new Error(session.t('minikube adds nodes only up to a total of {0}.', nodesMax));
    await setNodeCount(session, before.length + 1, false);
    const added = (await nodeNames(session)).filter((name) => !before.includes(name));
    await session.note(session.t('{0} is running.', added.join(', ')));
  },
};

const remove = defineCommand({
  summary: 'Remove a worker node',
  usage: 'NODE',
  flags: { 'remove-nodes': flag.boolean('Do not ask, even if the node has pods or files') },
  complete: nodeNames,
  async run(session, { profile, 'remove-nodes': isConfirmed }, [typed = '']) {
    refuseOtherProfile(session, profile);
    const { name, labels = {} } = (await findNode(session, typed)).metadata;
    if ('node-role.kubernetes.io/control-plane' in labels)
      throw new Error(session.t('{0} runs the control plane, so it was not removed.', name));
    await removeNodes(session, [name], isConfirmed);
    // Otherwise the next node of this name would be stopped from the start.
    await deleteStopFaults(session, name);
  },
});

const stop: Command = {
  summary: 'Turn a node off, with a Fault',
  usage: 'NODE',
  complete: nodeNames,
  async run(session, { profile }, [typed = '']) {
    refuseOtherProfile(session, profile);
    const { name } = (await findNode(session, typed)).metadata;
    if ((await stopFaults(session, name)).length === 0)
      await session.request('POST', faultsPath, {
        apiVersion: labApiVersion,
        kind: 'Fault',
        metadata: { generateName: 'node-stopped-' },
        spec: { type: 'NodeStopped', node: name },
      });
    await session.note(session.t('Stopped {0}. Kubernetes marks it NotReady in about a minute.', name));
  },
};

const start: Command = {
  summary: 'Turn a stopped node on',
  usage: 'NODE',
  complete: nodeNames,
  async run(session, _flags, [typed = '']) {
    const { name } = (await findNode(session, typed)).metadata;
    await deleteStopFaults(session, name);
    await waitUntilReady(session, [name]);
    await session.note(session.t('{0} is running.', name));
  },
};

/** `minikube node`. */
export const node: Command = {
  summary: 'List, add, remove, stop or start nodes',
  commands: { list, add, delete: remove, stop, start },
};

async function stopFaults(session: Session, name: string): Promise<readonly Fault[]> {
  return (await session.list<Fault>(faultsPath)).filter(
    ({ spec }) => spec.type === 'NodeStopped' && spec.node === name,
  );
}

async function deleteStopFaults(session: Session, name: string): Promise<void> {
  for (const { metadata } of await stopFaults(session, name))
    await session.request('DELETE', `${faultsPath}/${metadata.name}`);
}
