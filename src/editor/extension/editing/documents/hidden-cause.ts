import { message } from '../../../../base/index.ts';
import { causeOf, isFixedOnNode, isProblem, type Reason, withoutFactsIn } from '../../../../why/index.ts';
import { isLiveFile } from '../../../language/index.ts';
import { lessonNameOf, lessonReferenceOf } from '../../../lessons/index.ts';
import type { ObjectAddress } from '../../../protocol/index.ts';
import type { Disclosure, HiddenCause } from './disclosure.ts';
import { asPartOfLesson, isAbout, type LessonScope, withoutRepair, withoutShortCut } from './lesson-scope.ts';

/** The reasons that the learner may see, as they may see them. What follows from one that is left out becomes a problem. */
export function discloseReasons(all: readonly Reason[], disclosure: Disclosure): readonly Reason[] {
  const withheld = new Set(all.filter((reason) => isWithheld(reason, disclosure)));
  const withheldUids = new Set([...withheld].filter(isProblem).map(({ object }) => object.uid));
  return all
    .filter((reason) => !withheld.has(reason))
    .map((reason) => {
      const { cause, ...alone } = reason;
      return discloseReason(cause && withheldUids.has(cause.uid) ? alone : reason, disclosure);
    });
}

/** One reason without what a lesson keeps back. */
export function discloseReason(reason: Reason, { hidden, scope, keptDown }: Disclosure): Reason {
  const told = hidden.reduce((rest, cause) => withoutAnswer(rest, cause, scope), asPartOfLesson(reason, scope));
  return withoutRepair(scope === undefined ? told : withoutShortCut(told, scope), keptDown);
}

/**
 * Under a cover, even "something is wrong" would show where to look. Advice could reveal any hidden cause, and a forecast
 * could answer a question about what will happen. Missing trust and the learner's refused files are always told.
 */
function isWithheld(found: Reason, { hidden, scope }: Disclosure): boolean {
  const reason = asPartOfLesson(found, scope);
  const causes = hidden.filter((cause) => isAbout(reason, cause));
  const isOfLearner = reason.id === 'trust' || reason.isRefused === true;
  if (!isOfLearner && causes.some(({ state }) => state === 'covered')) return true;
  if (reason.advice === undefined) return false;
  return causes.length > 0 || (reason.advice === 'forecast' && scope !== undefined && isAbout(reason, scope));
}

/** The reason without its cause and its way out, if that would reveal the hidden cause. */
function withoutAnswer(found: Reason, hiddenCause: HiddenCause, scope: LessonScope | undefined): Reason {
  const { askedBy } = hiddenCause;
  // A fact may be about another object than its reason, such as the pod behind a Service.
  const reason = withoutFactsIn(namespacesOf(hiddenCause), found);
  const isAsked = isAbout(reason, hiddenCause) || (mayBeFault(hiddenCause, scope) && isFixedOnNode(reason));
  if (isAsked && reason.id === 'claim-waits') {
    const { more: _, ...rest } = reason;
    return { ...rest, short: message('no volume yet') };
  }
  if (!isAsked || causeOf(reason).isAboutLab || reason.health === 'none') return reason;
  const { proof: _, next: _next, blamed: _blamed, ...rest } = reason;
  return {
    ...rest,
    id: 'hidden-cause',
    sentence: reason.isRefused ? reason.sentence : message('Something is wrong here.'),
    more:
      askedBy === 'laterStep'
        ? message('That is part of the lesson, which comes to it soon. Just go on.')
        : message('The lesson asks you to find out what. It has hints.'),
    short: reason.isRefused ? reason.short : message('something is wrong'),
    // Of a manifest that was refused, the learner can still open the file or forget it.
    fixes: reason.fixes.filter((fix) => fix.kind === 'refused' && (fix.what === 'open' || fix.what === 'dismiss')),
  };
}

/** True if an object's events could reveal a hidden cause. A fault of a node or a component shows in those of any app. */
export function hidesEventsOf({ namespace = '' }: ObjectAddress, { hidden, scope }: Disclosure): boolean {
  return hidden.some(
    (cause) => cause.isWholeLab === true || mayBeFault(cause, scope) || namespacesOf(cause).includes(namespace),
  );
}

/** Where a lesson's objects are, with all that they make. */
const namespacesOf = ({ namespaces, names }: HiddenCause): readonly string[] =>
  names.length > 0 ? [...namespaces, 'default'] : namespaces;

/** True if the open lesson asks for a cause that may be in a node or a component. */
const mayBeFault = ({ askedBy }: HiddenCause, scope: LessonScope | undefined): boolean =>
  scope?.hasFaults === true && (askedBy === 'step' || askedBy === 'laterStep');

/** Problems of meaning. Wrong YAML and misspelt fields are always shown, because the learner types them, too. */
const answerCodes: ReadonlySet<unknown> = new Set([
  'rule',
  'selects-nothing',
  'not-there',
  'same-name',
  'will-fail',
  'tool',
  'input-note',
  'rejected',
]);

/** True if the editor would reveal a hidden cause by showing a problem with this code in a lesson's file or a live object. */
export function givesAnswer(hidden: readonly HiddenCause[], uri: string, code: unknown): boolean {
  // An exercise that the learner has left must not silence all live objects.
  const mayBeThere = (cause: HiddenCause) =>
    isFileOf(cause, uri) || (cause.askedBy !== 'leftExercise' && isLiveFile(uri));
  return answerCodes.has(code) && hidden.some(mayBeThere);
}

/** True for a file in the folder of the lesson. See LessonClaims. */
export const isFileOf = ({ lessonId }: HiddenCause, uri: string): boolean =>
  [lessonId, lessonNameOf(lessonId), lessonReferenceOf(lessonId)].some((folder) => uri.includes(`/lessons/${folder}/`));
