import path from 'node:path';
import * as vscode from 'vscode';
import { appliedStampOf } from '../../../../tools/kubectl/index.ts';
import { sayError } from '../../../../base/index.ts';
import { hasReason } from '../../../../kubernetes/api/index.ts';
import {
  type ApplyPlan,
  planApply,
  provideMissing,
  readLabOpenPorts,
  type WriteOptions,
  writePlan,
  type Written,
} from '../../../../project/apply/index.ts';
import { installKind, missingAddOn } from '../../cluster/apply/install-kind.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { type Action, agrees, type Choice } from '../../ui/ask.ts';
import { showDocument } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { hideErrorToasts } from '../../ui/notifications.ts';
import { toVsCodeRange } from '../language/language-service.ts';
import { rememberAppliedFile } from './applied-files.ts';
import { type ApplyOutcome, tellOutcomes } from './apply-outcomes.ts';
import { type PlanQuestion, questionOfPlan } from './apply-question.ts';
import type { ApplyOptions, ApplyTools } from './apply-tools.ts';
import { refOfFile } from '../documents/manifest-ref.ts';
import { listManifests, type ManifestInFile, nameOrPlace, titleOf } from './manifest-in-file.ts';
import { type FileItem, itemOfFile, kubectlNameOf } from './plan-items.ts';
import { recordAppliedFiles } from './record-applied-files.ts';
import { reportRefusal } from './report-refusal.ts';
import { tellSkipped } from './skipped-notice.ts';
import { spareReleaseObjects } from './spare-releases.ts';

/** Beside the lines about problems, a dialog has room for so many objects. */
const listedBesideProblemsMax = 4;

/** Makes one plan, asks at most once, and then writes. Returns the outcomes in the order of the manifests. */
export async function applyManifests(
  session: ClusterSession,
  tools: ApplyTools,
  files: readonly ManifestInFile[],
  options: ApplyOptions,
): Promise<readonly ApplyOutcome[]> {
  const { skipped = [], writer, awaitsRefusal = false } = options;
  await spareReleaseObjects(session, files);
  const items = files.map((file) => ({
    ...itemOfFile(file),
    deletesFirst: options.replaced?.includes(file) ?? false,
    serverSideManager: writer?.fieldManager,
  }));
  const plan = await planApply(session, items, {
    // Another cluster takes no dry run without a command.
    command: session.other && 'kubectl apply --dry-run=server',
    keepsRefusals: awaitsRefusal,
    addOnOf: (kind) => missingAddOn(session, kind),
    ...(session.other === undefined && { readOpenPorts: (pod) => readLabOpenPorts(session, pod) }),
  });

  const outcomes = new Map<ManifestInFile, ApplyOutcome>();
  // In the lab, a refused manifest is sent too, so that a lesson and the timeline see the request.
  const refused = session.other === undefined && writer === undefined ? 'send' : 'skip';
  const isHopeless = files.length > 0 && plan.steps.every(({ type }) => type === 'refused') && !plan.afterRemedies;
  const asked = isHopeless ? [] : skipped.filter(({ isEmpty }) => !isEmpty);
  const results = (): readonly ApplyOutcome[] => files.flatMap((file) => outcomes.get(file) ?? []);
  try {
    if (isHopeless) await writeAndReport(session, session, tools, plan, { refused }, outcomes);
    else {
      const question = await questionOfPlan(tools.language, plan, asked, writer !== undefined);
      await askOnce(session, files, question, options.question?.(plan), (allowed, usesRemedies) =>
        writeAndReport(
          allowed,
          session,
          tools,
          plan,
          { ...options, refused: usesRemedies ? 'remedy' : refused },
          outcomes,
        ),
      );
    }
  } finally {
    if (outcomes.size > 0) void tellSkipped(skipped.filter((entry) => !asked.includes(entry)));
    tellOutcomes(results());
    tools.language.clusterChanged();
  }
  const tried = files.filter((file) => outcomes.has(file));
  await recordAppliedFiles(session, tried, results());
  return results();
}

/** Joins the plan's question, the caller's own, and the one for another cluster. Without any, it just runs. */
async function askOnce(
  session: ClusterSession,
  files: readonly ManifestInFile[],
  ofPlan: PlanQuestion | undefined,
  own: Action | undefined,
  run: (allowed: ClusterSession, usesRemedies: boolean) => Promise<void>,
): Promise<void> {
  if (session.other === undefined && ofPlan === undefined && own === undefined) return run(session, false);
  const list = listManifests(session, files, ofPlan && listedBesideProblemsMax);
  const action: Action = own ?? {
    message: files.length === 1 ? t('Apply {0}?', titleOf(files[0])) : t('Apply {0} objects?', files.length),
    ...(session.other && { detail: list }),
    yes: t('Apply'),
  };
  const lead = ofPlan?.isHarmless && own !== undefined ? undefined : ofPlan;
  const show = lead?.place && t('Show the Problem');
  const proceed = lead === undefined ? action.yes : lead.proceed;
  let answer: string | undefined;
  const choice: Choice = {
    message: lead?.message ?? action.message,
    detail: [...(ofPlan?.paragraphs ?? []), action.detail ?? []].flat().join('\n\n'),
    // Enter chooses the first button, so after a mistake that one changes nothing.
    choices: [show, proceed, lead?.cure, action.instead?.title].filter((title) => title !== undefined),
    isYes(given) {
      answer = given;
      if (given === action.instead?.title) action.instead?.onPick();
      return given === proceed || given === lead?.cure;
    },
  };

  const runAnswer = (allowed: ClusterSession) => run(allowed, answer !== undefined && answer === lead?.cure);
  try {
    if (session.other !== undefined) await session.asOneAction(choice, runAnswer);
    else if (await agrees(choice)) await runAnswer(session);
  } finally {
    if (lead?.place !== undefined && answer === show) {
      const { uri, start } = lead.place;
      await showDocument(await vscode.workspace.openTextDocument(uri), toVsCodeRange({ start, end: start }));
    }
  }
}

/** `allowed` may write without a further question. `session` lasts longer, and watches the refused objects. */
async function writeAndReport(
  allowed: ClusterSession,
  session: ClusterSession,
  tools: ApplyTools,
  plan: ApplyPlan<FileItem>,
  { refused, writer }: ApplyOptions & Pick<WriteOptions<FileItem>, 'refused'>,
  outcomes: Map<ManifestInFile, ApplyOutcome>,
): Promise<void> {
  hideErrorToasts();
  for (const { uri, manifest } of plan.steps.map(({ item }) => item.file)) {
    tools.problems.clear(uri, manifest.index);
    tools.refused.removeOfFile(uri, manifest.index);
  }
  const installAddOn: WriteOptions<FileItem>['installAddOn'] = ({ kind }) => installKind(allowed, kind);
  if (writer !== undefined) {
    await provideMissing(allowed, plan, { installAddOn });
    const forcesConflicts = plan.steps.some((step) => step.type === 'accepted' && step.conflict !== undefined);
    return writer.write(allowed, { forcesConflicts });
  }
  await writePlan(allowed, plan, {
    refused,
    installAddOn,
    commandOf: ({ file: { source, uri } }) =>
      source?.type === 'kustomization'
        ? `kubectl apply -k ${path.basename(source.folder)}`
        : `kubectl apply -f ${path.basename(uri.path)}`,
    recreate: (recreation) => tools.recreations.run(allowed, recreation),
    async onWritten(written) {
      outcomes.set(written.step.item.file, await outcomeOf(session, tools, written));
    },
  });
}

/** Also marks a failure on its line. */
async function outcomeOf(
  session: ClusterSession,
  tools: ApplyTools,
  written: Written<FileItem>,
): Promise<ApplyOutcome> {
  const { file } = written.step.item;
  const ref = refOfFile(file, session);
  if (written.result !== 'failed') {
    const { result, warning, serverWarnings, object } = written;
    const stamp = object && appliedStampOf(object);
    tools.refused.remove(ref);
    rememberAppliedFile(ref, file.uri);
    return { name: kubectlNameOf(file), result, serverWarnings, stamp, ...(warning === undefined ? {} : { warning }) };
  }

  const { error } = written;
  const failed = { name: nameOrPlace(file, '/'), result: 'failed', uri: file.uri } as const;
  if (error instanceof vscode.CancellationError) return { ...failed, message: t('cancelled') };
  if (tools.warnOfOutage()) {
    // A request that no API server has taken is lost for good, and the warning says all.
    if (hasReason(error, 'ServiceUnavailable')) return failed;
    return { ...failed, message: t('It may still be applied when the quorum is back.') };
  }
  const found = await reportRefusal(session, tools.problems, file, error);
  if (file.manifest.header.name !== undefined) tools.refused.add(session, ref, file, found);
  return {
    ...failed,
    uri: found[0]?.uri ?? file.uri,
    message: found[0]?.message ?? sayError(error, t),
    range: found[0]?.range,
  };
}
