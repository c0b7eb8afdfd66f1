import { messageOf } from '../../../base/index.ts';
import { withHash } from '../resources/name-hash.ts';
import { TextEncodingError, toYaml, YamlError } from '../../../formats/index.ts';
import { mergeFieldConfigs, readFieldConfig } from './configurations.ts';
import { defaultFields, type FieldConfig } from './default-fields.ts';
import { generate, type Generated } from './generators.ts';
import { isWebAddress } from './git-address.ts';
import { setImages } from './images.ts';
import { type Kustomization, readKustomization } from './kustomization.ts';
import { applyJsonPatches, applyPatches } from './patches.ts';
import { readResources } from './read-resources.ts';
import { fixReferences } from './references.ts';
import { applyReplacements } from './replacements.ts';
import { formatId, formatObjectId, rememberId, type Resource, resourceIdOf, withMetadata } from './resource.ts';
import { type BuildMachine, openRoot, type Root } from './root.ts';
import { sortOutput } from './sort.ts';
import { setReplicas, transformMetadata } from './transform.ts';
import { DownloadError, inField } from '../../shared/index.ts';

/**
 * Builds the kustomization of a folder. Resolves with its objects as YAML, in the order of `kubectl kustomize`. Throws
 * with upstream's texts.
 */
export async function buildKustomization(machine: BuildMachine, folder: string): Promise<string> {
  const root = await openRoot(machine, folder);
  const kustomization = await readKustomization(machine, root);
  const { resources, config } = await build(machine, root, kustomization, emptyBuild());
  const named = fixReferences(expectUnique(resources.map(withHashedName)), config.nameReference);
  const objects = named
    .map(({ object }) => object)
    .filter(({ metadata }) => (metadata.annotations?.['config.kubernetes.io/local-config'] ?? 'false') === 'false');
  return inField(['sortOptions'], () => sortOutput(objects, kustomization.sortOptions))
    .map((object) => toYaml(object))
    .join('---\n');
}

function withHashedName(resource: Resource): Resource {
  if (!resource.isHashed) return resource;
  const { kind, metadata, data = '', binaryData, type = '' } = resource.object as Generated;
  const contents = kind === 'Secret' ? { kind, data, type } : { kind, data, ...(binaryData ? { binaryData } : {}) };
  // The hash does not include the name.
  return withMetadata(rememberId(resource), { name: metadata.name + withHash('', contents) });
}

/** A path names a file that can't be downloaded or read as YAML, so it need not be tried as a folder. */
class MalformedFile extends Error {}

/** What a folder hands to the kustomization that names it. */
interface Built {
  readonly resources: readonly Resource[];
  readonly config: FieldConfig;
}

const generatorKinds = [
  ['configMapGenerator', 'ConfigMap'],
  ['secretGenerator', 'Secret'],
] as const;

let defaults: FieldConfig | undefined;
const emptyBuild = (): Built => ({ resources: [], config: (defaults ??= defaultFields()) });

/** before: for a component, the resources that the outer kustomization has so far. */
async function build(machine: BuildMachine, root: Root, kustomization: Kustomization, before: Built): Promise<Built> {
  let { resources, config } = before;
  for (const list of ['resources', 'bases'] as const)
    for (const [index, path] of (kustomization[list] ?? []).entries())
      ({ resources, config } = await inField([list, index], () =>
        addResource(machine, root, path, { resources, config }),
      ));
  for (const path of kustomization.configurations ?? [])
    config = mergeFieldConfigs(config, await inField(['configurations', path], () => readFieldConfig(root, path)));
  const { generatorOptions = {} } = kustomization;
  for (const [list, kind] of generatorKinds)
    for (const [index, generator] of (kustomization[list] ?? []).entries())
      resources = await inField([list, index], () => generate(root, kind, generator, generatorOptions, resources));
  for (const path of kustomization.components ?? []) {
    const failed = (step: string) => (problem: string) => `accumulating components: ${step} ${JSON.stringify(problem)}`;
    const folder = await inField(['components', path], () => explained(root.enter(path), failed('loader.New')));
    const component = buildInner(machine, folder, 'Component', { resources, config });
    ({ resources, config } = await inField(['components', path], () =>
      explained(component, failed('accumulateDirectory:')),
    ));
  }
  resources = await applyPatches(root, kustomization, resources);
  resources = resources.map((resource) => transformMetadata(resource, kustomization, config));
  resources = await applyJsonPatches(root, kustomization, resources);
  resources = setReplicas(resources, kustomization, config.replicas);
  resources = resources.map((resource) => setImages(resource, kustomization.images ?? [], config.images));
  return { resources: await applyReplacements(root, kustomization, resources), config };
}

/** Builds a folder that another kustomization names. */
async function buildInner(
  machine: BuildMachine,
  root: Root,
  wanted: 'Component' | 'Kustomization',
  before: Built,
): Promise<Built> {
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
async function addResource(machine: BuildMachine, root: Root, path: string, before: Built): Promise<Built> {
  let fileProblem: string;
  try {
    const resources = [...before.resources, ...(await readResource(root, path))];
    return { ...before, resources: expectUnique(resources, `merging resources from '${path}': `) };
  } catch (error) {
    fileProblem = messageOf(error);
    if (error instanceof MalformedFile) throw new Error(`accumulating resources: ${fileProblem}`);
  }
  try {
    const inner = await root.enter(path);
    const found = await buildInner(machine, inner, 'Kustomization', emptyBuild());
    return {
      resources: expectUnique(
        [...before.resources, ...found.resources],
        `recursed merging from path '${inner.folder}': `,
      ),
      config: mergeFieldConfigs(before.config, found.config),
    };
  } catch (error) {
    throw new Error(`accumulating resources: accumulation err='${fileProblem}': ${messageOf(error)}`);
  }
}

function expectUnique(resources: readonly Resource[], doing = ''): readonly Resource[] {
  const known = new Set<string>();
  for (const { object } of resources) {
    const id = formatId(resourceIdOf(object));
    if (known.has(id))
      throw new Error(`${doing}may not add resource with an already registered id: ${formatObjectId(object)}`);
    known.add(id);
  }
  return resources;
}

async function explained<T>(work: Promise<T>, explain: (problem: string) => string): Promise<T> {
  return work.catch((error: unknown) => {
    throw new Error(explain(messageOf(error)));
  });
}

async function readResource(root: Root, path: string): Promise<readonly Resource[]> {
  const doing = `accumulating resources from '${path}'`;
  try {
    return readResources(await root.readText(path));
  } catch (error) {
    if (error instanceof DownloadError) throw new MalformedFile(`${doing}: ${error.message}`);
    // At the address of a repository, a server may show a web page.
    if (isWebAddress(path)) throw new Error(`${doing}: ${messageOf(error)}`);
    if (error instanceof TextEncodingError) throw new MalformedFile(error.message);
    if (error instanceof YamlError)
      throw new MalformedFile(`${doing}: MalformedYAMLError: ${error.message} in File: ${path}`);
    throw new Error(`${doing}: ${messageOf(error)}`);
  }
}
