import type * as vscode from 'vscode';
import { type Disposable, Emitter, type Listen } from '../../../../base/index.ts';
import {
  type Exam,
  minutesLeftOf,
  parseExam,
  parseRecord,
  type PracticeRecord,
  type Wish,
} from '../../../practice/index.ts';

/** What is kept of practice, beside the progress of the open exercises. */
export interface PracticeState {
  readonly record: PracticeRecord;
  /** The mock exam that runs. */
  readonly exam: Exam | undefined;
  /** The exercise that was opened last outside an exam, and what *Next* draws after it. */
  readonly latest:
    | {
        readonly lessonId: string;
        readonly code: string;
        readonly namespace: string;
        readonly wish: Wish;
        /** The lesson whose end has offered it. The exercise then leads back to the course. */
        readonly afterLesson?: string;
      }
    | undefined;
  /** The learner wants exercises of lessons that are not done, too. */
  readonly includesAll: boolean;
  /** The name of the latest export. */
  readonly pupilName: string;
}

/** Keeps the state in the extension's global state, which all windows share. */
export interface PracticeStore extends Disposable {
  get(): PracticeState;
  isInExam(): boolean;
  /** Also tells the listeners if there is nothing to change, as when the exam's clock moves on. */
  update(change: Partial<PracticeState>): void;
  readonly onDidChange: Listen<void>;
}

/** True for the latest exercise, and for a task of an exam that has time left. Any other is about to be cleaned up. */
export function isCurrentExercise({ exam, latest }: PracticeState, lessonId: string, nowMs: number): boolean {
  const running = exam !== undefined && minutesLeftOf(exam, nowMs) > 0 ? exam.tasks : [];
  return [latest, ...running].some((one) => one?.lessonId === lessonId);
}

const keyPrefix = 'practice.';

/** Reads the state anew at each call, because another window may have changed it. */
export function createPracticeStore(memento: vscode.Memento): PracticeStore {
  const changed = new Emitter<void>();
  const read = (name: keyof PracticeState) => memento.get(keyPrefix + name);
  return {
    get: () => ({
      record: parseRecord(read('record')),
      exam: parseExam(read('exam')),
      latest: read('latest') as PracticeState['latest'],
      includesAll: read('includesAll') === true,
      pupilName: String(read('pupilName') ?? ''),
    }),
    isInExam: () => parseExam(read('exam')) !== undefined,
    update(change) {
      for (const [name, value] of Object.entries(change)) void memento.update(keyPrefix + name, value);
      changed.fire();
    },
    onDidChange: changed.event,
    dispose: () => changed.dispose(),
  };
}
