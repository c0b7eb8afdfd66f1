/** What is rendered into objects. It is plain JSON, and its paths are absolute. */
export type ProjectSource = ManifestsSource | KustomizationSource | ChartSource;

interface AnySource {
  readonly folder: string;
  /** For objects that name none. Undefined: that of the context. */
  readonly namespace?: string | undefined;
}

/** Plain manifests. */
export interface ManifestsSource extends AnySource {
  readonly type: 'manifests';
  readonly files: readonly string[];
}

/** A folder with a kustomization. */
export interface KustomizationSource extends AnySource {
  readonly type: 'kustomization';
}

/** A chart's folder, installed as a release. */
export interface ChartSource extends AnySource {
  readonly type: 'chart';
  readonly release: string;
  /** As for `--values`: the last one wins. */
  readonly valuesFiles: readonly string[];
  /** Values that no file has, such as those of `--set`. They win over the files, and have no origin. */
  readonly values?: Readonly<Record<string, unknown>> | undefined;
}

/** Empty unless the source is a chart. */
export const valuesFilesOf = (source: ProjectSource): readonly string[] =>
  source.type === 'chart' ? source.valuesFiles : [];

/** The files that a source names beside its folder: its manifests, or its values files. */
export const listedFilesOf = (source: ProjectSource): readonly string[] =>
  source.type === 'manifests' ? source.files : valuesFilesOf(source);

/** A source as it may be stored. Supplied values may be secrets, and the release has them. */
export const withoutValues = (source: ProjectSource): ProjectSource =>
  source.type === 'chart' ? { ...source, values: undefined } : source;

/** The same source with other paths. */
export function withPaths(source: ProjectSource, convert: (path: string) => string): ProjectSource {
  const folder = convert(source.folder);
  const files = listedFilesOf(source).map((path) => convert(path));
  if (source.type === 'kustomization') return { ...source, folder };
  return source.type === 'chart' ? { ...source, folder, valuesFiles: files } : { ...source, folder, files };
}

/** The name of a chart's release, unless the user gives another one. */
export const defaultReleaseName = (chartName: string): string => chartName.toLowerCase().replaceAll('_', '-');

/** A target in a few letters: `dev`, or `cache + values-prod.yaml`. */
export function targetName(source: ProjectSource): string {
  const nameOf = (path: string): string => path.split(/[\\/]/).at(-1) ?? '';
  return source.type === 'chart'
    ? [source.release, ...source.valuesFiles.map(nameOf)].join(' + ')
    : nameOf(source.folder);
}
