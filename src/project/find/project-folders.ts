import { foldersUpToRoot, manifestFolderName } from './find-sources.ts';
import { isInFolder, isSamePath, nameOfPath, namesBelow } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';

const toolFolderName = /(^|[._-])(charts?|helm|kustomize|overlays|deployments?|infra)($|[._-])/i;
const testName = /^_*(tests?|testdata|testing|e2e|fixtures?|hack|ci)_*$/i;
const environmentName = /^(test|testing|e2e|ci)$/i;
const exampleName = /^_*(examples?|samples?|docs?|contrib)$|[._-](example|sample)\.(ya?ml|json)$/i;
const productionName = /(^|[._-])(prod|prd|production)($|[._-])/i;

/** True for a folder that says how an app is deployed, such as `k8s` or `charts`. The app lies beside it. */
export const isDeploymentFolder = (folder: string): boolean =>
  [manifestFolderName, toolFolderName].some((pattern) => pattern.test(nameOfPath(folder)));

/** True if a Dockerfile lies in a folder or below it. */
const hasDockerfile = ({ paths, files }: ProjectFiles, folder: string): boolean =>
  files.some(({ type, file }) => type === 'dockerfile' && isInFolder(paths, folder, file));

/** The outermost such folder around a source within its app: `shop/k8s` for `shop/k8s/overlays/dev`. */
export function deploymentFolderOf(listed: ProjectFiles, folder: string): string | undefined {
  const above = foldersUpToRoot(listed, folder).filter((each) => !isSamePath(each, listed.root));
  const end = above.findIndex((each) => !isDeploymentFolder(each) && hasDockerfile(listed, each));
  return (end < 0 ? above : above.slice(0, end)).findLast(isDeploymentFolder);
}

/** The folder whose sources may run together with this one: `shop` for `shop/k8s/overlays/dev`. */
export function appFolderOf(listed: ProjectFiles, folder: string): string {
  const deployment = deploymentFolderOf(listed, folder);
  return deployment === undefined ? folder : listed.paths.resolve(deployment, '..');
}

/** Where the Dockerfiles of an app are searched: its own folder, or else the nearest one above it that has any. */
export const buildFolderOf = (listed: ProjectFiles, appFolder: string): string =>
  foldersUpToRoot(listed, appFolder).find((each) => hasDockerfile(listed, each)) ?? appFolder;

/**
 * What the names on the way from a folder down to a path say about its purpose. `elsewhere` is another environment than
 * a laptop: production, or one such as `overlays/test`.
 */
export function purposeOf(
  listed: ProjectFiles,
  folder: string,
  path: string,
): 'test' | 'example' | 'elsewhere' | undefined {
  const names = namesBelow(listed.paths, folder, path) ?? [];
  const testAt = names.findIndex((name) => testName.test(name));
  if (testAt >= 0) {
    const parent = listed.paths.join(folder, ...names.slice(0, testAt));
    const isEnvironment = environmentName.test(names[testAt] ?? '') && deploymentFolderOf(listed, parent) !== undefined;
    return isEnvironment ? 'elsewhere' : 'test';
  }
  if (names.some((name) => exampleName.test(name))) return 'example';
  return names.some((name) => productionName.test(name)) ? 'elsewhere' : undefined;
}
