import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import type { Lesson, ReplayTarget } from '../../../lessons/index.ts';
import { isThrowAwayLab, labIdOf } from '../../cluster/lab/lab-ids.ts';
import { ReplayControl, type ReplayHost } from '../replay/replay-control.ts';
import { showError } from '../../ui/notifications.ts';
import { sayReadError } from '../../ui/user-text.ts';
import { clearLesson } from '../workplace/lesson-labs.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { closeLessonFiles } from '../workplace/lesson-workplace.ts';
import { forgetLesson } from '../workplace/start-over.ts';

/** This file in a throw-away lab says that its set-up has ended. From then on, it may have the learner's data. */
const setUpMarker = 'exercise-set-up';

/** What the lab of an open lesson needs of its panel. */
export interface LessonLabHost extends Omit<ReplayHost, 'enterLab'> {
  startSession(): void;
}

/**
 * Chooses, starts, deletes and rebuilds the lab of one open lesson. Failures become notifications, because the session
 * that starts afterwards clears the page's error.
 */
export class OpenLessonLab implements Disposable {
  /** Undefined: the user's lab. */
  id: string | undefined;
  /** Resolves when the lab has started, or has failed to. */
  started: Promise<unknown> = Promise.resolve();
  readonly replay: ReplayControl;
  private readonly tools: LessonTools;
  private readonly host: LessonLabHost;
  private readonly progressListener: Disposable;
  private isBeingDeleted = false;
  private isDisposed = false;

  constructor(tools: LessonTools, host: LessonLabHost) {
    this.tools = tools;
    this.host = host;
    this.replay = new ReplayControl(tools, { ...host, enterLab: () => this.enter() });
    this.progressListener = tools.library.onDidChangeProgress(() => this.markSetUp());
  }

  /** True if the window shows this lab, and nothing is replacing it. */
  allowsSession(): boolean {
    const isShown = !this.isDisposed && this.tools.cluster.exerciseId === this.id;
    return isShown && !this.isBeingDeleted && !this.replay.holdsLab();
  }

  /** Shows the lab in the window, and starts it, at once or `after` something. The panel's listener hears how that goes. */
  enter(after?: Promise<void>): void {
    if (this.isDisposed) return;
    const { cluster, library } = this.tools;
    const lesson = this.host.lesson();
    this.id = labIdOf(lesson, library.progressOf);
    // Progress alone does not tell that a lab has no work: it may be imported, or that of another browser.
    const isFresh = this.lacksSetUpMarker() && library.progressOf(lesson.id).sceneId === undefined;
    if (this.id === cluster.exerciseId) this.host.startSession();
    else cluster.use(this.id, isFresh, lesson.title);

    if (this.replay.isBusy || this.isBeingDeleted) return;
    const start = (): unknown => this.isDisposed || cluster.start();
    this.started = Promise.allSettled([after?.then(start) ?? start()]);
  }

  /** Only for a lesson that begins in a lab of its own. */
  startOver(): Promise<void> {
    return this.replace((lesson) => forgetLesson(this.tools, lesson));
  }

  /** Only for a lesson that begins in a lab of its own. */
  cleanUp(): Promise<void> {
    const { tools } = this;
    return this.replace(async (lesson) => {
      await clearLesson(tools, lesson);
      tools.library.saveProgress(lesson.id, { ...tools.library.progressOf(lesson.id), isCleanedUp: true });
      await closeLessonFiles(tools, lesson);
    });
  }

  async requestReplay(target: ReplayTarget, shownStepId: string): Promise<void> {
    if (!this.isBeingDeleted) await this.replay.request(target, shownStepId).catch(notifyOfFailure);
  }

  dispose(): void {
    this.isDisposed = true;
    this.replay.dispose();
    this.progressListener.dispose();
  }

  private lacksSetUpMarker(): boolean {
    return isThrowAwayLab(this.id) && !existsSync(path.join(this.tools.cluster.folderOf(this.id), setUpMarker));
  }

  private markSetUp(): void {
    const { cluster, library, log } = this.tools;
    const isSetUp = !this.isBeingDeleted && library.progressOf(this.host.lesson().id).sceneId !== undefined;
    if (!isSetUp || !this.lacksSetUpMarker()) return;
    writeFile(path.join(cluster.folderOf(this.id), setUpMarker), '').catch((error: unknown) =>
      log.warn(messageOf(error)),
    );
  }

  /** Ends all that uses the lab, runs `clear`, and enters the lab that the lesson has then. */
  private async replace(clear: (lesson: Lesson) => Promise<void>): Promise<void> {
    if (this.isBeingDeleted) return;
    const lesson = this.host.lesson();
    this.isBeingDeleted = true;
    try {
      await Promise.all([this.replay.cancel(), this.host.endSession()]);
      this.replay.dismiss();
      this.tools.terminal.endPrograms(lesson.id);
      await clear(lesson);
    } catch (error) {
      notifyOfFailure(error);
    }
    this.isBeingDeleted = false;
    this.enter();
  }
}

function notifyOfFailure(error: unknown): void {
  void showError(sayReadError(error));
}
