import { readFile } from 'node:fs/promises';
import path from 'node:path';
import {
  applications,
  editorManager,
  isPodReady,
  type KubernetesObject,
  lessonLabel,
  type NewObject,
  type Node,
  type Pod,
  resourceRefs,
  StatusError,
  wholeClusterLabel,
} from '../../../../kubernetes/api/index.ts';
import { argoCdLabel, createMutexByKey, messageOf } from '../../../../base/index.ts';
import { type Client, createClient, unlessGone } from '../../../../kubernetes/client/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import {
  byLesson,
  commonKinds,
  isApiDown,
  isApiOutage,
  type Lesson,
  lessonNameOf,
  type LessonScene,
  readSceneManifests,
  valueAt,
  watchedKinds,
  lessonCleanUp,
} from '../../../lessons/index.ts';
import { needsOwnLab, recipeOfLesson, withoutEarlierRepair } from '../../../practice/index.ts';
import { repairAll } from '../../cluster/break/break-choices.ts';
import { repairMembers } from '../../cluster/break/etcd-members.ts';
import { findResource, labGroup } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { installKind } from '../../cluster/apply/install-kind.ts';
import { sendManifest } from '../../../../project/apply/send/index.ts';
import { convertWorkload } from './migrations/convert-workload.ts';
import { relabelNamespace } from './migrations/relabel-namespace.ts';
import { countControlPlanes, knownNamespaces, settleControlPlanes } from './lesson-control-planes.ts';
import { LessonLease } from './lesson-lease.ts';
import { cleanUpNodes, readNodeMark, restoreNodes, setUpNodes } from '../../cluster/break/lesson-nodes.ts';
import { listObjectItems, removeItems } from './outside-items.ts';
import { SceneError, until } from './scene-error.ts';
import { SceneInventory } from './scene-inventory.ts';
import { isNamespaceOf, labelsOfLesson } from './scene-labels.ts';
import { askBeforeOverwriting, restoreSettings, type SceneContext, type SceneOwnership } from './scene-overwrites.ts';
import { createSecondCluster, type SecondClusterPlaces } from './second-cluster.ts';

export type { SceneOwnership };

/** A label of a namespace whose scene is not complete. If the window closes meanwhile, the scene is set again. */
const unfinishedLabel = 'lab.drydock.dev/unfinished-scene';
/** A label of the namespace of a lesson that sets the number of control planes: how many there were before. */
const planesBeforeLabel = 'lab.drydock.dev/control-planes-before';

/**
 * In a cluster, the changes of all lessons' scenes wait for each other. Those of an exercise wait only for its own: it
 * shares no name with others, and the next one must not wait until its namespace is gone.
 */
const mutexes = new WeakMap<ClusterSession, ReturnType<typeof createMutexByKey>>();

/** What a lesson has in a cluster. `source` is the lesson's own folder. Disposing stops its second cluster. */
export function createLessonScene(
  session: ClusterSession,
  lesson: Lesson,
  source: string,
  places: SecondClusterPlaces & SceneOwnership,
): LessonScene & { dispose(): Promise<void> } {
  const second = lesson.secondCluster === undefined ? undefined : createSecondCluster(lesson.secondCluster, places);
  const mutexByKey = mutexes.get(session) ?? createMutexByKey();
  mutexes.set(session, mutexByKey);
  const mutex = <T>(change: () => Promise<T>) => mutexByKey(recipeOfLesson(lesson.id) ? lesson.id : '', change);
  const recorder = clientWithCommand(session, `${byLesson}inventory`);
  const inventory = new SceneInventory(session, recorder, lesson, places.wasBegun === true);
  const context: SceneContext = { ...places, session, lesson, source, inventory, cleaner: cleanerOf(session) };
  const lease = places.isOwnLab || lesson.emptyMachines ? undefined : new LessonLease(session, recorder, lesson);
  // A lesson works without its lease, only more slowly.
  const logError = (error: unknown): void => places.onLog(messageOf(error));
  return {
    set: () =>
      mutex(async () => {
        // A replay installs the lesson's kinds through a connection of its own.
        if ([...watchedKinds(lesson).values()].some((kind) => findResource(session.discovery, kind) === undefined))
          await session.refreshDiscovery().catch(logError);
        await relabelNamespace(clientWithCommand(session, `${byLesson}kubectl label namespace`), lesson).catch(
          logError,
        );
        await lease?.hold().catch(logError);
        const mark = lesson.nodes && (await readNodeMark(session));
        if (mark?.lessonId === lesson.id) return mark.sceneId;
        if (lesson.emptyMachines) return setUpMachines(session, lesson);
        const room = await findWholeClusterNamespace(session);
        const { labels = {}, uid = '' } = room?.metadata ?? {};
        const owner = labels[wholeClusterLabel];
        if (owner !== undefined && owner !== lesson.id) throw new SceneError('taken', owner);
        // Such a lesson goes on as it is. Its learner may have stopped members of etcd.
        if (
          !lesson.nodes &&
          labels[planesBeforeLabel] &&
          !labels[unfinishedLabel] &&
          !room?.metadata.deletionTimestamp
        ) {
          await convertScene(session, lesson).catch((error: unknown) => isApiOutage(error) || Promise.reject(error));
          return uid;
        }
        await healControlPlanes(session);
        // Without set-up lines, the mark may be missing because the lesson was begun before it had `nodes`.
        const isHalfSetUp = (lesson.nodes?.setUp.length ?? 0) > 0 && owner === lesson.id;
        if (isHalfSetUp || (await hasLostFault(session, lesson))) await clearScene(context);
        await setScene(context);
        if (lesson.repository) await untilServed(session, applications.group, applications.kind);
        await second?.start();
        const sceneId = (await namespaceOf(session, lesson.namespace))?.metadata.uid ?? '';
        if (lesson.nodes) {
          const lines = needsOwnLab(lesson) ? withoutEarlierRepair(lesson.nodes.setUp) : lesson.nodes.setUp;
          await setUpNodes(session, lines, { lessonId: lesson.id, sceneId });
        }
        return sceneId;
      }),
    clear: () =>
      mutex(async () => {
        await second?.remove();
        await lease?.hold().catch(logError);
        if (!lesson.emptyMachines) await clearScene(context);
        await lease?.discard().catch(logError);
      }),
    informerOf(kind) {
      const cluster = kind.inSecondCluster === true ? second?.session : session;
      if (cluster === undefined) throw new Error('A check has inSecondCluster, but the lesson has no secondCluster.');
      const served = findResource(cluster.discovery, kind);
      if (served !== undefined) return cluster.objects.informer(served);
      throw new Error(
        `The cluster has no resource "${kind.resource}" in the group "${kind.group}". Write it like deployments.apps.`,
      );
    },
    watchInventory() {
      if (recipeOfLesson(lesson.id)) return []; // in an exercise, finding what is missing is the task
      const { discovery, objects } = session;
      const common = commonKinds.flatMap((name) => discovery.resources.find(({ kind }) => kind === name) ?? []);
      const checked = [...watchedKinds(lesson).values(), ...lesson.resources]
        .filter(({ group }) => group !== labGroup)
        .flatMap((kind) => findResource(discovery, kind) ?? []);
      return [...new Set([...common, ...checked])].map((kind) => ({ ...kind, informer: objects.informer(kind) }));
    },
    dispose: () =>
      mutex(async () => {
        // If the lab has stopped, a later clean-up asks about the new items.
        await inventory.claimNewItems().catch(logError);
        await lease?.release().catch(logError);
        await second?.stop();
      }),
  };
}

/** Without a cluster there is no namespace, so the scene gets its id from the first machine. */
async function setUpMachines(session: ClusterSession, { id, nodes }: Lesson): Promise<string> {
  const { metadata } = await session.client.resource(resourceRefs.NodeConfig).get({ name: 'node-1' });
  await setUpNodes(session, nodes?.setUp ?? [], { lessonId: id, sceneId: metadata.uid });
  return metadata.uid;
}

/** If a lesson has left the API server down, this rejects with its id, so that the panel offers to clean it up. */
async function findWholeClusterNamespace(session: ClusterSession): Promise<KubernetesObject | undefined> {
  try {
    return (await knownNamespaces(session.client)).find(({ metadata }) => metadata.labels?.[wholeClusterLabel]);
  } catch (error) {
    const mark = isApiOutage(error) ? await readNodeMark(session) : undefined;
    throw mark === undefined ? error : new SceneError('taken', mark.lessonId);
  }
}

/** Restores the nodes if this lesson has begun, or may have. Resolves with true then, once the API server answers. */
async function healNodes(session: ClusterSession, id: string, namespace: string): Promise<boolean> {
  await repairMembers(session.client);
  const mark = await readNodeMark(session).catch(() => undefined);
  const isBegun = async () =>
    (await isApiDown(session.client)) || isNamespaceOf(id, await namespaceOf(session, namespace));
  if (mark === undefined ? !(await isBegun()) : mark.lessonId !== id) return false;
  await restoreNodes(session);
  await until(session, async () => !(await isApiDown(session.client)), 'not ready', 'kube-apiserver');
  return true;
}

/** Repairs the members of etcd, and waits until all control planes serve: as many as are wanted, or as there are. */
async function healControlPlanes(session: ClusterSession, wanted?: number): Promise<void> {
  const { client } = session;
  await repairMembers(client);
  await until(session, () => settleControlPlanes(client, wanted), 'not ready', 'ControlPlane lab');
}

const namespaceOf = ({ client }: ClusterSession, name: string) =>
  unlessGone(client.resource(resourceRefs.Namespace).get({ name }));

/** True if a restart of the cluster has ended a Fault that the lesson began with. That would solve it. */
async function hasLostFault({ client }: ClusterSession, { id, usesWholeCluster }: Lesson): Promise<boolean> {
  if (!usesWholeCluster) return false;
  const { items } = await client
    .resource(resourceRefs.Fault)
    .list({ labelSelector: `${lessonLabel}=${lessonNameOf(id)}` });
  return items.some(({ status }) => status?.phase === 'Ended');
}

/** Brings the scene that an earlier revision of the lesson has set up to date. */
async function convertScene(session: ClusterSession, { namespace, converts = [] }: Lesson): Promise<void> {
  const client = clientWithCommand(session, `${byLesson}kubectl replace`);
  for (const conversion of converts)
    await convertWorkload(client, namespace, conversion, (holds) =>
      until(session, holds, 'not ready', `${conversion.to} ${conversion.name}`),
    );
}

async function setScene(context: SceneContext): Promise<void> {
  const { session, lesson, source, inventory } = context;
  const { namespace } = lesson;
  if (namespace === 'default' && context.isOwnLab) return;
  // A lesson on Docker also works while the cluster refuses writes. Its clean-up then asks.
  if (namespace === 'default')
    return inventory
      .open(false)
      .catch((error: unknown) => (error instanceof StatusError ? undefined : Promise.reject(error)));
  const known = await namespaceOf(session, namespace);
  if (known?.metadata.deletionTimestamp !== undefined) throw new SceneError('not gone', `Namespace ${namespace}`);
  if (known !== undefined && !isNamespaceOf(lesson.id, known)) throw new SceneError('in use', namespace);
  if (!context.isOwnLab) {
    if (known === undefined) await askBeforeOverwriting(context);
    await inventory.open(known !== undefined);
  }
  if (known !== undefined) await convertScene(session, lesson);
  if (known !== undefined && known.metadata.labels?.[unfinishedLabel] === undefined) return;

  const apply = async (body: NewObject, command: string) => {
    const kind = { apiVersion: body.apiVersion ?? 'v1', kind: body.kind ?? '' };
    const resource = await session.resourceOf(kind).catch(async () => {
      await installKind(session, kind);
      return session.resourceOf(kind);
    });
    const place = resource.namespaced ? (body.metadata.namespace ?? namespace) : undefined;
    const { object } = await sendManifest(
      session,
      { resource, namespace: place, body: body as KubernetesObject },
      { force: true },
      byLesson + command,
    );
    return object;
  };
  // Not as `kubectl apply`, or a learner's manifest of this namespace would remove the labels.
  const applyNamespace = (labels: Readonly<Record<string, string>>) =>
    clientWithCommand(session, `${byLesson}kubectl create namespace`)
      .resource(resourceRefs.Namespace)
      .patch(
        { name: namespace },
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels } },
        { type: 'application/apply-patch+yaml', fieldManager: editorManager, force: true },
      );
  const labels: Record<string, string> = { ...labelsOfLesson(lesson) };
  if (lesson.repository) labels[argoCdLabel] = 'on';
  if (lesson.usesWholeCluster) labels[wholeClusterLabel] = lesson.id;
  if (lesson.controlPlanes !== undefined)
    labels[planesBeforeLabel] =
      known?.metadata.labels?.[planesBeforeLabel] ?? String(await countControlPlanes(session.client));
  await applyNamespace({ ...labels, [unfinishedLabel]: 'true' });
  if (lesson.controlPlanes !== undefined) await healControlPlanes(session, lesson.controlPlanes);
  for (const file of [...lesson.start, ...lesson.broken]) {
    const applied: KubernetesObject[] = [];
    const text = decodeTextFile(await readFile(path.join(source, file)));
    const send = (body: KubernetesObject) => apply(body, `kubectl apply -f ${path.basename(file)}`);
    for (const { body, withStrings } of readSceneManifests(text, file)) {
      const object = await send(body).catch((error: unknown) =>
        withStrings !== undefined && error instanceof StatusError ? send(withStrings) : Promise.reject(error),
      );
      applied.push(object);
      // The next manifest may be of this definition's kind.
      if (object.kind === 'CustomResourceDefinition')
        await untilServed(session, String(valueAt(object, 'spec.group')), String(valueAt(object, 'spec.names.kind')));
    }
    if (lesson.start.includes(file))
      for (const object of applied)
        await until(session, () => isReady(session, object), 'not ready', `${object.kind} ${object.metadata.name}`);
  }
  await inventory.claimNewItems();
  await applyNamespace(labels);
}

/** Waits until the API server lists a kind. */
async function untilServed(session: ClusterSession, group: string, kind: string): Promise<void> {
  const isServed = async () => (await session.refreshDiscovery()).ofGroupKind(group, kind) !== undefined;
  await until(session, isServed, 'not ready', kind);
}

/** True if an object does its job. Most kinds have nothing to wait for. */
async function isReady(
  session: ClusterSession,
  { apiVersion = '', kind = '', metadata }: KubernetesObject,
): Promise<boolean> {
  if (kind === 'Machine') {
    const node = (await unlessGone(session.get({ apiVersion: 'v1', kind: 'Node', name: metadata.name }))) as
      | Node
      | undefined;
    return node !== undefined && (node.spec.taints ?? []).length === 0; // a node has a taint until it is ready
  }
  const object = await session.get({ apiVersion, kind, ...metadata });
  if (kind === 'Pod') return isPodReady(object as Pod);
  if (kind === 'Fault') return valueAt(object, 'status.phase') === 'Active';
  return (valueAt(object, 'spec.replicas') ?? 0) === (valueAt(object, 'status.readyReplicas') ?? 0);
}

/** A client whose changes are not shown as the user's own. */
const cleanerOf = (session: ClusterSession): Client => clientWithCommand(session, lessonCleanUp);

/** A client whose requests are traced with this command. */
export const clientWithCommand = ({ transport }: ClusterSession, command: string): Client =>
  createClient({
    request: (request) => transport.request({ ...request, command }),
    watch: (request, sink) => transport.watch(request, sink),
  });

async function clearScene(context: SceneContext): Promise<void> {
  const { session, lesson, inventory, mayDelete } = context;
  const { id, namespace, usesWholeCluster, nodes: nodeLines } = lesson;
  const client = cleanerOf(session);
  const hadNodes = nodeLines !== undefined && (await healNodes(session, id, namespace));
  if (usesWholeCluster) await healControlPlanes(session);
  const room = await namespaceOf(session, namespace);
  const isOurs = room !== undefined && isNamespaceOf(id, room);
  const before = await inventory.read();
  // First, because only a cluster that works can delete a namespace.
  if (usesWholeCluster && isOurs) {
    await repairAll(client, before?.cordonedNodes);
    const planesBefore = room.metadata.labels?.[planesBeforeLabel];
    if (planesBefore !== undefined) await healControlPlanes(session, Number(planesBefore));
  }
  if (isOurs) await restoreSettings(context, before?.settings ?? {});
  if (hadNodes) await cleanUpNodes(session, nodeLines.cleanUp);

  const { own, unknown } = await inventory.classify(isOurs, client);
  const isAgreed = unknown.length > 0 && (context.isOwnLab || (await mayDelete?.(unknown.map(({ title }) => title))));
  const items = isAgreed ? [...own, ...unknown] : own;
  // A static pod's manifest has to go before its namespace, and a PersistentVolume after it.
  await removeItems(items.filter(({ isNodeFile }) => isNodeFile));
  const ownNamespace = { group: '', resource: 'namespaces', name: namespace, labelSelector: undefined };
  if (isOurs) await removeItems(await listObjectItems(session, client, ownNamespace));
  await removeItems(items.filter(({ isNodeFile }) => !isNodeFile));
  await inventory.discard();
}
