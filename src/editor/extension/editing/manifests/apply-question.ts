import * as vscode from 'vscode';
import { type Message, messageOf, message as toMessage, say, shortText } from '../../../../base/index.ts';
import { StatusError } from '../../../../kubernetes/api/index.ts';
import {
  type ApplyPlan,
  concernLinesMax,
  describeOutages,
  describeRecreation,
  describeRemedies,
  isChange,
  listConcerns,
  namesCharactersMax,
  reasonCharactersMax,
  refusalHeadline,
  type RefusedStep,
  type Step,
} from '../../../../project/apply/index.ts';
import type { ExplainedProblem } from '../../../language/index.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import type { LanguageService } from '../language/language-service.ts';
import { placeOfField } from '../targets/place-of-field.ts';
import { explainRefusal, type PlacedProblem } from './explain-refusal.ts';
import { type ManifestInFile, titleOf } from './manifest-in-file.ts';
import type { FileItem } from './plan-items.ts';
import type { Skipped } from './read-manifests.ts';
import { describeSkipped } from './skipped-notice.ts';

/** What the user has to know of a plan, in the user's language. */
export interface PlanQuestion {
  readonly message: string;
  readonly paragraphs: readonly string[];
  /** Where the first problem is. The first line is 0. */
  readonly place: Place | undefined;
  /** The button that writes all that is not refused. Undefined if that is nothing. */
  readonly proceed: string | undefined;
  /** True if the apply only has to create something more. */
  readonly isHarmless: boolean;
  /** The button that uses the remedies. */
  readonly cure: string | undefined;
}

type Place = Pick<ManifestInFile, 'uri'> & { readonly start: ExplainedProblem['range']['start'] };

/** One kind of thing that the user has to agree to. */
interface Concern {
  readonly headline: string;
  readonly lines: readonly string[];
  readonly button: string | undefined;
  readonly place?: Place;
  readonly isHarmless?: true;
}

/** Undefined if the plan can be written without a question. isWhole: the objects can't be applied in part. */
export async function questionOfPlan(
  language: LanguageService,
  plan: ApplyPlan<FileItem>,
  skipped: readonly Skipped[],
  isWhole: boolean,
): Promise<PlanQuestion | undefined> {
  const refusal = await refusalsOf(language, plan, isWhole);
  // The gravest comes first, and gives the question its title and its button.
  const concerns = [
    refusal,
    skippedOf(plan, skipped),
    await serverErrorsOf(language, plan),
    ...(await concernsOf(language, plan)),
  ].filter((concern) => concern !== undefined);
  const [first] = concerns;
  if (first === undefined) return undefined;

  const remedies = describeRemedies(plan, nameOf);
  const cure = remedies && { button: say(remedies.button, t), loss: sayLines(remedies.lines).join('\n') };
  const paragraphs = concerns.map(({ lines }) => lines.join('\n'));
  if (refusal?.button !== undefined) paragraphs.splice(1, 0, `${refusal.button}: ${partialText(plan)}`);
  return {
    message: first.headline,
    paragraphs: cure === undefined ? paragraphs : [...paragraphs, `${cure.button}: ${cure.loss}`],
    place: first.place,
    proceed: first.button,
    isHarmless: first.isHarmless === true,
    cure: cure?.button,
  };
}

async function refusalsOf(
  language: LanguageService,
  { steps }: ApplyPlan<FileItem>,
  isWhole: boolean,
): Promise<Concern | undefined> {
  const refused = steps.filter((step) => step.type === 'refused');
  const [first] = refused;
  if (first === undefined) return undefined;
  const { uri, range } = await explain(language, first.item.file, first.error);
  const reasons = await Promise.all(refused.slice(0, concernLinesMax).map((step) => describeRefusal(language, step)));
  return {
    headline: say(refusalHeadline(nameOf(first), refused.length, steps.length), t),
    lines: refused.length > concernLinesMax ? [...reasons, '…'] : reasons,
    button: isWhole || refused.length === steps.length ? undefined : t('Apply the Rest'),
    place: { uri, start: range.start },
  };
}

async function describeRefusal(language: LanguageService, step: RefusedStep<FileItem>): Promise<string> {
  const { item, error, clash, remedy } = step;
  const sentenceOf = async (cause: unknown): Promise<string> => {
    const { uri, range, message } = await explain(language, item.file, cause);
    const [words = ''] = translateServerTexts(message, 'server').split('\n'); // Kubernetes' own words follow
    const sentence = clash === undefined ? shortText(words, reasonCharactersMax) : say(clash, t);
    const where = uri === item.file.uri ? nameOf(step) : `${nameOf(step)} · ${vscode.workspace.asRelativePath(uri)}`;
    return `${t('{0}, line {1}', where, range.start.line + 1)}: ${sentence}`;
  };
  const recreation = describeRecreation(step, nameOf(step));
  if (recreation !== undefined) return sayLines(recreation).join('\n');
  const own = await sentenceOf(error);
  const ofNewObject = remedy?.type === 'blocked' ? await sentenceOf(remedy.error) : own;
  return ofNewObject === own ? own : `${own}\n${t('A new object would be refused too.')} ${ofNewObject}`;
}

async function explain(language: LanguageService, file: ManifestInFile, error: unknown): Promise<PlacedProblem> {
  const [problem] = await explainRefusal(language, file, error);
  return problem ?? { uri: file.uri, text: file.text, range: file.manifest.titleRange, message: '' };
}

function partialText({ steps, outages }: ApplyPlan<FileItem>): string {
  const rest = steps.filter(({ type }) => type !== 'refused').map(nameOf);
  const text = t(
    'Only this is applied: {0}. An app can stop working when a part of it is applied.',
    shortText(rest.join(', '), namesCharactersMax),
  );
  return [text, ...sayLines(describeOutages(outages))].join('\n');
}

function skippedOf({ steps }: ApplyPlan<FileItem>, skipped: readonly Skipped[]): Concern | undefined {
  const [first] = skipped;
  if (first === undefined) return undefined;
  const lines = skipped.map((entry) => {
    const above = steps.find(
      ({ item: { file } }) => file.uri.toString() === entry.uri.toString() && entry.after === file.manifest.index,
    );
    const own = shortText(describeSkipped(entry), reasonCharactersMax);
    if (above === undefined) return own;
    return `${own} ${t('If it is a part of {0}, remove the "---" above it. Otherwise that object loses these fields.', nameOf(above))}`;
  });
  return {
    headline: t('Not everything can be applied.'),
    lines: firstOf(lines),
    button: t('Apply the Rest'),
    place: { uri: first.uri, start: { line: (first.line ?? 1) - 1, character: 0 } },
  };
}

/** For example, a webhook does not answer. That matters only if other objects would be written without this one. */
async function serverErrorsOf(language: LanguageService, { steps }: ApplyPlan<FileItem>): Promise<Concern | undefined> {
  const failing = steps
    .filter((step) => step.type === 'unknown')
    .filter(({ error }) => error instanceof StatusError && error.code >= 500);
  const [first] = failing;
  if (first === undefined || !steps.some(isChange)) return undefined;
  return {
    headline: t('The dry run of {0} has failed, so its apply may fail too.', nameOf(first)),
    lines: firstOf(failing.map((step) => `${nameOf(step)}: ${shortText(messageOf(step.error), reasonCharactersMax)}`)),
    button: t('Apply Anyway'),
    place: await placeOf(language, first),
  };
}

async function concernsOf(language: LanguageService, plan: ApplyPlan<FileItem>): Promise<readonly Concern[]> {
  const listed = await listConcerns(plan, {
    nameOf,
    async placeOf(step) {
      const { uri, start } = await placeOf(language, step);
      return toMessage('{0}, line {1}', uri.path.split('/').at(-1) ?? '', start.line + 1);
    },
  });
  return Promise.all(
    listed.map(async ({ headline, lines, button, step, isHarmless }) => ({
      headline: say(headline, t),
      lines: sayLines(lines),
      button: say(button, t),
      ...(step && { place: await placeOf(language, step) }),
      ...(isHarmless && { isHarmless }),
    })),
  );
}

const sayLines = (lines: readonly Message[]): readonly string[] => lines.map((line) => say(line, t));

const nameOf = ({ item }: Step<FileItem>): string => titleOf(item.file);

/** Where an object begins. For a rendered one that is its origin, if it is known. */
async function placeOf(language: LanguageService, { item }: Step<FileItem>): Promise<Place> {
  const { uri, manifest, source } = item.file;
  const origin = source && (await placeOfField(language, source, manifest, []));
  return origin === undefined
    ? { uri, start: manifest.titleRange.start }
    : { uri: origin.uri, start: origin.range.start };
}

const firstOf = (lines: readonly string[]): readonly string[] =>
  lines.length > concernLinesMax ? [...lines.slice(0, concernLinesMax), `… +${lines.length - concernLinesMax}`] : lines;
