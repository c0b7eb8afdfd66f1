import * as vscode from 'vscode';
import { shortText } from '../../../../base/index.ts';
import type { ExplainedProblem } from '../../../language/index.ts';
import { problemsIn } from '../../cluster/apply/refused-fields.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { type LanguageService, toVsCodeRange } from '../../editing/language/language-service.ts';
import { dryRunAll } from '../../editing/manifests/dry-run-all.ts';
import type { Review } from '../../editing/manifests/manifest-actions.ts';
import { type ManifestInFile, titleOf } from '../../editing/manifests/manifest-in-file.ts';
import { ask } from '../../ui/ask.ts';
import { showDocument } from '../../ui/editor-column.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { findRemedy, type Remedy } from './apply-remedies.ts';
import type { Recreations } from './recreations.ts';

export interface ReviewTools {
  readonly language: LanguageService;
  readonly recreations: Pick<Recreations, 'run'>;
  /** The open lesson waits for a refused request, which a remedy would make impossible. */
  readonly awaitsRefusal: boolean;
}

/** A manifest that will fail. */
interface Failure {
  readonly file: ManifestInFile;
  readonly error: unknown;
  readonly remedy: Remedy;
}

/** A dialog on a laptop has room for so many failures, and so many characters of each. */
const failuresMax = 3;
const reasonCharactersMax = 300;
const namesCharactersMax = 200;

/**
 * Tries the manifests, and asks the user if only some of them would be applied, or if there is a remedy. If all fail, it
 * asks nothing, because the apply changes nothing and shows the errors.
 */
export async function reviewApply(
  session: ClusterSession,
  { language, recreations, awaitsRefusal }: ReviewTools,
  files: readonly ManifestInFile[],
): Promise<Review> {
  // Another cluster takes no dry run without a command.
  const runs = await dryRunAll(session, files, session.other && 'kubectl apply --dry-run=server');
  const failures: Failure[] = [];
  for (const run of runs.filter((each) => each.type === 'refused'))
    failures.push({
      ...run,
      remedy: awaitsRefusal ? { type: 'none' } : await findRemedy(session, recreations, run, files),
    });
  const [first] = failures;
  const rest = runs.filter(({ type }) => type !== 'refused').map(({ file }) => titleOf(file));
  const remedies = failures.flatMap(({ file, remedy }) => ('send' in remedy ? [{ file, ...remedy }] : []));
  // With another failure left, a remedy would end in a partial apply too.
  const isCurable = remedies.length === failures.length;
  if (first === undefined || (rest.length === 0 && !isCurable)) return { type: 'apply', remedies: new Map() };

  const show = t('Show the Problem');
  const anyway = t('Apply the Rest');
  const cure = remedies.some(({ type }) => type === 'recreate') ? t('Delete and Recreate') : t('Remove and Apply');
  const reasons = await Promise.all(failures.slice(0, failuresMax).map((failure) => describe(language, failure)));
  const partial = t(
    'Only this is applied: {0}. An app can stop working when a part of it is applied.',
    shortText(rest.join(', '), namesCharactersMax),
  );
  const message =
    failures.length === 1
      ? t('{0} can’t be applied.', titleOf(first.file))
      : t('{0} of {1} objects can’t be applied.', failures.length, files.length);
  const answer = await ask({
    message: session.other === undefined ? message : `${session.other.name}: ${message}`,
    detail: [
      [...reasons, ...(failures.length > failuresMax ? ['…'] : [])].join('\n'),
      ...(rest.length > 0 ? [`${anyway}: ${partial}`] : []),
      ...(isCurable ? [`${cure}: ${remedies.map(({ loss }) => loss).join('\n')}`] : []),
    ].join('\n\n'),
    // Enter chooses the first button, so that one changes nothing.
    choices: [show, ...(rest.length > 0 ? [anyway] : []), ...(isCurable ? [cure] : [])],
  });

  // The refused manifests are sent too, so that their errors are marked, and a lesson sees the request.
  if (answer === anyway) return { type: 'apply', remedies: new Map() };
  if (answer === cure) return { type: 'apply', remedies: new Map(remedies.map(({ file, send }) => [file, send])) };
  if (answer === show) await showFailure(language, first);
  return { type: 'cancel' };
}

async function describe(language: LanguageService, { file, error, remedy }: Failure): Promise<string> {
  const sentenceOf = async (cause: unknown): Promise<string> => {
    const { range, message } = await explain(language, file, cause);
    const [sentence = ''] = translateServerTexts(message, 'server').split('\n'); // Kubernetes' own words follow
    return `${t('{0}, line {1}', titleOf(file), range.start.line + 1)}: ${shortText(sentence, reasonCharactersMax)}`;
  };
  if (remedy.type === 'recreate') return t('{0}: the selector of an existing object can’t be changed.', titleOf(file));
  const own = await sentenceOf(error);
  const ofNewObject = remedy.type === 'blocked' ? await sentenceOf(remedy.error) : own;
  return ofNewObject === own ? own : `${own}\n${t('A new object would be refused too.')} ${ofNewObject}`;
}

async function explain(language: LanguageService, file: ManifestInFile, error: unknown): Promise<ExplainedProblem> {
  const [problem] = await language.explain(file.text, file.manifest.index, problemsIn(error).slice(0, 1));
  return problem ?? { range: file.manifest.titleRange, message: '' };
}

async function showFailure(language: LanguageService, { file, error }: Failure): Promise<void> {
  const { start } = (await explain(language, file, error)).range;
  await showDocument(await vscode.workspace.openTextDocument(file.uri), toVsCodeRange({ start, end: start }));
}
