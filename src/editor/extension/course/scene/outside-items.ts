import { hasReason, type KubernetesObject, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import { type Lesson, type LessonResource, valueAt } from '../../../lessons/index.ts';
import { findResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { until } from './scene-error.ts';
import { runOnNode } from '../../cluster/connection/run-command.ts';

/** An object, a node's label or a node's file that matches what a lesson declares outside its namespace. */
export interface OutsideItem {
  /** An object's uid. Labels and files have none, so their title stands for it. */
  readonly id: string;
  /** For example `Namespace team-a`. */
  readonly title: string;
  /** Identifies the entry of lesson.yaml that it matches. */
  readonly declaration: string;
  /** Such an item is removed after the containers. An image in use would lose only its name. */
  readonly isUsedByContainers?: boolean;
  /** The user can put their own work into it, as into a namespace or a volume. */
  readonly holdsData?: boolean;
  readonly isNodeFile?: boolean;
  /** Resolves when it is gone. */
  remove(): Promise<unknown>;
}

const containerDependencies: readonly string[] = ['dockerimages', 'dockervolumes', 'dockernetworks'];
const dataHolders: readonly string[] = [
  'namespaces',
  'customresourcedefinitions',
  'persistentvolumes',
  'dockervolumes',
];
const dockerEngine = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'DockerEngine', name: 'local' };

/** True if a lesson may create something outside its namespace. */
export const declaresOutsideItems = ({ resources, nodeLabels, nodes }: Lesson): boolean =>
  resources.length + nodeLabels.length + (nodes?.files?.length ?? 0) > 0;

/** Lists what exists of a lesson's `resources`, `nodeLabels` and `nodes.files`, whoever has made it. */
export async function listOutsideItems(
  session: ClusterSession,
  client: Client,
  { resources, nodeLabels, nodes }: Lesson,
): Promise<readonly OutsideItem[]> {
  if (resources.some(({ resource }) => resource.startsWith('docker'))) await waitForDocker(session, client);
  if (resources.some((kind) => findResource(session.discovery, kind) === undefined)) await session.refreshDiscovery();
  const lists = await Promise.all([
    ...resources.map((resource) => listObjectItems(session, client, resource)),
    ...nodeLabels.map((key) => listLabelItems(client, key)),
    ...(nodes?.files ?? []).map(({ ssh, path }) => listFileItems(session, ssh, path)),
  ]);
  return lists.flat();
}

/** The ids of all objects that a new label or `docker rename` could turn into items of a lesson. */
export async function listPossibleIds(
  session: ClusterSession,
  client: Client,
  { resources }: Lesson,
): Promise<readonly string[]> {
  const changeable = resources.filter(({ name, resource }) => name === undefined || resource === 'dockercontainers');
  const kinds = new Map(changeable.map((kind) => [`${kind.resource}.${kind.group}`, kind]));
  const lists = [...kinds.values()].map((kind) =>
    listObjectItems(session, client, { ...kind, name: undefined, labelSelector: undefined }),
  );
  return (await Promise.all(lists)).flat().map(({ id }) => id);
}

/** Removes items, and waits until they are gone. */
export async function removeItems(items: readonly OutsideItem[]): Promise<void> {
  await Promise.all(items.filter((item) => !item.isUsedByContainers).map((item) => item.remove()));
  for (const item of items) if (item.isUsedByContainers) await item.remove();
}

/** Lists the objects of a name or a label. Those of a namespaced kind are in `default`. */
export async function listObjectItems(
  session: ClusterSession,
  client: Client,
  { name, labelSelector = '', ...kind }: LessonResource,
): Promise<readonly OutsideItem[]> {
  const served = findResource(session.discovery, kind);
  if (served === undefined) return []; // a custom kind that is not defined now
  const objects = client.resource(served);
  const place = served.namespaced ? { namespace: 'default' } : {};
  const found: readonly KubernetesObject[] | undefined = await unlessGone(
    name === undefined
      ? objects.list({ ...place, labelSelector }).then(({ items }) => items)
      : objects.get({ ...place, name }).then((object) => [object]),
  );

  const isUsedByContainers = containerDependencies.includes(kind.resource);
  return (found ?? []).map(({ metadata }) => {
    const key = { ...place, name: metadata.name };
    const title = `${served.kind} ${metadata.name}`;
    const isGone = async (): Promise<boolean> => (await unlessGone(objects.get(key)))?.metadata.uid !== metadata.uid;
    const remove = async (): Promise<void> => {
      if (await isGone()) return;
      try {
        await unlessGone(objects.delete(key, { propagationPolicy: 'Background' }));
      } catch (error) {
        if (isUsedByContainers && hasReason(error, 'Conflict')) return; // one of the user's own containers needs it
        throw error;
      }
      await until(session, isGone, 'not gone', title);
    };
    // One label joins several kinds, such as the containers and volumes of a Compose project.
    const declaration = name === undefined ? labelSelector : `${kind.resource}/${name}`;
    return {
      id: metadata.uid,
      title,
      declaration,
      isUsedByContainers,
      holdsData: dataHolders.includes(kind.resource),
      remove,
    };
  });
}

/** Docker's lists are empty until it has read its stored data. */
async function waitForDocker(session: ClusterSession, client: Client): Promise<void> {
  const engines = client.resource(await session.resourceOf(dockerEngine));
  const isLoaded = async (): Promise<boolean> =>
    valueAt(await engines.get({ name: dockerEngine.name }), 'status.loading') !== true;
  await until(session, isLoaded, 'not ready', 'Docker');
}

async function listLabelItems(client: Client, key: string): Promise<readonly OutsideItem[]> {
  const nodes = client.resource(resourceRefs.Node);
  return (await nodes.list({ labelSelector: key })).items.map(({ metadata: { name, labels } }) => {
    const title = `${name}: ${key}=${labels?.[key]}`;
    const remove = (): Promise<unknown> => unlessGone(nodes.patch({ name }, { metadata: { labels: { [key]: null } } }));
    return { id: title, title, declaration: `${name}: ${key}`, remove };
  });
}

/** The parser allows only paths that need no quotes. */
async function listFileItems(session: ClusterSession, node: string, path: string): Promise<readonly OutsideItem[]> {
  const title = `${node}: ${path}`;
  const exists = (await runOnNode(session, node, `test ! -e ${path} || echo exists`)).includes('exists');
  const remove = (): Promise<unknown> => runOnNode(session, node, `rm -rf ${path}`);
  return exists ? [{ id: title, title, declaration: title, isNodeFile: true, remove }] : [];
}
