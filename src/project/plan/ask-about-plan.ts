import { type Message, message } from '../../base/index.ts';
import type { RunChoice, RunQuestion } from '../../formats/messages/index.ts';
import {
  concernOfAddOn,
  concernOfConflicts,
  concernOfDuplicates,
  concernOfNamespaces,
  concernOfOutages,
  describeDeleteLosses,
  describeRecreation,
  describeRemedies,
  type PlanConcern,
  refusalHeadline,
  type Step,
  titleOfRef,
} from '../apply/index.ts';
import { nameOfPath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import { concernsOfRelease, listObjects } from '../release/release-concerns.ts';
import { cancelRun, describeError, type Run } from '../run/run.ts';
import type { RunPlan } from './plan-run.ts';
import { placeOfItem } from './refusals.ts';
import type { Part } from '../render/part.ts';
import { forgetValues } from '../render/render-parts.ts';
import { concernOfOtherProjects, concernOfOtherRelease } from './takeovers.ts';
import { takesBack } from './taken-back.ts';

/** Asks one question, and resolves with the flag of the answer. */
type Ask = (text: Message, details: readonly Message[], ...choices: readonly RunChoice[]) => Promise<string>;

type MakePlan = (parts: readonly Part[]) => Promise<RunPlan>;

/** Makes a plan of the parts, and resolves with what the user has agreed to. */
type AskAboutPlan = (makePlan: MakePlan, parts: readonly Part[]) => Promise<RunPlan>;

/** Asks what Apply asks, and about the objects that have left the sources. A second plan repeats no question. */
export function createQuestioner(run: Run, project: ProjectFiles): AskAboutPlan {
  const answers = new Map<string, string>();
  const ask: Ask = async (text, details, ...choices) => {
    const question: RunQuestion = { type: 'choice', text, details, choices };
    const key = JSON.stringify(question);
    run.signal.throwIfAborted();
    const flag = answers.get(key) ?? choices[Number(await run.ask(question))]?.flag ?? cancelRun();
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

    await confirm(ask, await concernOfOtherProjects(run, project, plan), '--yes');
    await askAboutObjects(ask, plan);
    for (const [{ source }, prepared] of releases) await askAboutRelease(run, ask, prepared, agreed.includes(source));
    const offered = await askAboutLeftovers(run, ask, plan);
    await askAboutMissing(ask, plan);
    return { ...plan, leftovers: { ...plan.leftovers, offered } };
  };
  return askAbout;
}

const nameOf = ({ ref }: Step): string => titleOfRef(ref);

async function confirm(ask: Ask, concern: PlanConcern | undefined, flag: string): Promise<void> {
  if (concern !== undefined) await ask(concern.headline, concern.lines, { title: concern.button, flag });
}

async function askAboutObjects(ask: Ask, { apply, duplicates, items }: RunPlan): Promise<void> {
  const refused = apply.steps.filter((step) => step.type === 'refused');
  const remedies = describeRemedies(apply, nameOf);
  if (refused[0] !== undefined && remedies !== undefined) {
    const headline = refusalHeadline(nameOf(refused[0]), refused.length, items.length);
    const reasons = refused.flatMap((step) => describeRecreation(step, nameOf(step)) ?? describeError(step.error));
    await confirm(ask, { ...remedies, headline, lines: [...reasons, ...remedies.lines] }, '--force');
  } else await confirm(ask, concernOfOutages(apply.outages), '--yes');

  const placed = duplicates.map(async (item) => {
    const { file = item.part.source.folder, line = 1 } = (await placeOfItem(item)) ?? {};
    return { name: titleOfRef(item.ref), place: message('{0}, line {1}', nameOfPath(file), line) };
  });
  await confirm(ask, concernOfDuplicates(await Promise.all(placed)), '--yes');
  const steps = apply.steps.filter((step) => !takesBack(step));
  await confirm(ask, concernOfConflicts({ ...apply, steps }, nameOf), '--force-conflicts');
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
  { lab }: Run,
  ask: Ask,
  prepared: PreparedRelease,
  hasAgreedValues: boolean,
): Promise<void> {
  const button = prepared.draft.base === undefined ? message('Install') : message('Upgrade');
  for (const { type, headline, lines } of concernsOfRelease(prepared, [])) {
    if (type === 'hidden' || type === 'namespace' || (type === 'values' && hasAgreedValues)) continue;
    const losses = type === 'deleted' ? await describeDeleteLosses(lab, prepared.deleted) : [];
    await confirm(ask, { headline, lines: [...lines, ...losses], button }, type === 'deleted' ? '--prune' : '--yes');
  }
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
  const answer = await ask(
    message('Delete the objects that are no longer in the sources?'),
    [...names, ...(await describeDeleteLosses(run.lab, offered))],
    // Enter takes the first one.
    { title: message('Keep'), flag: '--prune=false' },
    { title: message('Delete'), flag: '--prune' },
  );
  if (answer === '--prune') return offered;
  keep(offered, message('No longer in the sources, and kept: {0}', listObjects(offered)));
  return [];
}

async function askAboutMissing(ask: Ask, plan: RunPlan): Promise<void> {
  for (const addOn of plan.apply.addOns) await confirm(ask, concernOfAddOn(addOn), '--yes');
  await confirm(ask, concernOfNamespaces(missingNamespacesOf(plan)), '--create-namespace');
}

/** The namespaces that neither the lab nor a source has. A release needs its own for its revisions. */
export function missingNamespacesOf({ apply, releases, items }: RunPlan): readonly string[] {
  const isInSources = (name: string): boolean => items.some(({ ref }) => ref.kind === 'Namespace' && ref.name === name);
  const ofReleases = [...releases.values()].flatMap(({ isNamespaceMissing, draft: { release } }) =>
    isNamespaceMissing && !isInSources(release.namespace) ? release.namespace : [],
  );
  return [...new Set([...apply.newNamespaces, ...ofReleases])];
}
