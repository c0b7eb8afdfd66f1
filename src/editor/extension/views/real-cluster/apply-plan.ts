import { dockerNameOf, withoutBuildSuffix } from '../../../../formats/index.ts';
import { type DockerImage, hasReason, isJsonObject, type ObjectRef, refKey } from '../../../../kubernetes/api/index.ts';
import { referencesOfPod } from '../../../graph/index.ts';
import { labGroup } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { refOfFile } from '../../editing/documents/manifest-ref.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import type { Source } from './find-source.ts';
import { type ImageBuild, planBuilds } from './image-builds.ts';
import { toPortable } from '../../cluster/apply/portable-object.ts';
import { containerImagesOf, podTemplateOf, withBuiltImages } from '../../../../project/apply/send/index.ts';
import type { Contents } from './read-project.ts';

/** What a run on a real cluster will build and apply. The apply makes its own plan of the manifests. */
export interface RunPlan extends Contents {
  readonly builds: readonly ImageBuild[];
  /** For the user: what is not built, or not as the Compose file says. */
  readonly buildNotes: readonly string[];
  /** With the built images. What pods need comes first. */
  readonly manifests: readonly ManifestInFile[];
  /** Jobs that the cluster has with an older build. A Job's image can't be changed. */
  readonly repeatedJobs: readonly ObjectRef[];
  /** Objects that pods need, and that neither the cluster nor the manifests have. */
  readonly missing: readonly ObjectRef[];
  /** Objects of the lab's own kinds, which are not sent. */
  readonly labObjects: readonly ObjectRef[];
  /** Images that were built in the lab's Docker, and are not built again. */
  readonly labImages: readonly string[];
}

const kindsFirst = [
  'PriorityClass',
  'StorageClass',
  'ServiceAccount',
  'Secret',
  'ConfigMap',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Service',
];

/** Only reads, and may ask where an image comes from. lab: undefined while it is stopped. */
export async function planRun(
  source: Source,
  contents: Contents,
  target: ClusterSession,
  lab: ClusterSession | undefined,
): Promise<RunPlan> {
  const refOf = (file: ManifestInFile) => refOfFile(file, target);
  const isLabKind = (file: ManifestInFile) => refOf(file).apiVersion.startsWith(`${labGroup}/`);
  const rank = (file: ManifestInFile) => [...kindsFirst, refOf(file).kind].indexOf(refOf(file).kind);
  const manifests = contents.manifests
    .filter((file) => !isLabKind(file))
    .map((file) => portableFile(file, source.namespace))
    .sort((a, b) => rank(a) - rank(b));
  const refs = manifests.map(refOf);
  const needed = new Map(
    manifests.flatMap((file) => dependenciesOf(file, refOf(file))).map((ref) => [refKey(ref), ref]),
  );
  for (const ref of refs) needed.delete(refKey(ref));
  const { absent } = await lookUp(target, [...needed.values()]);
  const { present } = await lookUp(
    target,
    refs.filter(({ apiVersion, kind }) => apiVersion === 'batch/v1' && kind === 'Job'),
  );

  const imagesOf = ({ manifest }: ManifestInFile) => containerImagesOf(manifest.body);
  const images = [...new Set(manifests.flatMap(imagesOf))];
  const labImages = lab === undefined ? [] : await imagesBuiltIn(lab, images);
  const { builds, notes: buildNotes } = await planBuilds(source, images, labImages, target.clock.nowMs());
  const built = new Map(builds.map(({ image, builtImage }) => [image, builtImage]));
  const repeatedJobs: ObjectRef[] = [];
  for (const job of present) {
    const wanted = manifests.filter((file) => refKey(refOf(file)) === refKey(job)).flatMap(imagesOf);
    const running = containerImagesOf(await target.get(job)).map(withoutBuildSuffix);
    if (wanted.some((image) => built.has(image) && running.includes(dockerNameOf(image)))) repeatedJobs.push(job);
  }
  return {
    builds,
    buildNotes,
    manifests: manifests.map((file) => ({
      ...file,
      manifest: { ...file.manifest, body: withBuiltImages(file.manifest.body ?? {}, built) },
    })),
    leftOut: contents.leftOut,
    repeatedJobs,
    missing: absent,
    labObjects: contents.manifests.filter(isLabKind).map(refOf),
    labImages: labImages.filter((image) => !built.has(image)),
  };
}

function portableFile(file: ManifestInFile, namespace: string | undefined): ManifestInFile {
  const { manifest } = file;
  const body = toPortable(manifest.body ?? {});
  const { metadata } = body;
  if (namespace === undefined || manifest.header.namespace !== undefined || !isJsonObject(metadata))
    return { ...file, manifest: { ...manifest, body } };
  const header = { ...manifest.header, namespace };
  return { ...file, manifest: { ...manifest, header, body: { ...body, metadata: { ...metadata, namespace } } } };
}

/** The ConfigMaps, Secrets, claims and account without which an object's pods can't start. */
function dependenciesOf({ manifest }: ManifestInFile, { namespace }: ObjectRef): readonly ObjectRef[] {
  if (namespace === undefined) return [];
  const required = referencesOfPod(podTemplateOf(manifest.body), namespace).filter(({ need }) => need === undefined);
  return required.map(({ to: { apiVersion, kind, name } }) => ({ apiVersion, kind, namespace, name }));
}

/** An object that can't be read is in neither list. If that matters, the apply reports it on the manifest's line. */
async function lookUp(
  target: ClusterSession,
  refs: readonly ObjectRef[],
): Promise<Record<'present' | 'absent', ObjectRef[]>> {
  const present: ObjectRef[] = [];
  const absent: ObjectRef[] = [];
  for (const ref of refs) {
    if (ref.name === '' || target.discovery.ofKind(ref.apiVersion, ref.kind) === undefined) continue;
    try {
      await target.get(ref);
      present.push(ref);
    } catch (error) {
      if (hasReason(error, 'NotFound')) absent.push(ref);
      else if (!hasReason(error, 'Forbidden', 'BadRequest')) throw error;
    }
  }
  return { present, absent };
}

async function imagesBuiltIn(lab: ClusterSession, images: readonly string[]): Promise<readonly string[]> {
  const resource = await lab.resourceOf({ apiVersion: `${labGroup}/v1alpha1`, kind: 'DockerImage' });
  const { items } = await lab.client.resource(resource).list({ labelSelector: 'origin=user' });
  const built = new Set(items.map((item) => (item as DockerImage).status.image));
  return images.filter((image) => built.has(dockerNameOf(image)));
}
