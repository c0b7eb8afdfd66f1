/** Apply, Diff and Delete of a chart. In the lab they act on its release. Elsewhere they never change a release. */
import path from 'node:path';
import * as vscode from 'vscode';
import { say } from '../../../../base/index.ts';
import type { ChartSource } from '../../../../formats/messages/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import { listObjects, type ReleaseObject } from '../../../../project/index.ts';
import { targetName } from '../../../language/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { agrees } from '../../ui/ask.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { tell } from '../../ui/short-notices.ts';
import { sayDeleteLosses } from '../manifests/delete-manifests.ts';
import { keepLessonsInLab } from '../manifests/manifest-actions.ts';
import { refOfFile } from '../documents/manifest-ref.ts';
import { listManifests, type ManifestInFile } from '../manifests/manifest-in-file.ts';
import { hasRelease, spareRelease, spareReleaseObjects } from '../manifests/spare-releases.ts';
import { applyRelease } from './apply-release.ts';
import {
  type ChartApplyOptions,
  type ChartTools,
  manifestsOfRelease,
  type PlacedChart,
  placeChart,
  placeOfJob,
  whileRendering,
  whileWriting,
} from './chart-tools.ts';
import { showRenderFailure } from '../targets/show-render-failure.ts';

/** Installs or upgrades the release. Another cluster gets the chart's objects, unless it has the release. */
export async function applyChart(
  tools: ChartTools,
  session: ClusterSession,
  chart: ChartSource,
  { edit, only }: ChartApplyOptions = {},
): Promise<void> {
  const source = begin(session, chart);
  if (session.other === undefined) return applyRelease(tools, session, source, edit);

  await spareRelease(session, source, 'upgrade');
  const all = await renderWithoutRelease(tools, session, source);
  if (all === undefined) return;
  const files = all.filter((file) => only === undefined || refKey(refOfFile(file, session)) === refKey(only));
  if (only !== undefined && files.length === 0)
    throw new Error(t('This manifest is not one object of {0}. Use Apply all.', targetName(chart)));
  const valuesNames = ['values.yaml', ...source.valuesFiles.map((file) => path.basename(file))].join(', ');
  const note = t('The chart is rendered with {0}. It does not become a Helm release.', valuesNames);
  const message = t('Apply {0}?', `${path.basename(source.folder)}/`);
  await tools.manifests.apply(session, files, {
    question: () => ({ message, detail: `${listManifests(session, files)}\n\n${note}`, yes: t('Apply') }),
  });
}

/** Shows the deployed revision beside the next one. */
export async function diffChart(tools: ChartTools, session: ClusterSession, chart: ChartSource): Promise<void> {
  const source = begin(session, chart);
  if (session.other !== undefined && !(await hasRelease(session, source))) {
    const files = await renderWithoutRelease(tools, session, source);
    return files && tools.manifests.diff(session, ...files);
  }

  const sides = await whileRendering(source, () => tools.runJob(placeOfJob(session, source), 'compareRelease', source));
  if ('failure' in sides) return showRenderFailure(source, sides.failure);
  const { release } = source;
  const old = sides.revision === undefined ? t('not installed') : t('revision {0}', sides.revision);
  const values = sides.values.map((line) => `# ${say(line, t)}\n`).join('');
  await vscode.commands.executeCommand(
    'vscode.diff',
    tools.texts.show(`${release} (${old}).yaml`, sides.before, session),
    tools.texts.show(`${release} (${t('after apply')}).yaml`, values + sides.after, session),
    t('{0}: {1} ↔ after apply', release, old),
    { preview: true, viewColumn: editorColumn() },
  );
}

/** True unless an upgrade in the lab would write the objects that the release has already. */
export async function hasUnappliedEdits(tools: ChartTools, lab: ClusterSession, chart: ChartSource): Promise<boolean> {
  const source = begin(lab, chart);
  const sides = await whileRendering(source, () => tools.runJob(placeOfJob(lab, source), 'compareRelease', source));
  return 'failure' in sides || sides.before !== sides.after;
}

/** Asks the user, and then uninstalls the release. That needs no chart that renders. */
export async function deleteChart(tools: ChartTools, session: ClusterSession, chart: ChartSource): Promise<void> {
  const source = begin(session, chart);
  if (session.other !== undefined) {
    await spareRelease(session, source, 'uninstall');
    const files = await renderWithoutRelease(tools, session, source, 'definition');
    if (files === undefined) return;
    await spareReleaseObjects(session, files);
    return tools.manifests.remove(session, files);
  }

  const { release, namespace } = source;
  const place = placeOfJob(session, source);
  const removal = await tools.runJob(place, 'prepareRemoval', release);
  if (removal === undefined) throw new Error(t('There is no release {0} in the namespace {1}.', release, namespace));
  const { last, deleted, kept } = removal;
  const { name: chartName, version: chartVersion } = last.chart.metadata;
  const lines = [
    ...(await sayDeleteLosses(session, deleted)),
    deleted.length > 0 && t('Deleted: {0}', listObjects(deleted)),
    kept.length > 0 && t('Kept by their resource policy: {0}', listObjects(kept)),
    t('Its history and its supplied values are deleted too, so no rollback is possible.'),
  ];
  const facts = [
    `${chartName}-${chartVersion}`,
    t('Namespace {0}', namespace),
    t('revision {0}', last.version),
    last.info.status,
  ];
  const detail = `${facts.join(' · ')}\n\n${lines.filter(Boolean).join('\n')}`;
  if (!(await agrees({ message: t('Uninstall the release {0}?', release), detail, yes: t('Delete') }))) return;

  const hasHooks = last.hooks?.some(({ events }) => events.includes('pre-delete') || events.includes('post-delete'));
  await whileWriting(t('Uninstalling {0}', release), hasHooks === true, (signal) =>
    tools.runJob({ ...place, command: 'helm uninstall', signal }, 'removeRelease', last),
  ).finally(() => tools.language.clusterChanged());
  tell(t('Release {0} uninstalled', release));
}

function begin(session: ClusterSession, source: ChartSource): PlacedChart {
  requireTrust();
  keepLessonsInLab(session, [{ uri: fileUri(path.join(source.folder, 'Chart.yaml')) }]);
  return placeChart(session, source);
}

/** Undefined if the chart can't be rendered. The user has been told then. */
async function renderWithoutRelease(
  { runJob, texts }: ChartTools,
  session: ClusterSession,
  source: PlacedChart,
  leftOut?: ReleaseObject['role'],
): Promise<readonly ManifestInFile[] | undefined> {
  const rendered = await whileRendering(source, () => runJob(placeOfJob(session, source), 'renderInstall', source));
  if ('objects' in rendered)
    return manifestsOfRelease(
      texts,
      source,
      rendered.objects.filter(({ role }) => role !== leftOut),
    );
  await showRenderFailure(source, rendered.failure);
  return undefined;
}
