import { fieldsOf, objectsOf, textOf } from '../../base/index.ts';
import type { ProjectSource } from '../../formats/messages/index.ts';
import { chartAround, chartSources, sourcesOfFile, topCharts } from './find-sources.ts';
import { isBase, isComponent, kustomizationsOf } from './kustomization-users.ts';
import { commonFolder, isInFolder, isSamePath } from '../files/paths.ts';
import { parseProjectFile, type ProjectFile, type ProjectFiles } from '../files/project-files.ts';
import { isSameSource, placeOfSource } from '../sources/source-identity.ts';
import { manifestSetsIn } from './manifest-sets.ts';
import { appFolderOf, buildFolderOf, purposeOf } from './project-folders.ts';

/** The sources among which a run chooses. */
export interface Candidates {
  /** The answer is remembered for this folder. */
  readonly folder: string;
  readonly all: readonly ProjectSource[];
  /** Those that use the file or folder at which the run has started. Empty for a Dockerfile. */
  readonly started: readonly ProjectSource[];
  /** Those of them that the user has pointed at. An overlay is not among them for a file of its base. */
  readonly pointed: readonly ProjectSource[];
}

/**
 * The sources below a folder, without those of tests. Examples come last. A chart is there with its own values, and
 * then with each other values file.
 */
function candidatesIn(listed: ProjectFiles, folder: string): readonly ProjectSource[] {
  const isInside = ({ file }: ProjectFile): boolean => isInFolder(listed.paths, folder, file);
  const rendered = [
    ...kustomizationsOf(listed)
      .filter((each) => isInside(each) && !isComponent(each) && !isBase(listed, each))
      .map((each) => ({ type: 'kustomization', folder: each.folder }) as const),
    ...installableCharts(listed)
      .filter(isInside)
      .flatMap((each) => chartSources(listed, each)),
  ];
  const found = [...manifestSetsIn(listed, folder), ...rendered];
  const withPurpose = (...purposes: readonly (string | undefined)[]): readonly ProjectSource[] =>
    found.filter((each) => purposes.includes(purposeOfSource(listed, folder, each)));
  return [...withPurpose(undefined, 'elsewhere'), ...withPurpose('example')];
}

/** The sources of the app that a file or folder belongs to. */
export function candidatesAround(listed: ProjectFiles, start: string): Candidates {
  const { paths } = listed;
  const started = sourcesUsing(listed, start);
  const near = started.length > 0 ? started : sourcesBuiltFrom(listed, start);
  const [first, ...others] = near.map((each) => appFolderOf(listed, each.folder));
  if (first === undefined) return { folder: listed.root, all: [], started, pointed: [] };

  const folder = commonFolder(paths, first, ...others);
  const inFolder = candidatesIn(listed, folder);
  const partOfOther = (source: ProjectSource): readonly ProjectSource[] =>
    inFolder.filter((each) => isSameSource(each, source));
  const own = started.flatMap((each) => (partOfOther(each).length > 0 ? partOfOther(each) : [each]));
  const pointed = own.filter((each) => isInFolder(paths, each.folder, start) || isSamePath(placeOfSource(each), start));
  return { folder, all: [...new Set([...inFolder, ...own])], started: own, pointed };
}

/** For a place without an app: the manifests below or around it, such as a lone ConfigMap. Undefined if there are none. */
export function candidatesWithoutWorkload(listed: ProjectFiles, start: string): Candidates | undefined {
  const { paths, root } = listed;
  const all = manifestSetsIn(listed, root, true)
    .filter(({ folder }) => isInFolder(paths, start, folder) || isInFolder(paths, folder, start))
    .filter((each) => purposeOfSource(listed, start, each) !== 'test');
  const [first, ...others] = all.map((each) => appFolderOf(listed, each.folder));
  if (first === undefined) return undefined;
  return { folder: commonFolder(paths, first, ...others), all, started: all, pointed: [] };
}

/** The other sets of manifests in the project, such as a folder of Secrets. One of them may have what a candidate needs. */
export function setsBeside(listed: ProjectFiles, { all }: Candidates): readonly ProjectSource[] {
  return manifestSetsIn(listed, listed.root, true).filter(
    (each) =>
      purposeOfSource(listed, listed.root, each) === undefined && !all.some((other) => isSameSource(other, each)),
  );
}

/** The sources that a file is a part of, or that lie below a folder. */
export function sourcesUsing(listed: ProjectFiles, path: string): readonly ProjectSource[] {
  const own = listed.files.find(({ file }) => isSamePath(file, path));
  if (own?.type === 'dockerfile' || own?.type === 'compose') return [];
  const chart = chartAround(listed, path);
  const below = own === undefined && chart === undefined ? candidatesIn(listed, path) : [];
  if (below.length > 0) return below;

  const kustomization = kustomizationsOf(listed).find(({ folder }) => isSamePath(folder, path));
  const users = sourcesOfFile(listed, kustomization?.file ?? path).filter((each) => !isUsedBase(listed, each));
  if (users.length > 0) return users;
  if (own?.type !== 'manifests') return chart === undefined ? [] : chartSources(listed, chart);
  const sets = manifestSetsIn(listed, appFolderOf(listed, own.folder), true);
  return sets.filter(({ files }) => files.includes(own.file));
}

/** What the names below a folder say about the purpose of a source. */
export const purposeOfSource = (
  listed: ProjectFiles,
  folder: string,
  source: ProjectSource,
): ReturnType<typeof purposeOf> => purposeOf(listed, folder, placeOfSource(source));

/** The sources of the nearest app whose Dockerfiles are searched around a path. Those of other apps don't count. */
function sourcesBuiltFrom(listed: ProjectFiles, path: string): readonly ProjectSource[] {
  const { paths, root } = listed;
  for (let folder = path; isInFolder(paths, root, folder); folder = paths.resolve(folder, '..')) {
    const own = candidatesIn(listed, folder).filter((each) =>
      isInFolder(paths, buildFolderOf(listed, appFolderOf(listed, each.folder)), path),
    );
    if (own.length > 0 || isSamePath(folder, root)) return own;
  }
  return [];
}

const isUsedBase = (listed: ProjectFiles, source: ProjectSource): boolean =>
  source.type === 'kustomization' &&
  kustomizationsOf(listed).some((each) => each.folder === source.folder && isBase(listed, each));

/** Leaves out libraries, and the charts that another one has as a `file://` dependency. */
function installableCharts(listed: ProjectFiles): readonly ProjectFile[] {
  const charts = topCharts(listed).map((chart) => ({ chart, fields: fieldsOf(parseProjectFile(chart)) }));
  const dependencies = charts.flatMap(({ chart, fields }) =>
    objectsOf(fields['dependencies'])
      .map(({ repository }) => textOf(repository))
      .filter((repository) => repository.startsWith('file://'))
      .map((repository) => listed.paths.resolve(chart.folder, repository.slice('file://'.length))),
  );
  return charts
    .filter(({ chart, fields }) => fields['type'] !== 'library' && !dependencies.includes(chart.folder))
    .map(({ chart }) => chart);
}
