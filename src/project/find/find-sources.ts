import { isYamlMap } from '../../formats/index.ts';
import {
  type ChartSource,
  defaultReleaseName,
  type KustomizationSource,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import { isBase, isComponent, kustomizationsOf, kustomizationsUsing } from './kustomization-users.ts';
import { isInFolder, isSamePath, nameOfPath, namesBelow } from '../files/paths.ts';
import { parseProjectFile, type ProjectFile, type ProjectFiles } from '../files/project-files.ts';

/**
 * The kustomizations and charts that a file may be meant for. Empty for a plain manifest that none uses. A base comes
 * after its overlays, so that a base with only `prod` still has two candidates.
 */
export function sourcesOfFile(listed: ProjectFiles, file: string): readonly ProjectSource[] {
  const kustomizations = kustomizationSources(listed, kustomizationsUsing(listed, file));
  if (kustomizations.length > 0) return kustomizations;
  const chart = chartAround(listed, file);
  const isValues = listed.files.some((each) => each.type === 'values' && isSamePath(each.file, file));
  if (chart === undefined) return isValues ? topCharts(listed).map((each) => chartSource(each, [file])) : [];

  const [first = '', ...deeper] = namesBelow(listed.paths, chart.folder, file) ?? [];
  const isOwn = deeper.length > 0 ? ['templates', 'crds', 'charts'].includes(first) : chartFileName.test(first);
  if (!isOwn && (isValues || first === 'ci')) return [chartSource(chart, [file])];
  return isOwn || !/\.(ya?ml|json)$/.test(file) ? chartSources(listed, chart) : [];
}

/** What a folder may stand for: its own kustomization or chart, or else all that is below it. */
export function sourcesIn(listed: ProjectFiles, folder: string): readonly ProjectSource[] {
  const chart = chartAround(listed, folder);
  if (chart !== undefined) return chartSources(listed, chart);
  const own = kustomizationsOf(listed).find((each) => isSamePath(each.folder, folder));
  if (own !== undefined) return sourcesOfFile(listed, own.file);

  const isInside = ({ file }: ProjectFile): boolean => isInFolder(listed.paths, folder, file);
  const files = plainManifests(listed)
    .filter(isInside)
    .map(({ file }) => file);
  const found = [
    ...(files.length === 0 ? [] : [{ type: 'manifests', folder, files } as const]),
    ...kustomizationSources(listed, kustomizationsOf(listed).filter(isInside)),
    ...topCharts(listed)
      .filter(isInside)
      .flatMap((each) => chartSources(listed, each)),
  ];
  if (found.length > 0) return found;
  // Such as a folder of patches.
  const users = listed.files.filter(isInside).flatMap(({ file }) => kustomizationsUsing(listed, file));
  return kustomizationSources(listed, [...new Set(users)]);
}

/** Such as k8s, deploy and kubernetes-manifests. */
export const manifestFolderName = /(^|[._-])(k8s|kube|kubernetes|manifests?|deploy)($|[._-])/i;

/** A folder and those above it, up to the root. The nearest comes first. */
export function foldersUpToRoot({ paths, root }: ProjectFiles, folder: string): readonly string[] {
  const depth = namesBelow(paths, root, folder)?.length ?? 0;
  return Array.from({ length: depth + 1 }, (_, up) => paths.resolve(folder, ...Array<string>(up).fill('..')));
}

const chartFileName = /^(Chart\.yaml|values\.yaml|values\.schema\.json|requirements\.yaml)$/;

function kustomizationSources(listed: ProjectFiles, found: readonly ProjectFile[]): readonly KustomizationSource[] {
  return found
    .filter((each) => !isComponent(each))
    .toSorted((a, b) => Number(isBase(listed, a)) - Number(isBase(listed, b)) || (a.folder < b.folder ? -1 : 1))
    .map(({ folder }) => ({ type: 'kustomization', folder }));
}

/** The charts that are no subcharts. */
export function topCharts({ paths, files }: ProjectFiles): readonly ProjectFile[] {
  const charts = files.filter(({ type }) => type === 'chart');
  const isSubchart = ({ file }: ProjectFile): boolean =>
    charts.some((outer) => isInFolder(paths, paths.join(outer.folder, 'charts'), file));
  return charts.filter((each) => !isSubchart(each));
}

/** The chart that has a path, or whose subchart has it. */
export const chartAround = (listed: ProjectFiles, path: string): ProjectFile | undefined =>
  topCharts(listed).findLast(({ folder }) => isInFolder(listed.paths, folder, path));

/** A chart with its own values, and then with each other values file beside them. */
export function chartSources(listed: ProjectFiles, chart: ProjectFile): readonly ChartSource[] {
  const others = listed.files.filter(
    ({ type, folder, file }) => type === 'values' && folder === chart.folder && nameOfPath(file) !== 'values.yaml',
  );
  return [chartSource(chart, []), ...others.map(({ file }) => chartSource(chart, [file]))];
}

function chartSource(chart: ProjectFile, valuesFiles: readonly string[]): ChartSource {
  const content = parseProjectFile(chart);
  const name = (isYamlMap(content) && content['name']) || nameOfPath(chart.folder);
  return { type: 'chart', folder: chart.folder, release: defaultReleaseName(String(name)), valuesFiles };
}

/** The manifests that no chart or kustomization has. */
export function plainManifests(listed: ProjectFiles): readonly ProjectFile[] {
  const owners = listed.files.filter(({ type }) => type === 'chart' || type === 'kustomize');
  return listed.files.filter(
    ({ type, file }) =>
      type === 'manifests' &&
      !owners.some(({ folder }) => isInFolder(listed.paths, folder, file)) &&
      kustomizationsUsing(listed, file).length === 0,
  );
}
