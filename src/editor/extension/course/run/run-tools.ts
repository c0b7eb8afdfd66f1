import type { Listen } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { Lesson, LessonCommand, LessonProgress, LessonSession, ReplayTarget } from '../../../lessons/index.ts';
import type { ReplayEntry } from '../../../protocol/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { LabSession } from '../../cluster/connection/session.ts';

/** A lesson's session in a running lab, with all that lives as long as it does. */
export interface LiveSession {
  readonly session: LessonSession;
  /** Fires when the session has changed, or anything else that the page shows of it. */
  readonly onChange: Listen<void>;
  /** Ends the session at once. Resolves when its scene has ended too. */
  end(): Promise<void>;
}

/** One rebuild of a lesson's lab from its solutions. */
export interface ReplayRequest {
  readonly lesson: Lesson;
  readonly target: ReplayTarget;
  readonly signal: AbortSignal;
  /** Gets the folder that has the learner's changed files, relative to the lesson's. */
  onBackup(folder: string): void;
  /** Is called several times a second, and after the last change. */
  onReport(stepId: string, entries: readonly ReplayEntry[]): void;
  /** Gets the player's progress. If it throws, the lab stays marked as half built. */
  onPlayed(played: LessonProgress): void;
}

/** Why a replay is wanted. hasOnlyPlayersWork: nothing of the learner's would be lost, so nobody has to agree. */
export interface ReplayReason {
  readonly isRetry: boolean;
  readonly hasOnlyPlayersWork: boolean;
}

/** The replays of all windows. */
export interface Replays {
  /** The target of a replay that has begun and not ended. Undefined if the lab is complete. */
  readMarker(lesson: Lesson): ReplayTarget | undefined;
  /** True while any window replays in the lesson's lab. */
  isRunning(lesson: Lesson): Promise<boolean>;
  /** The folder of all backups, if an earlier replay has made one. */
  findBackups(lesson: Lesson): string | undefined;
  /** Checks what the replay needs, and asks the learner. */
  confirm(lesson: Lesson, target: ReplayTarget, reason: ReplayReason): Promise<boolean>;
  /** Stops, deletes and starts the lab, and plays the steps. */
  rebuild(request: ReplayRequest): Promise<void>;
}

/** What *Start over* and *Clean up* do to a lesson that begins in a lab of its own. */
export type Clearing = 'startOver' | 'cleanUp';

/** All that a run needs of its window. */
export interface RunTools<Live extends LiveSession> {
  readonly clock: Clock;
  readonly labs: Pick<WindowLabs, 'exerciseId' | 'state' | 'session' | 'start' | 'use' | 'linger' | 'onDidChange'>;
  readonly library: Pick<
    LessonLibrary,
    'progressOf' | 'saveProgress' | 'onDidChangeProgress' | 'canReplay' | 'hasSameStructure'
  >;
  readonly terminals: {
    endPrograms(lessonId: string): void;
    /** Starts commands that keep running, and shows the terminal that has a prompt. */
    restartCommands(lesson: Lesson, commands: readonly LessonCommand[]): Promise<void>;
  };
  readonly replays: Replays;
  /** True while the user works in this window. */
  isFocused(): boolean;
  /** True for an exercise's lab that has only what an interrupted set-up has left. */
  isHalfSetUp(lesson: Lesson, labId: string | undefined): boolean;
  startSession(lab: LabSession, lesson: Lesson, progress: LessonProgress): Live;
  /** Deletes the lesson's lab. For `startOver`, it also replaces its files. */
  clear(lesson: Lesson, clearing: Clearing): Promise<void>;
  /** Shows an error in a notification. The page's own would go with the next session. */
  notify(error: unknown): void;
}
