import { type Message, message } from '../../base/index.ts';
import { isSameObject, type RunChoice } from '../../formats/messages/index.ts';
import {
  claimsLostByScaling,
  describeDeleteLosses,
  describeRecreation,
  describeRemedies,
  listConcerns,
  type PlanConcern,
  refusalHeadline,
  type Step,
  titleOfRef,
} from '../apply/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import type { RunItem } from '../plan/run-items.ts';
import { nameOfPath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import { concernsOfRelease, listObjects } from '../release/release-concerns.ts';
import { askChoice, describeError, failRun, joinLines, type Run } from '../run/run.ts';
import { missingNamespacesOf, type RunPlan } from '../plan/plan-run.ts';
import { placeOfItem } from '../plan/refusals.ts';
import type { Part } from '../render/part.ts';
import { forgetValues } from '../render/render-parts.ts';
import { concernOfAdoption, concernOfOtherProjects, concernOfOtherRelease } from '../plan/takeovers.ts';
import { takesBack } from '../plan/taken-back.ts';

/** Asks one question, and resolves with the flag of the answer. */
type Ask = (text: Message, details: readonly Message[], ...choices: readonly RunChoice[]) => Promise<string>;

type MakePlan = (parts: readonly Part[]) => Promise<RunPlan>;

/** Makes a plan of the parts, and resolves with what the user has agreed to. */
type AskAboutPlan = (makePlan: MakePlan, parts: readonly Part[]) => Promise<RunPlan>;

/** Asks what Apply asks, and about the objects that have left the sources. A second plan repeats no question. */
export function createQuestioner(run: Run, project: ProjectFiles): AskAboutPlan {
  const answers = new Map<string, string>();
  const ask: Ask = async (text, details, ...choices) => {
    const key = JSON.stringify([text, details, choices]);
    const flag = answers.get(key) ?? (await askChoice(run, text, details, choices)).flag;
    answers.set(key, flag);
    return flag;
  };

  const askAbout = async (
    makePlan: MakePlan,
    parts: readonly Part[],
    agreed: readonly Part['source'][] = [],
  ): Promise<RunPlan> => {
    const plan = await makePlan(parts);
    const releases = [...plan.releases].filter(([part]) => plan.changed.has(part));
    for (const prepared of plan.releases.values())
      await confirm(ask, await concernOfOtherRelease(run, plan, prepared), '--yes');
    for (const [part, prepared] of releases) {
      if ((await askAboutHiddenEdits(ask, prepared)) !== '--reset-values') continue;
      const { hiding, changes } = prepared.values;
      // If no other values change, this answer is the one for the changed values too.
      return askAbout(
        makePlan,
        await forgetValues(run, parts, part, hiding),
        changes.length === 0 ? [...agreed, part.source] : agreed,
      );
    }

    if (run.cluster.isShared) await confirm(ask, await concernOfAdoption(run, project, plan), '--take-ownership');
    else await confirm(ask, await concernOfOtherProjects(run, project, plan), '--yes');
    await askAboutRefusals(ask, plan);
    const concerns = await concernsOf(plan);
    for (const concern of concerns) if (!concern.isHarmless) await confirm(ask, concern, concern.flag);
    for (const [{ source }, prepared] of releases)
      await askAboutRelease(run, ask, plan, prepared, agreed.includes(source));
    await askAboutRecreatedData(run, ask, plan);
    await askAboutScaledData(run, ask, plan);
    const offered = await askAboutLeftovers(run, ask, plan);
    for (const concern of concerns) if (concern.isHarmless) await confirm(ask, concern, concern.flag);
    return { ...plan, leftovers: { ...plan.leftovers, offered } };
  };
  return askAbout;
}

const nameOf = ({ ref }: Step): string => titleOfRef(ref);

async function confirm(ask: Ask, concern: PlanConcern | undefined, flag: string): Promise<void> {
  if (concern !== undefined) await ask(concern.headline, concern.lines, { title: concern.button, flag });
}

async function askAboutRefusals(ask: Ask, { apply, items }: RunPlan): Promise<void> {
  const refused = apply.steps.filter((step) => step.type === 'refused');
  const remedies = describeRemedies(apply, nameOf);
  if (refused[0] === undefined || remedies === undefined) return;
  const headline = refusalHeadline(nameOf(refused[0]), refused.length, items.length);
  const reasons = refused.flatMap((step) => describeRecreation(step, nameOf(step)) ?? describeError(step.error));
  await confirm(ask, { ...remedies, headline, lines: [...reasons, ...remedies.lines] }, '--force');
}

function concernsOf(plan: RunPlan): ReturnType<typeof listConcerns<RunItem>> {
  const { apply } = plan;
  const asked = {
    ...apply,
    steps: apply.steps.filter((step) => !takesBack(step)),
    duplicates: apply.steps.filter(({ item }) => plan.duplicates.includes(item)),
    newNamespaces: missingNamespacesOf(plan),
  };
  return listConcerns<RunItem>(asked, {
    nameOf,
    async placeOf({ item }) {
      const { file = item.part.source.folder, line = 1 } = (await placeOfItem(item)) ?? {};
      return message('{0}, line {1}', nameOfPath(file), line);
    },
  });
}

/** Resolves with undefined if there is none. */
async function askAboutHiddenEdits(ask: Ask, prepared: PreparedRelease): Promise<string | undefined> {
  const concern = concernsOfRelease(prepared, []).find(({ type }) => type === 'hidden');
  if (concern === undefined) return undefined;
  const upgrade = { title: message('Upgrade'), flag: '--yes' };
  if (prepared.values.hiding.length === 0) return ask(concern.headline, concern.lines, upgrade);
  const reset = { title: message('Use values.yaml'), flag: '--reset-values' };
  const effect = message(
    '{0}: {1}',
    reset.title,
    message('Drops these supplied values, unless a file of the target has them, and upgrades.'),
  );
  return ask(concern.headline, [...concern.lines, effect], upgrade, reset);
}

async function askAboutRelease(
  run: Run,
  ask: Ask,
  plan: RunPlan,
  prepared: PreparedRelease,
  hasAgreedValues: boolean,
): Promise<void> {
  const title = prepared.draft.base === undefined ? message('Install') : message('Upgrade');
  for (const { type, headline, lines } of concernsOfRelease(prepared, [])) {
    if (type === 'hidden' || type === 'namespace' || (type === 'values' && hasAgreedValues)) continue;
    if (type !== 'deleted') await ask(headline, lines, { title, flag: '--yes' });
    else
      await confirmDeletion(
        run,
        ask,
        { headline, lines: describeDeleted(plan, prepared), button: title },
        prepared.deleted,
      );
  }
}

function describeDeleted({ skipped }: RunPlan, { deleted }: PreparedRelease): readonly Message[] {
  const leftOut = deleted.filter((ref) => skipped.some((object) => isSameObject(object.ref, ref)));
  const dropped = deleted.filter((ref) => !leftOut.includes(ref));
  return [
    ...(dropped.length > 0
      ? [message('Deleted, because the chart no longer has them: {0}', listObjects(dropped))]
      : []),
    ...(leftOut.length > 0 ? [message('Deleted, because they are left out: {0}', listObjects(leftOut))] : []),
  ];
}

/** A StatefulSet can delete the claims of the pods that it no longer wants. */
async function askAboutScaledData(run: Run, ask: Ask, { apply }: RunPlan): Promise<void> {
  if (!run.cluster.isShared) return;
  const refs = apply.steps.flatMap((step) => {
    const { live, body } = step.item;
    // The dry run also knows the default of a field that the manifest has dropped.
    const next = step.type === 'accepted' ? step.sent.object : body;
    return step.ref.kind === 'StatefulSet' && live !== undefined ? claimsLostByScaling(live, next) : [];
  });
  if ((await describeDeleteLosses(run.cluster, refs)).length === 0) return;
  const headline = message('This run scales a StatefulSet down, which deletes claims.');
  await confirmDeletion(run, ask, { headline, lines: [], button: message('Delete') }, refs);
}

/** Helm deletes a hook before it creates it, and a recreated workload may own claims. */
async function askAboutRecreatedData(run: Run, ask: Ask, { apply }: RunPlan): Promise<void> {
  const refs = apply.steps.flatMap((step) => {
    const isRecreated = step.item.deletesFirst || (step.type === 'refused' && step.remedy?.type === 'recreate');
    return isRecreated && step.item.live !== undefined ? step.ref : [];
  });
  if (!run.cluster.isShared || (await describeDeleteLosses(run.cluster, refs)).length === 0) return;
  const headline = message('This run deletes objects, and creates them again.');
  await confirmDeletion(run, ask, { headline, lines: [], button: message('Delete and Recreate') }, refs);
}

/** For a deletion without which the run can't go on. */
async function confirmDeletion(run: Run, ask: Ask, concern: PlanConcern, refs: readonly ObjectRef[]): Promise<void> {
  const losses = await describeDeleteLosses(run.cluster, refs);
  const needsPerson = run.cluster.isShared && losses.length > 0;
  if (needsPerson && run.request.isAfterSave)
    failRun(
      joinLines(concern.headline, ...losses, message('A save deletes no data. To be asked, start the run yourself.')),
    );
  await ask(concern.headline, [...concern.lines, ...losses], {
    title: concern.button,
    flag: '--prune',
    ...(needsPerson && { needsPerson }),
  });
}

/** Resolves with the objects to delete. */
async function askAboutLeftovers(run: Run, ask: Ask, { leftovers }: RunPlan): Promise<RunPlan['leftovers']['offered']> {
  const { offered, inUse } = leftovers;
  const keep = (refs: typeof offered, text: Message): void => {
    for (const { uid = '' } of refs) run.host.kept.add(uid);
    if (refs.length > 0) run.onEvent({ type: 'note', text });
  };
  keep(
    inUse,
    message('No longer in the sources, and kept because other objects would go too: {0}', listObjects(inUse)),
  );
  if (offered.length === 0) return [];

  const names = offered.map((ref) =>
    message('{0}', ref.namespace === undefined ? titleOfRef(ref) : `${ref.kind} ${ref.namespace}/${ref.name}`),
  );
  const losses = await describeDeleteLosses(run.cluster, offered);
  const needsPerson = run.cluster.isShared && losses.length > 0;
  if (needsPerson && run.request.isAfterSave) {
    // They are not marked as kept, so that the user's next run asks.
    run.onEvent({ type: 'note', text: message('No longer in the sources, and kept: {0}', listObjects(offered)) });
    return [];
  }
  const answer = await ask(
    message('Delete the objects that are no longer in the sources?'),
    [...names, ...losses],
    // Enter takes the first one.
    { title: message('Keep'), flag: '--prune=false' },
    { title: message('Delete'), flag: '--prune', ...(needsPerson && { needsPerson }) },
  );
  if (answer === '--prune') return offered;
  keep(offered, message('No longer in the sources, and kept: {0}', listObjects(offered)));
  return [];
}
