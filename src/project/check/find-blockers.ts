/** Finds all that a cluster can't run of a project, before anything is built. It only reads. */
import { addTo, fieldsOf, type Message, message, objectsOf, textOf, unknownKindAdvice } from '../../base/index.ts';
import { baseImagesOf, DockerfileError } from '../../formats/index.ts';
import { type KubernetesObject, resourceRefs, splitApiVersion } from '../../kubernetes/api/index.ts';
import { containerImagesOf, podTemplateOf } from '../apply/send/index.ts';
import { relativePath } from '../files/paths.ts';
import type { OwnImages } from '../images/find-own-images.ts';
import type { Recipe } from '../images/find-recipes.ts';
import type { ProjectObject, Selection } from '../render/project-objects.ts';
import { joinWords, type Run } from '../run/run.ts';

/** An object that the cluster can't run. */
export interface Blocker {
  readonly object: ProjectObject;
  /** build: an image that its Dockerfile starts from. placeholder: it would start, and do nothing. */
  readonly type: 'image' | 'placeholder' | 'build' | 'kind' | 'storage';
  readonly reason: Message;
}

/** Such a class only groups volumes that somebody creates. */
const noProvisioner = 'kubernetes.io/no-provisioner';

/** In the order of the objects. */
export async function findBlockers(run: Run, selection: Selection, own: OwnImages): Promise<readonly Blocker[]> {
  const { objects } = selection;
  const found = await Promise.all([
    findImageBlockers(run, objects, own),
    findKindBlockers(run, selection),
    findStorageBlockers(run, objects),
  ]);
  const byObject = new Map<ProjectObject, Blocker[]>();
  for (const blocker of found.flat()) addTo(byObject, blocker.object, blocker);
  return objects.flatMap((object) => byObject.get(object) ?? []);
}

async function findImageBlockers(
  { cluster }: Run,
  objects: readonly ProjectObject[],
  { request: { project }, pairs, pulled }: OwnImages,
): Promise<readonly Blocker[]> {
  const recipes = new Map(pairs.map(({ image, recipe }) => [image, recipe]));
  const needs = objects.flatMap((object) =>
    [...new Set(containerImagesOf(object.body))].flatMap((image) => {
      const recipe = recipes.get(image);
      if (recipe === undefined) return { object, image, place: '' };
      const file = relativePath(project.paths, project.root, recipe.dockerfile);
      return basesOf(recipe).map((base) => ({ object, image: base.image, place: `${file}:${base.line}` }));
    }),
  );
  if (needs.length === 0) return [];

  const limits = await cluster.findImageLimits([...new Set(needs.map(({ image }) => image))]);
  return needs.flatMap(({ object, image, place }): readonly Blocker[] => {
    const limit = limits.get(image);
    if (limit === undefined || (limit.isPlaceholder && pulled.includes(image))) return [];
    const type = limit.isPlaceholder ? 'placeholder' : place === '' ? 'image' : 'build';
    return [{ object, type, reason: message('{0}: {1}', place === '' ? image : `${image} (${place})`, limit.reason) }];
  });
}

/** The build reports a Dockerfile with a mistake. */
function basesOf({ text, target, args }: Recipe): ReturnType<typeof baseImagesOf> {
  try {
    return baseImagesOf(text, target, args);
  } catch (error) {
    if (error instanceof DockerfileError) return [];
    throw error;
  }
}

/** Custom resources whose API group neither the cluster nor the project has. Any other unknown kind is a mistake. */
async function findKindBlockers({ cluster }: Run, { parts, objects }: Selection): Promise<readonly Blocker[]> {
  const { mapper } = cluster.kubectl;
  const groupOf = ({ ref }: ProjectObject): string => splitApiVersion(ref.apiVersion).group;
  const defined = [...parts.flatMap((part) => part.objects), ...objects.map(({ body }) => body)].flatMap((body) =>
    body['kind'] === 'CustomResourceDefinition' ? fieldsOf(body, 'spec')['group'] : [],
  );
  const unserved = async (candidates: readonly ProjectObject[]): Promise<readonly ProjectObject[]> => {
    const served = candidates.length === 0 ? [] : await mapper.all();
    const groups = new Set(served.map(({ group }) => group));
    return candidates.filter((object) => !groups.has(groupOf(object)) && !cluster.addOnOf(served, object.ref));
  };

  // A definition's group must have a dot.
  const doubtful = await unserved(
    objects.filter((each) => groupOf(each).includes('.') && !defined.includes(groupOf(each))),
  );
  if (doubtful.length > 0) mapper.forget(); // it may have been installed since the last run
  return (await unserved(doubtful)).map((object) => {
    const { apiVersion, kind } = object.ref;
    const reason = message('Neither the cluster nor the project has a CustomResourceDefinition for {0}.', apiVersion);
    return { object, type: 'kind', reason: joinWords(reason, unknownKindAdvice(apiVersion, kind)) };
  });
}

/** Claims and StatefulSets whose class gives no volume, and the workloads that mount such a claim. */
async function findStorageBlockers({ cluster }: Run, objects: readonly ProjectObject[]): Promise<readonly Blocker[]> {
  const claims = objects.flatMap((object) => classNamesOf(object).map((name) => ({ object, name })));
  if (claims.length === 0) return [];
  const listAll = async (kind: 'StorageClass' | 'PersistentVolume'): Promise<readonly unknown[]> => [
    ...(await cluster.client.resource<KubernetesObject>(resourceRefs[kind]).list()).items,
    ...objects.flatMap(({ ref, body }) => (ref.kind === kind ? body : [])),
  ];
  const [classes, volumes] = await Promise.all([listAll('StorageClass'), listAll('PersistentVolume')]);
  const nameOf = (object: unknown): string => textOf(fieldsOf(object, 'metadata')['name']);

  const blocked = claims.flatMap(({ object, name }): readonly Blocker[] => {
    if (volumes.some((volume) => fieldsOf(volume, 'spec')['storageClassName'] === name)) return [];
    const provisioner = textOf(fieldsOf(classes.findLast((each) => nameOf(each) === name))['provisioner']);
    if (provisioner === noProvisioner || (provisioner !== '' && cluster.mayProvision(provisioner))) return [];
    const reason =
      provisioner === ''
        ? message('There is no StorageClass {0}. The cluster has: {1}', name, classes.map(nameOf).join(', ') || '–')
        : message('The class {0} needs the provisioner {1}, which the lab does not have.', name, provisioner);
    return [{ object, type: 'storage', reason }];
  });
  return [...blocked, ...blocked.flatMap(({ object }) => usersOfClaim(object, objects))];
}

/** The classes that a claim, or the claim templates of a StatefulSet, name. */
function classNamesOf({ ref, body }: ProjectObject): readonly string[] {
  const claims =
    ref.kind === 'PersistentVolumeClaim' ? [body] : objectsOf(fieldsOf(body, 'spec')['volumeClaimTemplates']);
  return [...new Set(claims.flatMap((claim) => textOf(fieldsOf(claim, 'spec')['storageClassName']) || []))];
}

function usersOfClaim({ ref: claim }: ProjectObject, objects: readonly ProjectObject[]): readonly Blocker[] {
  const mounts = ({ ref, body }: ProjectObject): boolean =>
    ref.namespace === claim.namespace &&
    objectsOf(fieldsOf(podTemplateOf(body), 'spec')['volumes']).some(
      (volume) => fieldsOf(volume, 'persistentVolumeClaim')['claimName'] === claim.name,
    );
  const reason = message('It needs the claim {0}.', claim.name);
  const users = claim.kind === 'PersistentVolumeClaim' ? objects.filter(mounts) : [];
  return users.map((object) => ({ object, type: 'storage', reason }));
}
