import { mkdir, readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { messageOf } from '../../../../base/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import type { KubernetesObject, ResourceRef } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { byLesson, milestoneId, readSceneManifests } from '../../../lessons/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { runtime } from '../../runtime/runtime.ts';
import { sendManifest, wasAppliedFrom } from '../../../../project/apply/send/index.ts';
import { readReference, supplyFile, withdrawFiles } from './project-files.ts';

interface SupplyOptions {
  readonly lessonsFolder: string;
  readonly milestone: number;
  /** Where the learner's manifests are. */
  readonly folder: string;
  readonly namespace: string;
  /** A file of the learner's can't be read, or the API server refuses it. The error names the file. */
  onUnusable(error: unknown): void;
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
const workloadKinds: readonly string[] = ['Deployment', 'StatefulSet'];
/** What the learner's pods may need from other files, such as a claim in pvc.yaml. */
const dependencyKinds: readonly string[] = ['PersistentVolumeClaim', 'ConfigMap', 'Secret'];
/** The requirements give the names of these kinds. For the others, the learner chooses them. */
const namedKinds: readonly string[] = [...workloadKinds, 'Service', 'ConfigMap', 'Secret'];

/** Builds the app's missing images from the course's own source, and loads them into the nodes. */
export async function buildImages(session: LabSession, cliPath: string, lessonsFolder: string): Promise<void> {
  const { client, kubeconfigPath } = session;
  const lab = { cliPath, kubeconfigPath, dataDir: path.dirname(kubeconfigPath) };
  for (const { tag, context, flags } of images) {
    if (await unlessGone(client.resource(dockerImages).get({ name: `machine:${tag}` }))) continue;
    const folder = path.join(lessonsFolder, milestoneId(1), 'files', context);
    await runtime().runTool(lab, ['docker', 'build', '-t', tag, ...flags, folder], {
      DRYDOCK_LOAD_INTO_NODES: 'minikube',
    });
  }
}

/**
 * Creates what the cluster lacks of earlier milestones: from the learner's files, or else from the reference. Takes back
 * what a visit to a later milestone has supplied. Resolves with the names of the files and objects from the reference.
 */
export async function supplyEarlierWork(session: LabSession, options: SupplyOptions): Promise<readonly string[]> {
  const { lessonsFolder, milestone, folder, namespace } = options;
  const supplied: string[] = [];
  const reference: Manifest[] = [];
  const neededFiles = new Set<string>();
  await mkdir(folder, { recursive: true });
  const withdrawn = await withdrawFiles(lessonsFolder, milestone, folder);
  const written = await readFolder(options);
  const writtenAs = ({ body }: Manifest): readonly Manifest[] => written.filter((own) => isEquivalent(own.body, body));
  for (const manifest of [...withdrawn].flatMap(([file, text]) => parseManifests(text, file)))
    if (!isClaim(manifest) && writtenAs(manifest).length === 0) await remove(session, namespace, manifest);
  for (const [file, text] of await readReference(lessonsFolder, milestone - 1)) {
    const wanted = parseManifests(text, file);
    // A claim is useful only together with a new workload that mounts it.
    const needed = wanted.filter((manifest) => !isClaim(manifest));
    const equivalents = needed.flatMap(writtenAs);
    const exists = (await Promise.all(needed.map(({ body }) => hasEquivalent(session, namespace, body)))).every(
      Boolean,
    );
    const wouldDuplicate = equivalents.length > 0 || (exists && !needed.some(({ body }) => isNamed(body)));
    if (!wouldDuplicate && (await supplyFile(path.join(folder, file), text))) supplied.push(file);
    if (exists) continue;
    reference.push(...wanted);
    for (const own of equivalents) neededFiles.add(own.file);
  }
  const isNeeded = ({ file, body }: Manifest): boolean =>
    neededFiles.has(file) || (neededFiles.size > 0 && dependencyKinds.includes(body.kind ?? ''));
  // The reference stands in for what can't be read or is refused.
  for (const manifest of settingsFirst(written.filter(isNeeded)))
    await create(session, namespace, manifest).catch((error: unknown) =>
      options.onUnusable(new Error(`${manifest.file}: ${messageOf(error)}`)),
    );
  const hasOwnDatabase = await hasEquivalent(session, namespace, database);
  for (const { file, body } of settingsFirst(reference)) {
    if (isClaim({ file, body }) ? hasOwnDatabase : await hasEquivalent(session, namespace, body)) continue;
    await create(session, namespace, { file, body });
    if (!supplied.includes(file)) supplied.push(`${body.kind} ${body.metadata.name}`);
  }
  return supplied;
}

const database = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'db' } } as KubernetesObject;

const parseManifests = (text: string, file: string): readonly Manifest[] =>
  readSceneManifests(text, file).map(({ body }) => ({ file, body }));

/** The objects in all readable files. Newer files come first, so their version of an object is the one that is created. */
async function readFolder({ folder, onUnusable }: SupplyOptions): Promise<readonly Manifest[]> {
  const read = async (file: string) => ({
    changedMs: (await stat(path.join(folder, file))).mtimeMs,
    manifests: parseManifests(decodeTextFile(await readFile(path.join(folder, file))), file),
  });
  const names = (await readdir(folder)).filter((file) => /\.ya?ml$/.test(file));
  const files = (await Promise.all(names.map((file) => read(file).catch(onUnusable)))).flatMap((file) => file ?? []);
  return files.sort((a, b) => b.changedMs - a.changedMs).flatMap(({ manifests }) => manifests);
}

const isClaim = ({ body }: Manifest): boolean => body.kind === 'PersistentVolumeClaim';
const isNamed = ({ kind = '' }: KubernetesObject): boolean => namedKinds.includes(kind);
const kindsLike = (kind = ''): readonly string[] => (workloadKinds.includes(kind) ? workloadKinds : [kind]);
const isEquivalent = (own: KubernetesObject, wanted: KubernetesObject): boolean =>
  kindsLike(wanted.kind).includes(own.kind ?? '') && (!isNamed(wanted) || own.metadata.name === wanted.metadata.name);

/** A pod that starts before its ConfigMap or Secret exists has to wait for a retry. */
const settingsFirst = (manifests: readonly Manifest[]): readonly Manifest[] =>
  manifests.toSorted((a, b) => Number('spec' in a.body) - Number('spec' in b.body));

async function hasEquivalent(session: LabSession, namespace: string, body: KubernetesObject): Promise<boolean> {
  for (const kind of kindsLike(body.kind)) {
    const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind });
    const { items } = await session.client.resource(resource).list({ namespace });
    if (items.some((item) => isEquivalent({ ...item, kind }, body))) return true;
  }
  return false;
}

/** Creates nothing outside the project's namespace. */
async function create(session: LabSession, namespace: string, { file, body }: Manifest): Promise<void> {
  const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind: body.kind ?? '' });
  if (!resource.namespaced || (body.metadata.namespace ?? namespace) !== namespace) return;
  if (await unlessGone(session.client.resource(resource).get({ namespace, name: body.metadata.name }))) return;
  if (isNamed(body) && (await hasEquivalent(session, namespace, body))) return;
  await sendManifest(session, { resource, namespace, body }, { force: true }, `${byLesson}kubectl apply -f ${file}`);
}

/** Deletes an object only if it was applied from this manifest. The learner may have made one of the same name. */
async function remove(session: LabSession, namespace: string, { body }: Manifest): Promise<void> {
  const resource = await session.resourceOf({ apiVersion: body.apiVersion ?? '', kind: body.kind ?? '' });
  const objects = session.client.resource(resource);
  const existing = await unlessGone(objects.get({ namespace, name: body.metadata.name }));
  if (existing !== undefined && wasAppliedFrom(existing, body)) await unlessGone(objects.delete(existing.metadata));
}
