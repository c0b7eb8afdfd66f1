import path from 'node:path';
import { jsonEqual, MessageError, say, shortText } from '../../../../base/index.ts';
import { type AppliedFile, appliedFilesPath, limitAppliedFiles } from '../../../../formats/messages/index.ts';
import { StatusError } from '../../../../kubernetes/api/index.ts';
import { recordOf } from '../../../../tools/kubectl/index.ts';
import type { ApplyPlan } from '../../../../project/apply/index.ts';
import {
  concernOfOrigin,
  concernsOfRelease,
  findReleaseOrigin,
  isUnchanged,
  type PreparedRelease,
  type ReleaseConcern,
  refusalOfRelease,
} from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { Action } from '../../ui/ask.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { listedDisk } from '../../ui/listed-disk.ts';
import { fileUri } from '../../ui/local-files.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import { sayDeleteLosses } from '../manifests/delete-manifests.ts';
import type { FileItem } from '../manifests/plan-items.ts';
import { isInSolutions, readAppliedSources } from '../manifests/record-applied-files.ts';
import {
  type ChartTools,
  manifestsOfRelease,
  type PendingEdit,
  type PlacedChart,
  placeOfJob,
  whileRendering,
  whileWriting,
} from './chart-tools.ts';
import { showRenderFailure } from '../targets/show-render-failure.ts';

/** A dialog on a laptop has room for so many lines of one concern. */
const linesMax = 8;
const keysCharactersMax = 200;

/**
 * Installs or upgrades the chart's release in the lab, after one plan and at most one question. `shown` is an earlier
 * plan, at whose question the user has chosen to drop the values that hide an edit of values.yaml.
 */
export async function applyRelease(
  tools: ChartTools,
  lab: ClusterSession,
  source: PlacedChart,
  edit?: PendingEdit,
  shown?: PreparedRelease,
): Promise<void> {
  const prepared = await whileRendering(source, () =>
    tools.runJob(placeOfJob(lab, source, edit?.texts), 'prepareRelease', source, shown?.values.hiding ?? []),
  );
  if ('failure' in prepared) return showRenderFailure(source, prepared.failure);
  const refusal = refusalOfRelease(prepared);
  if (refusal !== undefined) throw new MessageError(refusal);

  const files = manifestsOfRelease(tools.texts, prepared.source, prepared.objects);
  const hooks = files.filter((_, index) => prepared.objects[index]?.role === 'hook');
  const losses = await sayDeleteLosses(lab, prepared.deleted);
  const origin = await concernsOfOrigin(lab, prepared);
  let isSame = false;
  let dropsHiding = false;
  await tools.manifests.apply(lab, files, {
    replaced: hooks,
    question(plan) {
      checkVerdicts(plan);
      isSame = prepared.isSame && plan.steps.every((step) => hooks.includes(step.item.file) || isUnchanged(step));
      const concerns = [...origin, ...concernsOfRelease(prepared, namespacesOf(plan))].filter(
        (each) => !isAgreed(each, shown),
      );
      return questionOf(prepared, concerns, losses, () => (dropsHiding = true));
    },
    writer: {
      fieldManager: 'helm',
      write(_, { forcesConflicts }) {
        const send = () =>
          (isSame ? keep(tools, lab, source, prepared) : write(tools, lab, source, prepared, forcesConflicts)).finally(
            () => recordSource(lab, prepared),
          );
        return edit === undefined ? send() : edit.around(send);
      },
    },
  });
  if (dropsHiding) await applyRelease(tools, lab, source, edit, prepared);
}

/** Empty unless the release may be that of another project. */
async function concernsOfOrigin(lab: ClusterSession, prepared: PreparedRelease): Promise<readonly ReleaseConcern[]> {
  const origin = await findReleaseOrigin(listedDisk, prepared, await readAppliedSources(lab));
  const concern = concernOfOrigin(prepared, origin, (folder) => folder);
  return concern === undefined ? [] : [concern];
}

/** A release is written whole or not at all, so a server that gives no verdict stops the apply. */
function checkVerdicts({ steps }: ApplyPlan<FileItem>): void {
  for (const step of steps)
    if (step.type === 'unknown' && step.error instanceof StatusError && step.error.code >= 500)
      throw new Error(`${step.ref.kind} ${step.ref.name}: ${step.error.message}`);
}

const namespacesOf = ({ newNamespaces, steps }: ApplyPlan<FileItem>): readonly string[] => [
  ...newNamespaces,
  ...steps.flatMap(({ ref }) => (ref.kind === 'Namespace' ? ref.name : [])),
];

/** The earlier question has named the changes of values. What follows from them, such as a deletion, may be new. */
function isAgreed(concern: ReleaseConcern, shown: PreparedRelease | undefined): boolean {
  if (shown === undefined) return false;
  const known = concernsOfRelease(shown, []).flatMap(({ lines }) => lines);
  return concern.type === 'values' || concern.lines.every((line) => known.some((each) => jsonEqual(each, line)));
}

function questionOf(
  { draft, values }: PreparedRelease,
  concerns: readonly ReleaseConcern[],
  losses: readonly string[],
  dropHiding: () => void,
): Action | undefined {
  const [first] = concerns;
  if (first === undefined) return undefined;
  const paragraphs = concerns.map(({ type, lines }) => {
    const said = lines.map((line) => say(line, t));
    const rest = said.length > linesMax ? [t('… and {0} more. Diff lists them all.', said.length - linesMax)] : [];
    const heading = type === 'values' ? [t('Supplied values that change:')] : [];
    return [...heading, ...said.slice(0, linesMax), ...rest, ...(type === 'deleted' ? losses : [])].join('\n');
  });
  const useDefaults = t('Use values.yaml');
  const canDrop = values.hiding.length > 0;
  if (canDrop)
    paragraphs.push(
      `${useDefaults}: ${t('Drops these supplied values, unless a file of the target has them, and upgrades.')}`,
    );
  else if (values.kept.length > 0) paragraphs.push(keptText(values.kept));
  return {
    message: say(first.headline, t),
    detail: paragraphs.join('\n\n'),
    yes: draft.base === undefined ? t('Install') : t('Upgrade'),
    instead: canDrop ? { title: useDefaults, onPick: dropHiding } : undefined,
  };
}

const keptText = (keys: readonly string[]): string =>
  t('Other supplied values stay: {0}', shortText(keys.join(', '), keysCharactersMax));

async function keep(
  { runJob }: ChartTools,
  lab: ClusterSession,
  source: PlacedChart,
  prepared: PreparedRelease,
): Promise<void> {
  const { draft, values } = prepared;
  await runJob(placeOfJob(lab, source), 'keepRelease', draft);
  const unchanged = t('Release {0} is unchanged, at revision {1}', source.release, draft.release.version - 1);
  tell(values.kept.length === 0 ? unchanged : `${unchanged} · ${keptText(values.kept)}`);
}

async function write(
  { runJob }: ChartTools,
  lab: ClusterSession,
  source: PlacedChart,
  { draft, objects }: PreparedRelease,
  forcesConflicts: boolean,
): Promise<void> {
  const { name, version } = draft.release;
  const isInstall = draft.base === undefined;
  const warnings: string[] = [];
  const place = {
    ...placeOfJob(lab, source),
    command: isInstall ? 'helm install' : 'helm upgrade',
    onWarning: (text: string) => void warnings.push(translateServerTexts(text.trim(), 'server')),
  };
  const hasHooks = objects.some(({ role }) => role === 'hook');
  await whileWriting(isInstall ? t('Installing {0}', name) : t('Upgrading {0}', name), hasHooks, (signal) =>
    runJob({ ...place, signal }, 'writeRelease', draft, { forcesConflicts }),
  );
  tell(isInstall ? t('Release {0} installed', name) : t('Release {0} upgraded to revision {1}', name, version));
  if (warnings.length > 0)
    void showWarning(t('Applied, with a warning from the API server: {0}', warnings.join(' · ')));
}

/** Tells the lab where the objects came from, as the built-in helm does. Never rejects. */
async function recordSource(lab: ClusterSession, { source, objects, draft }: PreparedRelease): Promise<void> {
  const { name, namespace } = draft.release;
  const file: AppliedFile = {
    id: JSON.stringify([namespace, name]),
    name: path.basename(source.folder),
    text: '', // the report reads the chart itself
    namespace,
    objects: objects.map(({ ref }) => recordOf(ref)),
    error: '',
    appliedAtMs: Math.floor(lab.clock.nowMs()),
    isSolution: await isInSolutions(fileUri(path.join(source.folder, 'Chart.yaml'))),
    source,
  };
  await lab.transport.post(appliedFilesPath, limitAppliedFiles([file])).catch(() => undefined); // the lab is stopped
}
