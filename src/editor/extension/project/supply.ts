import { mkdir, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { decodeTextFile } from '../../../formats/index.ts';
import type { KubernetesObject, ResourceRef } from '../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { byLesson, milestoneId, readSceneManifests } from '../../lessons/index.ts';
import type { LabSession } from '../connection/session.ts';
import { runDrydock } from '../lab/cluster-process.ts';
import { sendManifest } from '../manifests/send-manifest.ts';
import { readReference, supplyFile } from './project-files.ts';

interface SupplyOptions {
  readonly lessonsFolder: string;
  readonly milestone: number;
  /** Where the learner's manifests are. */
  readonly folder: string;
  readonly namespace: string;
}

/** A manifest's object, and the name of its file. */
interface Manifest {
  readonly file: string;
  readonly body: KubernetesObject;
}

const dockerImages: ResourceRef<KubernetesObject> = {
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'dockerimages',
  kind: 'DockerImage',
  namespaced: false,
};
const images = [
  { tag: 'guestbook-web:1', context: 'web', flags: [] },
  { tag: 'guestbook-api:1', context: 'api', flags: [] },
  { tag: 'guestbook-api:2', context: 'api', flags: ['--build-arg', 'VERSION=2'] },
] as const;
/** The requirements give the names of these kinds. For the others, the learner chooses them. */
const namedKinds: readonly string[] = ['Deployment', 'Service', 'ConfigMap', 'Secret'];

/** Builds the app's missing images from the course's own source, and loads them into the nodes. */
export async function buildImages(session: LabSession, cliPath: string, lessonsFolder: string): Promise<void> {
  const { client, kubeconfigPath } = session;
  const lab = { cliPath, kubeconfigPath, dataDir: path.dirname(kubeconfigPath) };
  for (const { tag, context, flags } of images) {
    if (await unlessGone(client.resource(dockerImages).get({ name: `machine:${tag}` }))) continue;
    const folder = path.join(lessonsFolder, milestoneId(1), 'files', context);
    await runDrydock(lab, ['docker', 'build', '-t', tag, ...flags, folder], { DRYDOCK_LOAD_INTO_NODES: 'minikube' });
  }
}

/**
 * Creates what the cluster lacks of earlier milestones: from the learner's files, or else from the reference. Changes no
 * existing object. Resolves with the names of the files and objects that came from the reference.
 */
export async function supplyEarlierWork(session: LabSession, options: SupplyOptions): Promise<readonly string[]> {
  const { lessonsFolder, milestone, folder, namespace } = options;
  const supplied: string[] = [];
  const own: Manifest[] = [];
  const reference: Manifest[] = [];
  await mkdir(folder, { recursive: true });
  for (const [file, text] of await readReference(lessonsFolder, milestone - 1)) {
    const wanted = parseManifests(text, file);
    if (await supplyFile(path.join(folder, file), text)) supplied.push(file);
    // A claim is useful only together with a new workload that mounts it.
    const needed = wanted.filter(({ body }) => body.kind !== 'PersistentVolumeClaim');
    if ((await Promise.all(needed.map(({ body }) => hasEquivalent(session, namespace, body)))).every(Boolean)) continue;
    reference.push(...wanted);
    if (!supplied.includes(file)) own.push(...(await readManifests(folder, file).catch(() => [])));
  }
  if (own.length > 0) own.push(...(await readDependencies(folder)));
  // The reference stands in for what can't be read or is refused.
  for (const manifest of settingsFirst(own)) await create(session, namespace, manifest).catch(() => undefined);
  const hasOwnDatabase = await hasEquivalent(session, namespace, database);
  for (const { file, body } of settingsFirst(reference)) {
    const isClaim = body.kind === 'PersistentVolumeClaim';
    if (isClaim ? hasOwnDatabase : await hasEquivalent(session, namespace, body)) continue;
    await create(session, namespace, { file, body });
    if (!supplied.includes(file)) supplied.push(`${body.kind} ${body.metadata.name}`);
  }
  return supplied;
}

const database = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'db' } } as KubernetesObject;

const parseManifests = (text: string, file: string): readonly Manifest[] =>
  readSceneManifests(text, file).map(({ body }) => ({ file, body }));

const readManifests = async (folder: string, file: string): Promise<readonly Manifest[]> =>
  parseManifests(decodeTextFile(await readFile(path.join(folder, file)), file), file);

/** What the learner's pods may need from files with other names, such as a claim in pvc.yaml. */
async function readDependencies(folder: string): Promise<readonly Manifest[]> {
  const files = (await readdir(folder)).filter((file) => /\.ya?ml$/.test(file));
  const manifests = await Promise.all(files.map((file) => readManifests(folder, file).catch(() => [])));
  return manifests
    .flat()
    .filter(({ body }) => ['PersistentVolumeClaim', 'ConfigMap', 'Secret'].includes(body.kind ?? ''));
}

/** A pod that starts before its ConfigMap or Secret exists has to wait for a retry. */
const settingsFirst = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.toSorted((a, b) => Number('spec' in a.body) - Number('spec' in b.body));

async function hasEquivalent(session: LabSession, namespace: string, body: KubernetesObject): Promise<boolean> {
  const { apiVersion = '', kind = '', metadata } = body;
  for (const other of kind === 'Deployment' ? [kind, 'StatefulSet'] : [kind]) {
    const resource = await session.resourceOf({ apiVersion, kind: other });
    const { items } = await session.client.resource(resource).list({ namespace });
    if (items.some((item) => !namedKinds.includes(kind) || item.metadata.name === metadata.name)) return true;
  }
  return false;
}

/** Creates nothing outside the project's namespace. */
async function create(session: LabSession, namespace: string, { file, body }: Manifest): Promise<void> {
  const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind: body.kind ?? '' });
  if (!resource.namespaced || (body.metadata.namespace ?? namespace) !== namespace) return;
  if (await unlessGone(session.client.resource(resource).get({ namespace, name: body.metadata.name }))) return;
  await sendManifest(session, { resource, namespace, body }, { force: true }, `${byLesson}kubectl apply -f ${file}`);
}
