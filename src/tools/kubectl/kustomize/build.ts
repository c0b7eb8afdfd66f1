import { messageOf } from '../../../base/index.ts';
import { splitApiVersion, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { withHash } from '../resources/name-hash.ts';
import { TextEncodingError, toYaml, YamlError } from '../../../formats/index.ts';
import { generate } from './generators.ts';
import { type Kustomization, readKustomization } from './kustomization.ts';
import { applyJsonPatches, applyPatches } from './patches.ts';
import { readResources } from './read-resources.ts';
import { fixReferences } from './references.ts';
import { renamed, type Resource } from './resource.ts';
import { type BuildMachine, openRoot, type Root } from './root.ts';
import { isScaled, transform } from './transform.ts';

/**
 * Builds the kustomization of a folder. Resolves with its objects as YAML, in the order of `kubectl kustomize`. Throws
 * with upstream's texts.
 */
export async function buildKustomization(machine: BuildMachine, folder: string): Promise<string> {
  const root = await openRoot(machine, folder);
  const built = await build(machine, root, await readKustomization(machine, root), []);
  const named = built.map((resource) => {
    if (!resource.isHashed) return resource;
    const { kind, metadata, data = {}, binaryData, type } = resource.object as KubernetesObject & Contents;
    const contents = kind === 'Secret' ? { kind, data, type } : { kind, data, ...(binaryData ? { binaryData } : {}) };
    // The hash does not include the name.
    return renamed(resource, metadata.name + withHash('', contents));
  });
  return fixReferences(built, named)
    .map(({ object }) => object)
    .sort((a, b) => rankOf(a) - rankOf(b) || (keyOf(a) < keyOf(b) ? -1 : 1))
    .map((object) => toYaml(object))
    .join('---\n');
}

/** A path names a file that can't be read as YAML, so it need not be tried as a folder. */
class MalformedFile extends Error {}

interface Contents {
  readonly data?: object;
  readonly binaryData?: object;
  readonly type?: string;
}

/** before: for a component, the resources that the outer kustomization has so far. */
async function build(
  machine: BuildMachine,
  root: Root,
  kustomization: Kustomization,
  before: readonly Resource[],
): Promise<readonly Resource[]> {
  let resources = before;
  for (const path of [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])])
    resources = await addResource(machine, root, path, resources);
  const { generatorOptions = {}, configMapGenerator = [], secretGenerator = [] } = kustomization;
  for (const generator of configMapGenerator)
    resources = await generate(root, 'ConfigMap', generator, generatorOptions, resources);
  for (const generator of secretGenerator)
    resources = await generate(root, 'Secret', generator, generatorOptions, resources);
  for (const path of kustomization.components ?? []) {
    const failed = (step: string) => (problem: string) => `accumulating components: ${step} ${JSON.stringify(problem)}`;
    const folder = await explained(root.enter(path), failed('loader.New'));
    resources = await explained(buildInner(machine, folder, 'Component', resources), failed('accumulateDirectory:'));
  }
  resources = await applyPatches(root, kustomization, resources);
  const unmatched = kustomization.replicas?.find(({ name }) => !resources.some((each) => isScaled(each, name)));
  if (unmatched !== undefined)
    throw new Error(
      `resource with name ${unmatched.name ?? ''} does not match a config with the following GVK [Deployment.[noVer].[noGrp] StatefulSet.[noVer].[noGrp] ReplicaSet.[noVer].[noGrp] ReplicationController.[noVer].[noGrp]]`,
    );
  const changed = fixReferences(
    resources,
    resources.map((resource) => transform(resource, kustomization)),
  );
  return applyJsonPatches(root, kustomization, changed);
}

/** Builds a folder that another kustomization names. */
async function buildInner(
  machine: BuildMachine,
  root: Root,
  wanted: 'Component' | 'Kustomization',
  before: readonly Resource[],
): Promise<readonly Resource[]> {
  const { folder } = root;
  const kustomization = await explained(
    readKustomization(machine, root),
    (problem) => `couldn't make target for path '${folder}': ${problem}`,
  );
  const { kind = 'Kustomization' } = kustomization;
  if (wanted === 'Component' && kind !== wanted)
    throw new Error(`expected kind 'Component' for path '${folder}' but got '${kind}'`);
  if (wanted !== 'Component' && kind === 'Component')
    throw new Error(`expected kind != 'Component' for path '${folder}'`);
  return explained(
    build(machine, root, kustomization, before),
    (problem) => `recursed accumulation of path '${folder}': ${problem}`,
  );
}

/**
 * Adds the resources of a file. If the path can't be read as a file, builds it as a folder. Kubernetes: kustomize's
 * accumulateResources.
 */
async function addResource(
  machine: BuildMachine,
  root: Root,
  path: string,
  before: readonly Resource[],
): Promise<readonly Resource[]> {
  let fileProblem: string;
  try {
    return join(before, await readResource(root, path), `merging resources from '${path}'`);
  } catch (error) {
    fileProblem = messageOf(error);
    if (error instanceof MalformedFile) throw new Error(`accumulating resources: ${fileProblem}`);
  }
  try {
    const inner = await root.enter(path);
    const found = await buildInner(machine, inner, 'Kustomization', []);
    return join(before, found, `recursed merging from path '${inner.folder}'`);
  } catch (error) {
    throw new Error(`accumulating resources: accumulation err='${fileProblem}': ${messageOf(error)}`);
  }
}

function join(before: readonly Resource[], found: readonly Resource[], doing: string): readonly Resource[] {
  const known = new Set(before.map(({ object }) => idOf(object)));
  const twice = found.map(({ object }) => idOf(object)).find((id) => known.has(id));
  if (twice !== undefined) throw new Error(`${doing}: may not add resource with an already registered id: ${twice}`);
  return [...before, ...found];
}

async function explained<T>(work: Promise<T>, explain: (problem: string) => string): Promise<T> {
  return work.catch((error: unknown) => {
    throw new Error(explain(messageOf(error)));
  });
}

async function readResource(root: Root, path: string): Promise<readonly Resource[]> {
  const doing = `accumulating resources from '${path}'`;
  try {
    return readResources(await root.readText(path)).map((object) => ({ object, names: [], isHashed: false }));
  } catch (error) {
    if (error instanceof TextEncodingError) throw new MalformedFile(error.message);
    if (error instanceof YamlError)
      throw new MalformedFile(`${doing}: MalformedYAMLError: ${error.message} in File: ${path}`);
    throw new Error(`${doing}: ${messageOf(error)}`);
  }
}

/** `Deployment.v1.apps/web.[noNs]`: how kustomize names an object. */
function idOf({ apiVersion = '', kind = '', metadata }: KubernetesObject): string {
  const { group, version } = splitApiVersion(apiVersion);
  return `${kind}.${version}.${group || '[noGrp]'}/${metadata?.name}.${metadata?.namespace ?? '[noNs]'}`;
}

const first =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );

/** Sorts kinds for the output: those that others need first, webhooks last. Kubernetes: kustomize's legacy order. */
function rankOf({ kind = '' }: KubernetesObject): number {
  const index = first.indexOf(kind);
  return index >= 0 ? index : kind.endsWith('WebhookConfiguration') ? first.length + 1 : first.length;
}

function keyOf({ apiVersion = '', kind = '', metadata }: KubernetesObject): string {
  const { group, version } = splitApiVersion(apiVersion);
  return [group || '~G', version, kind, metadata.namespace ?? '~X', metadata.name].join('_');
}
