export { evaluateExpression, loadCel } from './checks/shared/cel-expression.ts';
export { evaluateCheck, takeBaseline } from './evaluate-step.ts';
export { type ClusterView, type LessonReach, valueAt } from './checks/shared/cluster-view.ts';
export {
  type Course,
  type CourseGroup,
  type ComingLesson,
  type Explanation,
  inPathOrder,
  parseCourse,
} from './course.ts';
export { type DocumentSection, parseDocuments } from './documents.ts';
export { keywordsOf, lessonOfField, parseTopics, type Topics } from './topics.ts';
export { isInferable } from './session/infer-values.ts';
export {
  commandsAfterReplay,
  playedStepsOf,
  portsOf,
  type ReplayTarget,
  resumeTargetOf,
  withReplay,
} from './progress/replayed-progress.ts';
export { type FoundObject, wordsOfFound } from './found-object.ts';
export { checkKindOf, type CheckOf, type LessonCheck, targetOf } from './check-table.ts';
export { portOfUrl } from './checks/http.ts';
export { rightAnswersOf } from './checks/answer.ts';
export * from './lesson.ts';
export type * from './lesson-check.ts';
export { type LessonNeed, lessonNeeds, missingNeedsOf } from './needs.ts';
export { fieldsAt } from './parse/lesson-fields.ts';
export { parseGlossary, type Term, termsIn, withTerms } from './glossary.ts';
export { readLesson, type LessonFolder } from './parse/read-lesson.ts';
export { findLessonMistakes, type LessonMistake } from './lesson-mistakes.ts';
export { readTeachersLesson } from './teachers-lesson.ts';
export { parseLesson } from './parse/parse-lesson.ts';
export { LessonError, parsePlaces, type Place } from './place.ts';
export {
  hasWork,
  isBegunInUsersLab,
  type LessonProgress,
  noProgress,
  parseProgress,
  mergeProgress,
  type ProgressById,
  withoutLab,
  withoutWork,
} from './progress/progress.ts';
export {
  createPathClaims,
  type ExportedFile,
  exportedFileBytesMax,
  exportedFilesMax,
  isHiddenName,
  isPortablePath,
  isUnportableName,
} from './progress/exported-files.ts';
export { formatLessonsFile, lessonsFileBytesMax, lessonsFileName, parseLessonsFile } from './lessons-file.ts';
export {
  formatProgressFile,
  forTeacher,
  parseProgressFile,
  type ProgressFile,
} from './progress/progress-file.ts';
export {
  assignProgress,
  isSecondCopy,
  isUnclaimed,
  ownerOfRecord,
} from './migrations/progress-owners.ts';
export { carryOver, findMovedSteps } from './migrations/long-first-app.ts';
export { formerOwnerOf } from './migrations/shared-names.ts';
export {
  lessonNameOf,
  lessonReferenceOf,
  resolveLessonReference,
  teacherLessonId,
} from './lesson-ids.ts';
export { milestoneId, milestoneIds, type ProjectState, type TrialReport } from './project.ts';
export { parseTrialName, type TrialName } from './trial-names.ts';
export { isInputFor, isOnlyInput } from './session/program-input.ts';
export { readSceneManifests, type SceneManifest } from './parse/scene-manifests.ts';
export { listedIn, usualVariantOf, variantsOf, withOwnVariants } from './progress/variants.ts';
export { type LessonSummary, readSummary } from './parse/summary.ts';
export { isFinished, isLookingBack, newStepsOf } from './progress/new-steps.ts';
export { countedStepsOf, needsEarlierLab, prerequisitesOf } from './progress/optional-steps.ts';
export { isRecalled, withRecall } from './progress/recap.ts';
export { fillIn, fillInKnown, placeholder } from './fill-in.ts';
export {
  areTasksDone,
  findMissedLessons,
  isCoreLesson,
  isRecapOpen,
  lessonToContinue,
  withFinishTime,
} from './progress/next-lesson.ts';
export { type LessonSession, startLessonSession } from './session/lesson-session.ts';
export type { LessonScene, LessonSessionOptions } from './session/session-options.ts';
export { type LessonState, stateWithoutCluster } from './session/session-state.ts';
export {
  adviceOf,
  isHeldByInvariant,
  hasNoOpenStep,
  personalLesson,
  choiceOf,
  gapOf,
  keyOf,
  mayOpen,
  type StepGap,
  wordsOfPorts,
} from './progress/step-goals.ts';
export { isAboutGraph, layoutOf, type StepLayout, viewAt } from './step-layout.ts';
export { areQuestionsWaiting } from './question-timing.ts';
export { findTerminalHold, holdAfterMs } from './held-terminal.ts';
export { examplesOf } from './examples.ts';
export { commandsAfterRestart } from './session/restart-commands.ts';
export { commandsBeforeResult } from './quoted-commands.ts';
export { findMark } from './file-mark.ts';
export { fileButtonsOf } from './parse/shown-text.ts';
export { hasOwnWords } from './session/own-words.ts';
export { NewerLessonError } from './parse/format-version.ts';
export { byLesson, lessonCleanUp } from './own-commands.ts';
export { isApiDown, isApiOutage } from './session/api-outage.ts';
export { checkDiagrams, drawPicture, flawsOfDiagrams, picturesOf } from './pictures.ts';
export { doneStepsOf, readingsBefore } from './progress/readings.ts';
export { watchedKinds } from './session/watched-objects.ts';
export { commonKinds } from './damage/inventory.ts';
export { describeDamage, isMisleading } from './damage/describe-damage.ts';
export { findRepeatedCommand } from './damage/repeated-commands.ts';
export { filesNeededBy, findFileDamage, type FileDamage } from './damage/file-damage.ts';
export type { Damage } from './damage/find-damage.ts';
export { nameWithKind } from './checks/shared/object-words.ts';
export { withNextHint } from './session/learner-input.ts';
export { obsoleteFields } from './migrations/lesson-file.ts';
