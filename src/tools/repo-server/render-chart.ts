import { serverText } from '../../base/index.ts';
import type { RenderRequest } from '../../kubernetes/api/index.ts';
import { decodeTextFile } from '../../formats/index.ts';
import * as helm from '../helm/index.ts';
import type { CommitFiles } from './commit-files.ts';

/** Renders the chart in a folder as `helm template --include-crds` does. Resolves with names and texts. */
export async function renderChart(files: CommitFiles, folder: string, request: RenderRequest) {
  const { releaseName, valueFiles = [], values, valuesObject, parameters = [], ...flags } = request.source.helm ?? {};
  const contents = files.below(folder).map(async (name) => [name, await files.read(`${folder}/${name}`)] as const);
  const chart = helm.loadChart(new Map(await Promise.all(contents)), helm.nodeChartHost);
  const missing = helm.missingDependencies(chart).join(', ');
  if (missing)
    throw new Error(
      serverText('The chart lacks {0}. Run helm dependency build, and commit the folder charts.', missing),
    );
  const given: { name: string; text: string }[] = [];
  for (const name of valueFiles) {
    const path = files.resolve(folder, name);
    if (!flags.ignoreMissingValueFiles || (await files.stat(path)))
      given.push({ name, text: decodeTextFile(await files.read(path), name) });
  }
  const settings = (isText: boolean) =>
    parameters
      .filter(({ forceString = false }) => forceString === isText)
      .map(({ name, value = '' }) => `${name}=${/^\{.*\}$/.test(value) ? value : value.replace(/(?<!\\),/g, '\\,')}`);
  const rendered = helm.renderFiles(chart, {
    host: helm.nodeChartHost,
    release: { name: releaseName || request.name, namespace: request.namespace },
    capabilities: { ...helm.defaultCapabilities, apiVersions: request.apiVersions },
    values: helm.userValues({
      files: [...given, { name: 'values', text: valuesObject ? JSON.stringify(valuesObject) : (values ?? '') }],
      set: settings(false),
      setString: settings(true),
    }),
  });
  return [
    ...(flags.skipCrds ? [] : rendered.crds).map(({ source, text }) => [source, text] as const),
    ...rendered.files.map(({ name, text }) => [name, text] as const),
  ];
}
