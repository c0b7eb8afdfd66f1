import { message, MessageError } from '../../base/index.ts';
import {
  decodeTextFile,
  type FileTool,
  keepDigits,
  readYaml,
  toolOfFile,
  YamlError,
  type YamlValue,
} from '../../formats/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { isInFolder, nameOfPath, namesBelow, type Paths } from './paths.ts';

/** A file that says how to build or run an app. The text is empty if it can't be read. */
export interface ProjectFile {
  readonly type: FileTool | 'chart' | 'values' | 'manifests' | 'dockerfile';
  readonly file: string;
  readonly folder: string;
  readonly text: string;
}

/** What `listProjectFiles` has found below a root. */
export interface ProjectFiles {
  readonly paths: Paths;
  readonly root: string;
  readonly files: readonly ProjectFile[];
}

/** What a listing needs of the disk. */
export type ListedDisk = Pick<Files, 'join' | 'resolve' | 'list' | 'stat' | 'linkTarget' | 'realPath' | 'read'>;

export interface ListOptions {
  /** Paths that are listed even if they lie in a folder of tools or dependencies, or behind a link to a folder. */
  readonly wanted?: string | readonly string[];
  /** Reads only kustomizations, Chart.yaml and values files, which is all that `sourcesOfFile` needs. */
  readonly skipsManifests?: boolean;
  readonly isLeftOut?: (folder: string) => boolean;
  /** So many levels of subfolders are listed. Default: all. */
  readonly depthMax?: number;
  readonly foldersMax?: number;
  /** The files of an earlier listing. One with the same text stays the same object, so it need not be parsed again. */
  readonly earlier?: readonly ProjectFile[] | undefined;
}

const fileBytesMax = 50 * 1024 * 1024;
/** The names of the folders of tools and dependencies. */
export const foreignFolder: RegExp =
  /^(\.(?!k8s$|deploy$|docker$|helm$).*|node_modules|vendor|venv|__pycache__|target|dist)$/;
/** Such as Dockerfile, Dockerfile.api and api.Dockerfile. */
const dockerfileName = /^(?!.*\.(dockerignore|md)$)((docker|container)file([._-].+)?|.+\.dockerfile)$/i;
/** Such as values.yaml, values-prod.yaml and dev.values.yml. */
const valuesName = /(^|[._-])values([._-].+)?\.ya?ml$/i;
const sourceName = /^(Chart\.yaml|[kK]ustomization(\.ya?ml)?)$/;

/**
 * Lists such files below a root. As kubectl does, it follows a link to a file, but none to a folder. It leaves out the
 * lessons below the root, and the folders of tools and dependencies. Rejects for a huge folder.
 */
export async function listProjectFiles(
  files: ListedDisk,
  root: string,
  options: ListOptions = {},
): Promise<ProjectFiles> {
  const { wanted = root, skipsManifests = false, isLeftOut, depthMax = Infinity, foldersMax = 20_000 } = options;
  const isRead = (name: string): boolean =>
    sourceName.test(name) ||
    valuesName.test(name) ||
    (!skipsManifests && (/\.(ya?ml|json)$/.test(name) || dockerfileName.test(name)));
  const isEntered = async (folder: string, name: string): Promise<boolean> =>
    [wanted].flat().some((path) => isInFolder(files, folder, path)) ||
    (!foreignFolder.test(name) && (await files.linkTarget(folder)) === undefined);
  const earlier = new Map(options.earlier?.map((each) => [each.file, each]));
  const found: ProjectFile[] = [];
  const folders = [{ folder: root, depth: 0 }];
  for (const { folder, depth } of folders) {
    if (folders.length > foldersMax)
      throw new MessageError(
        message('{0} has more than {1} folders. Open only the folder of your project.', root, foldersMax),
      );
    // A database in a container often owns the folder of its data.
    const names = await files.list(folder).catch((): readonly string[] => []);
    if (isLeftOut?.(folder) || (folder !== root && names.includes('lesson.yaml'))) continue;

    for (const name of depth < depthMax ? names : names.filter(isRead)) {
      const file = files.join(folder, name);
      const facts = await files.stat(file);
      if (facts === undefined || !(facts.isFolder ? await isEntered(file, name) : isRead(name))) continue;
      if (facts.isFolder) {
        if (depth < depthMax) folders.push({ folder: file, depth: depth + 1 });
        continue;
      }
      const text = await readText(files, file, facts.sizeBytes);
      const known = earlier.get(file);
      if (known?.text === text) {
        found.push(known);
        continue;
      }
      const type = typeOfFile(file, text);
      if (type !== undefined) found.push({ type, file, folder, text });
    }
  }
  return { paths: files, root, files: found };
}

/** The innermost folder around a file that a listing leaves out unless it is `wanted`, such as `.infra` or `vendor`. */
export function skippedFolderAround(paths: Paths, root: string, file: string): string | undefined {
  const names = namesBelow(paths, root, file)?.slice(0, -1) ?? [];
  const depth = names.findLastIndex((name) => foreignFolder.test(name)) + 1;
  return depth === 0 ? undefined : paths.resolve(file, ...Array<string>(names.length - depth + 1).fill('..'));
}

/** A pipe has no size, and reading it may never end. */
async function readText(files: ListedDisk, file: string, sizeBytes: number): Promise<string> {
  return sizeBytes === 0 || sizeBytes > fileBytesMax ? '' : files.read(file).then(decodeTextFile, () => '');
}

function typeOfFile(file: string, text: string): ProjectFile['type'] | undefined {
  const name = nameOfPath(file);
  if (name === 'Chart.yaml') return 'chart';
  if (dockerfileName.test(name)) return 'dockerfile';
  // Values often have a manifest below a key such as extraObjects.
  if (valuesName.test(name) && !/^apiVersion:/m.test(text)) return 'values';
  return toolOfFile(file.replaceAll('\\', '/'), () => text) ?? (hasHeader(text) ? 'manifests' : undefined);
}

/** Also true if one of its three keys is missing or misspelled, so that the preview can name the file. */
function hasHeader(text: string): boolean {
  if (/\bapiVersion['"]?\s*:/.test(text) && /\bkind['"]?\s*:/.test(text)) return true;
  return [/^apiVersion:/im, /^kind:/im, /^metadata:/im].filter((key) => key.test(text)).length >= 2;
}

/** Undefined for broken YAML, which the file's own tool reports. */
export function parseProjectFile({ text }: Pick<ProjectFile, 'text'>): YamlValue | undefined {
  try {
    return readYaml(text, { onLargeNumber: keepDigits });
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}
