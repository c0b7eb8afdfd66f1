export { type Action, type App, type Catalog, type Fault, practiceFolder, readCatalog, type Task } from './catalog.ts';
export { formatCode, lessonIdOf, parseCode, type Recipe, recipeOfLesson, seedCount } from './code.ts';
export { drawPuzzle } from './draw-puzzle.ts';
export { type Exercise, needsOwnLab } from './exercise.ts';
export { makeExercise } from './make-exercise.ts';
export type { Level } from './puzzle.ts';
export { chooseNext, type Wish, wishLike } from './choose-next.ts';
export {
  dueReviewsOf,
  entriesOfLesson,
  type FinishedLesson,
  mayHaveDueReviews,
  nextReviewAtMs,
  type Situation,
} from './reviews.ts';
export {
  drawExam,
  type Exam,
  type ExamSize,
  examSizes,
  examTargetPercent,
  examWeights,
  isCkaResult,
  minutesLeftOf,
  parseExam,
  scoreOf,
} from './exam.ts';
export {
  examMinutesMax,
  type ExamPlan,
  formatExamCode,
  parseExamCode,
  recipesOfExam,
  taskInExam,
} from './exam-code.ts';
export { archiveFileName, exportFileName, pupilNameOf } from './export-name.ts';
export { kindOfTask, taskResultOf, taskTextOf, withoutEarlierRepair } from './task.ts';
export { nextUnlock, type Offer, offerOf } from './offer.ts';
export { type Pupil, toExportedPractice, toPupil, type Standing, type Stop } from './pupil.ts';
export {
  type ExamResult,
  mergeRecords,
  noRecord,
  parseRecord,
  type PracticeRecord,
  skillId,
  withAttempt,
  withExam,
  withOpenedCode,
  withoutAttempt,
} from './record.ts';
export { hashOf } from './values.ts';
