import path from 'node:path';
import * as vscode from 'vscode';
import { listAt, valueAt } from '../../../graph/index.ts';
import { isIn } from '../../cluster/other-cluster/contexts.ts';
import { t } from '../../ui/l10n.ts';
import { foldersUpTo, type ProjectFile, parseProjectFile, pathArgument } from './project-files.ts';

/** One way to run an app. */
export interface Project {
  readonly type: Exclude<ProjectFile['type'], 'dockerfile'>;
  readonly folder: string;
  /** All manifests, a Compose file with its override, or the one file that marks a chart or kustomization. */
  readonly files: readonly [ProjectFile, ...ProjectFile[]];
}

const manifestFolderName = /(^|[._-])(k8s|kube|kubernetes|manifests?|deploy)($|[._-])/i;

/** Finds the project around a file or in a folder. The user picks one of several. Rejects if the user cancels. */
export async function findProject(
  root: string,
  files: readonly ProjectFile[],
  start: string,
): Promise<Project | undefined> {
  const projects = projectsAround(root, files, start);
  if (projects.length < 2) return projects[0];
  const tools = { manifests: t('Manifests'), kustomize: 'Kustomize', chart: 'Helm', compose: 'Docker Compose' };
  const picked = await vscode.window.showQuickPick(
    projects.map((project) => ({
      label:
        project.type === 'manifests' ? `${path.basename(project.folder)}/` : pathArgument(root, project.files[0].file),
      description: tools[project.type],
      project,
    })),
    { title: t('This project can run in several ways. Which one do you want?'), ignoreFocusOut: true },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.project;
}

function projectsAround(root: string, files: readonly ProjectFile[], start: string): readonly Project[] {
  const own = files.find(({ file }) => path.relative(file, start) === '');
  if (own?.type === 'compose') return [composeProject(files, own)];
  const chart = files.find(({ type, folder }) => type === 'chart' && isIn(folder, start));
  if (chart !== undefined) return [projectOf('chart', chart)];
  const kustomizations = files.filter(({ type }) => type === 'kustomize');
  const named = kustomizations.find((each) => each === own || path.relative(each.folder, start) === '');
  if (named !== undefined) return [projectOf('kustomize', named)];
  const users = kustomizationsUsing(kustomizations, start);
  if (users.length > 0) return users.map((each) => projectOf('kustomize', each));
  if (own?.type === 'manifests') return [manifestsAround(root, files, own)];

  const nearestFirst = foldersUpTo(root, start).map((folder) => projectsIn(files, folder));
  return nearestFirst.find(({ length }) => length > 0) ?? [];
}

const projectOf = (type: Project['type'], first: ProjectFile, ...more: readonly ProjectFile[]): Project => ({
  type,
  folder: first.folder,
  files: [first, ...more],
});

function projectsIn(files: readonly ProjectFile[], folder: string): readonly Project[] {
  const inside = files.filter(({ file }) => isIn(folder, file));
  const ofType = (wanted: Project['type']) => inside.filter(({ type }) => type === wanted);
  const charts = ofType('chart');
  const [first, ...more] = plainManifests(files).filter(({ file }) => isIn(folder, file));
  return [
    ...(first === undefined ? [] : [{ ...projectOf('manifests', first, ...more), folder }]),
    ...ofType('kustomize').map((each) => projectOf('kustomize', each)),
    ...charts
      .filter((each) => !charts.some((outer) => outer !== each && isIn(outer.folder, each.file)))
      .map((each) => projectOf('chart', each)),
    ...ofType('compose')
      .filter((each) => composeProject(files, each).files[0] === each)
      .map((each) => composeProject(files, each)),
  ];
}

/** The manifests outside of charts and kustomizations. */
function plainManifests(files: readonly ProjectFile[]): readonly ProjectFile[] {
  const owners = files.filter(({ type }) => type === 'chart' || type === 'kustomize');
  return files.filter(({ type, file }) => type === 'manifests' && !owners.some(({ folder }) => isIn(folder, file)));
}

/** Subfolders count only below a sign of one project. Elsewhere they may be unrelated exercises. */
function manifestsAround(root: string, files: readonly ProjectFile[], own: ProjectFile): Project {
  const isNamedSo = (folder: string) => !isIn(folder, root) && manifestFolderName.test(path.basename(folder));
  const hasDockerFile = (folder: string) =>
    files.some((each) => each.folder === folder && (each.type === 'dockerfile' || each.type === 'compose'));
  const top = foldersUpTo(root, own.folder).find((folder) => isNamedSo(folder) || hasDockerFile(folder));
  const others = plainManifests(files).filter(
    (each) => each !== own && (top === undefined ? each.folder === own.folder : isIn(top, each.file)),
  );
  return { ...projectOf('manifests', own, ...others), folder: top ?? own.folder };
}

/** The kustomizations that list a file, and their overlays. */
function kustomizationsUsing(kustomizations: readonly ProjectFile[], file: string): readonly ProjectFile[] {
  const places = new Map(kustomizations.map((each) => [each, placesNamedBy(each)]));
  const lists = (each: ProjectFile, place: string): boolean =>
    places.get(each)?.some((named) => path.relative(named, place) === '') === true;
  const mayList = (each: ProjectFile): boolean => each.text === '' && isIn(each.folder, file); // it can't be read
  const users = new Set(kustomizations.filter((each) => lists(each, file) || mayList(each)));
  for (const { folder } of users) for (const each of kustomizations) if (lists(each, folder)) users.add(each);
  return [...users];
}

/**
 * The files and folders that a kustomization lists, or was meant to. One with a tab or a misspelled field must count
 * too: kustomize then reports the mistake, while its raw manifests would go to the wrong namespace.
 */
function placesNamedBy(kustomization: ProjectFile): readonly string[] {
  const fields = ['resources', 'bases', 'components', 'patches', 'patchesStrategicMerge'];
  const content = parseProjectFile(kustomization);
  const listed = fields.flatMap((field) => listAt(content, field)).map((entry) => valueAt(entry, 'path') ?? entry);
  const words = kustomization.text.replace(/(?<=^|\s)#.*/g, '').split(/[\s:,'"[\]{}]+/);
  // Beside a list, a bare word such as `dev` is more likely a namespace than a folder.
  const meant = words.filter((word) => /[./]\w/.test(word) || (listed.length === 0 && word !== ''));
  return [...listed, ...meant].map((entry) => path.resolve(kustomization.folder, String(entry)));
}

/** With --file, Compose no longer adds the override file by itself. */
function composeProject(files: readonly ProjectFile[], own: ProjectFile): Project {
  const beside = [own, ...files.filter(({ folder }) => folder === own.folder)];
  const named = (pattern: RegExp) => beside.find(({ file }) => pattern.test(path.basename(file)));
  const main = named(/^(docker-)?compose\.ya?ml$/);
  const override = named(/^(docker-)?compose\.override\.ya?ml$/);
  const isPair = main !== undefined && override !== undefined && [main, override].includes(own);
  return isPair ? projectOf('compose', main, override) : projectOf('compose', own);
}
