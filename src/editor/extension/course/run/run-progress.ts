import type { Disposable } from '../../../../base/index.ts';
import { type Lesson, type LessonProgress, withFinishTime } from '../../../lessons/index.ts';
import type { LiveSession, RunTools } from './run-tools.ts';

type Tools = Pick<RunTools<LiveSession>, 'clock' | 'library' | 'isFocused'>;

/** The stored progress of an open lesson. Other parts of the window, and other windows, may write it too. */
export class RunProgress implements Disposable {
  private readonly tools: Tools;
  /** Its lesson gets other steps when an author saves it. */
  private readonly run: { readonly lesson: Lesson };
  private readonly listener: Disposable;
  /** What the latest session has begun with, or saved. Before the first one, what was stored at the opening. */
  private known: LessonProgress;
  private isSaving = false;

  /** onReplaced: another part of this window has saved the progress. Other windows' writes come without an event. */
  constructor(tools: Tools, run: { readonly lesson: Lesson }, onReplaced: () => void) {
    this.tools = tools;
    this.run = run;
    this.known = this.stored;
    this.listener = tools.library.onDidChangeProgress((id) => id === run.lesson.id && !this.isSaving && onReplaced());
  }

  get stored(): LessonProgress {
    return this.tools.library.progressOf(this.run.lesson.id);
  }

  /** True if the stored progress has work or texts that the session does not know. */
  get isBehind(): boolean {
    return workOf(this.stored) !== workOf(this.known);
  }

  /** True if the stored progress belongs to another scene than the latest session's. */
  get hasNewScene(): boolean {
    return this.stored.sceneId !== this.known.sceneId;
  }

  /** Returns the progress with which a new session begins. */
  beginSession(isInOwnLab: boolean): LessonProgress {
    this.known = { ...this.stored, isInOwnLab };
    return this.known;
  }

  /** Of two windows with the same lesson, the one that the learner works in decides. */
  saveSession(progress: LessonProgress): void {
    if (progress === this.known || (!this.tools.isFocused() && this.isBehind)) return;
    this.known = progress;
    this.update(() => progress);
  }

  /** Changes the stored progress. A session would overwrite that, so use it only while there is none. */
  update(change: (stored: LessonProgress) => LessonProgress): void {
    this.isSaving = true;
    try {
      const { stored, tools } = this;
      const { lesson } = this.run;
      tools.library.saveProgress(lesson.id, withFinishTime(lesson, stored, change(stored), tools.clock.nowMs()));
    } finally {
      this.isSaving = false;
    }
  }

  dispose(): void {
    this.listener.dispose();
  }
}

const workOf = ({ doneSteps, choices, texts, note, sceneId }: LessonProgress): string =>
  JSON.stringify([doneSteps, choices, texts, note, sceneId]);
