import { addTo, fieldsOf, type JsonObject, objectsOf, textOf } from '../../base/index.ts';
import { keepDigits, readManifestDocuments, YamlError } from '../../formats/index.ts';
import type { ManifestsSource } from '../../formats/messages/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import { plainManifests } from './find-sources.ts';
import { isInFolder, namesBelow } from '../files/paths.ts';
import type { ProjectFile, ProjectFiles } from '../files/project-files.ts';
import { deploymentFolderOf, purposeOf } from './project-folders.ts';

/** A file of manifests. */
interface Manifest {
  readonly file: string;
  readonly folder: string;
  /** The kind and name of each. Undefined if the file is not valid YAML. */
  readonly workloads: readonly string[] | undefined;
}

/** Tools whose own configuration has an apiVersion and a kind, such as `skaffold/v4beta6`. */
const toolGroup =
  /^(skaffold|(kind\.x-k8s|k3d|eksctl|backstage|garden|kops\.k8s|kubeadm\.k8s|audit\.k8s|.+\.config\.k8s)\.io|(ctlptl|tilt)\.dev)\//;

const manifestsOfFiles = new WeakMap<ProjectFile, Manifest | undefined>();

/**
 * The plain manifests below a folder, in sets that can be applied together. A folder such as `k8s` is one set, unless it
 * holds alternatives. Sets without a workload count only in such a folder, or if `keepsAll` is set.
 */
export function manifestSetsIn(listed: ProjectFiles, top: string, keepsAll = false): readonly ManifestsSource[] {
  const byFolder = new Map<string, Manifest[]>();
  for (const each of plainManifests(listed)) {
    const manifest = isInFolder(listed.paths, top, each.file) ? manifestOf(each) : undefined;
    if (manifest === undefined) continue;
    const folder = deploymentFolderOf(listed, each.folder) ?? each.folder;
    addTo(byFolder, isInFolder(listed.paths, top, folder) ? folder : top, manifest);
  }
  const counts = (folder: string, manifests: readonly Manifest[]): boolean =>
    keepsAll ||
    deploymentFolderOf(listed, folder) !== undefined ||
    manifests.some(({ workloads }) => workloads?.length !== 0);
  return [...byFolder].flatMap(([folder, all]) => (counts(folder, all) ? splitAlternatives(listed, folder, all) : []));
}

/** Each run asks for all files of its project, several times. */
function manifestOf(file: ProjectFile): Manifest | undefined {
  if (!manifestsOfFiles.has(file)) manifestsOfFiles.set(file, readManifest(file));
  return manifestsOfFiles.get(file);
}

/** Undefined for YAML that only looks like a manifest. One with a mistake counts, so that the run reports it. */
function readManifest({ file, folder, text }: ProjectFile): Manifest | undefined {
  try {
    const documents = Array.from<unknown>(readManifestDocuments(text, { onLargeNumber: keepDigits }));
    const objects = objectsOf(documents).filter(isForCluster);
    const workloads = objects
      .flatMap((object) => [object, ...objectsOf(object['items'])])
      .filter((object) => containerImagesOf(object).length > 0)
      .map((object) => `${textOf(object['kind'])}/${textOf(fieldsOf(object, 'metadata')['name'])}`);
    return objects.length === 0 ? undefined : { file, folder, workloads: [...new Set(workloads)] };
  } catch (error) {
    if (error instanceof YamlError) return { file, folder, workloads: undefined };
    throw error;
  }
}

function isForCluster({ apiVersion, kind, metadata }: JsonObject): boolean {
  const isKubeconfig = apiVersion === 'v1' && kind === 'Config';
  const hasHeader = [apiVersion, kind, metadata].filter((field) => field !== undefined).length >= 2;
  return hasHeader && !isKubeconfig && !toolGroup.test(textOf(apiVersion));
}

/** Files that define the same workload are alternatives. So are those for production, tests and examples. */
function splitAlternatives(listed: ProjectFiles, folder: string, all: readonly Manifest[]): readonly ManifestsSource[] {
  const counts = new Map<string, number>();
  for (const key of all.flatMap(({ workloads = [] }) => workloads)) counts.set(key, (counts.get(key) ?? 0) + 1);
  const isAlternative = ({ file, workloads = [] }: Manifest): boolean =>
    purposeOf(listed, folder, file) !== undefined || workloads.some((key) => counts.get(key) !== 1);

  const byName = new Map<string, Manifest[]>();
  for (const each of all) addTo(byName, namesBelow(listed.paths, folder, each.file)?.[0] ?? '', each);
  const parts = [...byName].filter(([, manifests]) => manifests.some(isAlternative));
  const apart = new Set(parts.flatMap(([, manifests]) => manifests));
  const setOf = (manifests: readonly Manifest[]): readonly ManifestsSource[] =>
    manifests.length === 0 ? [] : [{ type: 'manifests', folder, files: manifests.map(({ file }) => file) }];
  return [
    ...setOf(all.filter((each) => !apart.has(each))),
    ...parts.flatMap(([name, manifests]) =>
      manifests[0]?.folder === folder
        ? setOf(manifests)
        : splitAlternatives(listed, listed.paths.join(folder, name), manifests),
    ),
  ];
}
