import type { JsonObject } from '../../base/index.ts';
import { fromEveryPanel, type PanelCluster, type PanelInit } from './panel.ts';
import type { ExamView, ExerciseView, LessonLink } from './practice.ts';
import {
  type MessageOf,
  parseMessage,
  parseOptionalText,
  parseText,
  ProtocolError,
  parseFields,
} from '../../formats/messages/index.ts';

/** One check of a step, as the panel shows it. */
export interface LessonCheckView {
  readonly id: string;
  readonly text: string;
  readonly isPassed: boolean;
  /** A sentence that says why the check has not passed yet. */
  readonly missing?: string;
  /** Only if the learner has to write an answer: what is written so far. */
  readonly answer?: string;
}

/** The project's folder, what the lab has supplied of earlier milestones, and the step's trial if it can run. */
interface ProjectView {
  readonly folder: string;
  readonly supplied: readonly string[];
  readonly fileErrors: readonly string[];
  readonly trial: { readonly phase: 'running' | 'passed' | 'failed' | 'stopped'; readonly text: string } | undefined;
  /** What *Why?* knew when the trial failed. manifest: the object that `openTrialCause` opens. */
  readonly cause?:
    | { readonly sentence: string; readonly details: readonly string[]; readonly manifest: string | undefined }
    | undefined;
}

/** A question with its options. */
export interface LessonQuestionView {
  readonly id: string;
  /** Empty if the step's text asks the question. */
  readonly text: string;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  readonly choice?: string;
  /** The answer to the choice. Absent while a guess is still open. */
  readonly reply?: { readonly isRight: boolean; readonly text: string };
}

/** A value that the learner chooses, e.g. a number of pods. */
export interface LessonAskView {
  readonly id: string;
  readonly text: string;
  /** The value has to match this regular expression. */
  readonly pattern: string;
  readonly value?: string;
}

/** A side fact under a title. Both are Markdown. */
export interface NoteView {
  readonly title: string;
  readonly body: string;
}

/** A word of the glossary. Texts link to it with `term:id`. */
export interface TermView {
  readonly id: string;
  readonly name: string;
  /** The name in the other language. */
  readonly otherName: string;
  readonly otherSpellings?: readonly string[];
  readonly meaning: string;
}

/** A picture of a lesson. The learner steps through its frames. Its SVG may be a teacher's, and is not trusted. */
export interface PictureView {
  /** By which a text's `![…](path)` names it. */
  readonly path: string;
  readonly description: string;
  readonly frames: readonly { readonly svg: string; readonly caption: string }[];
}

/** An earlier reading step of the lesson. */
export type ReadingView = Pick<LessonStepView, 'id' | 'title' | 'body' | 'figures'>;

/** The step that the learner sees. Texts are Markdown in the user's language. */
export interface LessonStepView {
  readonly id: string;
  readonly isOptional?: boolean;
  /** Skipping it now would leave optional work unfinished in the lab. */
  readonly isHalfway?: boolean;
  readonly type: 'predict' | 'read' | 'do' | 'observe' | 'explain' | 'repair' | 'recap';
  readonly title: string;
  readonly body: string;
  /** What to do. It follows the body. */
  readonly task?: string | undefined;
  /** Earlier code to look at while writing a file. A title is plain text, and a body is Markdown. */
  readonly examples?: readonly { readonly title: string; readonly body: string }[];
  /** The pictures in the body. */
  readonly figures?: readonly PictureView[];
  readonly isDone: boolean;
  /** The title and the question of an earlier step, and what the learner expected. */
  readonly guess?: {
    readonly title: string;
    readonly question: string;
    readonly text: string;
    readonly isRight: boolean;
    /** Why the guess is wrong. */
    readonly reply: string;
    readonly rightAnswer: string;
  };
  readonly questions: readonly LessonQuestionView[];
  /** The questions are about commands that have not run yet. The page shows them only on request. */
  readonly areQuestionsWaiting?: boolean;
  readonly asks: readonly LessonAskView[];
  /**
   * Shell commands. The panel offers to run those with a button. The extension refuses to run others. An empty one marks
   * the place of a hidden command.
   */
  readonly commands: readonly { readonly run: string; readonly hasButton: boolean; readonly lacksValue?: boolean }[];
  /** The learner has something to type, perhaps without seeing a command. */
  readonly needsTerminal: boolean;
  /** A command that the learner types keeps its terminal busy, so another one is needed. */
  readonly needsSecondTerminal: boolean;
  /** Files that the panel offers to open with a button, because the text has no link to them. */
  readonly files: readonly { readonly path: string; readonly shown: string }[];
  readonly checks: readonly LessonCheckView[];
  /** Only if the learner writes a sentence. `other` is there after both have been compared. */
  readonly sentence?: { readonly text: string; readonly isTooShort: boolean; readonly other?: string };
  /** Only the hints that the learner has opened. */
  readonly hints: readonly string[];
  readonly hintCount: number;
  /** An exam runs, perhaps beside this lesson. So the last hint does not offer *Ask for help…*. */
  readonly isInExam?: boolean;
  /** Only if the step is done. */
  readonly result?: string;
  /** The box "Then and now". Only if the step is done. */
  readonly today?: string | undefined;
  readonly notes?: readonly NoteView[];
  readonly picture?: PictureView | undefined;
  /** What the learner has asked of a broken cluster. Only when it is repaired. */
  readonly ownCommands?: readonly string[] | undefined;
  /** The answers to wrong turns and short cuts that the cluster shows now. */
  readonly advice: readonly string[];
  /** Some advice is about what had to stay, and the learner may not know how to bring it back. */
  readonly hasBrokenInvariant?: boolean;
  /** Only in a milestone of the project. */
  readonly project?: ProjectView | undefined;
  /** The terms that the texts link to. */
  readonly terms: readonly TermView[];
  /** What has to happen before the next step. Empty if the step is done. */
  readonly missing: readonly string[];
}

/** The last page of a lesson. `definition` and `atWork` are Markdown, and `page` is a URL. */
export interface LessonSummaryView {
  readonly definition: string;
  readonly atWork: string;
  readonly file: { readonly name: string; readonly content: string } | undefined;
  readonly commands: readonly { readonly run: string; readonly purpose: string }[];
  readonly page: string | undefined;
}

/** How far the learner is in a chapter. */
export interface LessonChapterView {
  readonly title: string;
  readonly lessons: readonly { readonly title: string; readonly isDone: boolean }[];
  /** The chapter that the next lesson begins, if it begins one. */
  readonly nextTitle: string | undefined;
}

/** A command with its output, or a file with its changed lines, which begin with - and +. */
export interface ReplayEntry {
  readonly kind: 'command' | 'edit';
  readonly title: string;
  readonly text: string;
}

/** A replay that rebuilds the lesson's lab. */
export interface ReplayView {
  /** stopped: it has failed, or was cancelled or killed. elsewhere: another window runs it. */
  readonly phase: 'running' | 'done' | 'stopped' | 'elsewhere';
  readonly target: { readonly stepId: string; readonly isShown: boolean };
  /** The step that the player has reached, and what it has done there. */
  readonly reached: LessonLink | undefined;
  readonly entries: readonly ReplayEntry[];
  readonly doneCount: number;
  readonly stepCount: number;
  readonly error: string | undefined;
  /** Where the learner's changed files are, below the lesson's folder. */
  readonly backup: string | undefined;
}

/** A lesson as the panel shows it. */
export interface LessonView {
  readonly id: string;
  readonly title: string;
  /** The lessons that are variants of this one, itself included. Most lessons have none. */
  readonly variants?: readonly {
    readonly id: string;
    readonly name: string;
    /** Only for one that needs the desktop: the sentence that says so. */
    readonly missingNeeds?: string;
  }[];
  readonly steps: readonly {
    readonly id: string;
    readonly title: string;
    readonly isDone: boolean;
    readonly isOpen: boolean;
    readonly isOptional?: boolean;
    /** Only the player has done it. */
    readonly isPlayed?: boolean;
  }[];
  readonly step: LessonStepView;
  readonly readings?: readonly ReadingView[];
  /** The lesson is done, and its objects are deleted. */
  readonly isCleanedUp: boolean;
  /** The first step that the lesson has gained since the learner finished it. */
  readonly newStep?: { readonly id: string; readonly title: string } | undefined;
  readonly note: string;
  /** Only with the last step, once it is done. */
  readonly summary?: LessonSummaryView | undefined;
  /** Why the lesson can't check the cluster yet. Its button sends `setScene`. Without one, the learner only waits. */
  readonly obstacle?: { readonly text: string; readonly button?: string } | undefined;
  /** What the checks wait for after a restart of the lab. The step stays in sight. Its button sends `setScene`. */
  readonly wait?: LessonView['obstacle'];
  readonly nextLesson?: { readonly id: string; readonly title: string };
  /** Only if the next lesson is not on the core path. */
  readonly nextCoreLesson?: LessonLink | undefined;
  /** A puzzle or a task fits the lesson. Only with the last step, once it is done. */
  readonly offersExercise?: boolean;
  /** The lesson's part of the course's path. Only with the last step, once it is done. */
  readonly chapter?: LessonChapterView | undefined;
  /** Only at the end of the core path's last lesson. */
  readonly corePath?: LessonChapterView['lessons'] | undefined;
  /** Only for a puzzle or a task. One of a running exam has `exam` instead. */
  readonly exercise?: ExerciseView;
  readonly exam?: ExamView;
  /** The window shows this exercise's throw-away lab. */
  readonly hasOwnLab?: boolean;
  /** The window shows the lesson's or the project's own lab. */
  readonly isInLessonLab?: boolean | undefined;
  /** What *Retry this step* leads to. Only `replay` has *Show me* and *Start here*. */
  readonly wayOut?: 'replay' | 'startOver';
  readonly replay?: ReplayView | undefined;
  readonly damage?: readonly DamageView[];
  /** The unfinished lessons that this one builds on. */
  readonly missedLessons?: readonly LessonLink[];
  /** Another lab is in the way, or a command that holds the terminal. The button sends `type`. */
  readonly labWarning?:
    | { readonly text: string }
    | { readonly text: string; readonly button: string; readonly type: 'stopOtherLab' | 'openTerminal' }
    | undefined;
}

/** Says in plain text what the step has lost, or with `openBackup` that it is back. The button sends `action`. */
export interface DamageView {
  readonly text: string;
  readonly button: string;
  readonly action:
    | { readonly type: 'retry' | 'reset' | 'openBackup' }
    | { readonly type: 'restoreFile'; readonly path: string };
}

/** Extension → lesson panel. */
export type LessonHostMessage =
  | PanelInit
  | PanelCluster
  /** The whole lesson. Sent when the panel opens and after each change. */
  | { readonly type: 'lesson'; readonly lesson: LessonView }
  /** An action of the learner failed, e.g. the reset of the lesson. */
  | { readonly type: 'failed'; readonly message: string };

const fromPanel = {
  ...fromEveryPanel,
  startCluster: {},
  /** The user wants to see what the lab waits for, and perhaps trust it. */
  trustLab: {},
  /** Run a command in the lesson's terminal. It must be one of the shown step's commands. */
  runCommand: { command: parseText },
  openTerminal: {},
  openSecondTerminal: {},
  /** Choose an option of a question. */
  choose: { question: parseText, option: parseText },
  /** Keep what the learner has written: for a value or a check by its id, or the step's sentence (''). */
  write: { part: parseText, text: parseText },
  compare: {},
  revealHint: {},
  askForHelp: {},
  runTrial: {},
  stopTrial: {},
  /** Open the manifest at the field that has failed the trial. */
  openTrialCause: {},
  openApp: {},
  showProjectFolder: {},
  /** Keep the learner's notes on the lesson. */
  note: { text: parseText },
  next: {},
  /** Leave an optional step for the next required one. */
  skip: {},
  /** Open a step of the lesson. All steps before it are done. */
  openStep: { stepId: parseText },
  /** Rebuild the lab up to the shown step, or up to any step. `showStep` plays that step too. */
  retry: {},
  startAt: { stepId: parseText },
  showStep: { stepId: parseText },
  cancelReplay: {},
  openBackup: {},
  restoreFile: { path: parseText },
  stopOtherLab: {},
  /** Remove the lesson's obstacle if that is possible, and try again. */
  setScene: {},
  /** Delete the lesson's objects. */
  cleanUp: {},
  /** Delete the lesson's objects and the progress. The extension asks first. */
  reset: {},
  /** Open the learner's own copy of a file of the lesson, and mark the first line that has the text `lineWith`. */
  openFile: { path: parseText, lineWith: parseOptionalText },
  openLesson: { lessonId: parseText },
  readLesson: { lessonId: parseText, step: parseOptionalText },
  openCourse: {},
  openRecord: {},
  saveSummaries: {},
  /** The summary is shown, and its commands need the terminal, with its file in the folder. */
  createSummaryFile: {},
  openSummaryFile: {},
  copySummaryFile: {},
  openPractice: {},
  nextExercise: {},
  /** Open a puzzle or a task that fits this lesson. */
  practiseLesson: {},
  copyCode: {},
  /** Open a file in the exercise's folder for the learner's own manifests. */
  openScratchFile: {},
  openExamTask: { lessonId: parseText },
  endExam: {},
  /** Show an object in the graph that the lesson's text names by this id. */
  showObject: { object: parseText },
  /** The learner's pointer or focus is at an object's name in the text. Undefined: no longer. */
  point: { object: parseOptionalText },
  /** Open a page of the official documentation in a browser. VS Code asks the user first. */
  openLink: { url: parseHttpsUrl },
};

/** The page on which the learner has acted. The extension may be at another step or lesson already. */
interface ShownPage {
  readonly lessonId: string;
  readonly stepId: string;
}

/** Lesson panel → extension. Only `ready` and `problem` have no `from`. */
export type LessonPanelMessage = MessageOf<typeof fromPanel> & { readonly from?: ShownPage };

/** Checks a message from the lesson panel. Throws ProtocolError. */
export function parseLessonPanelMessage(message: unknown): LessonPanelMessage {
  const parsed = parseMessage(fromPanel, message);
  const { from } = parseFields(message);
  if (from === undefined) return parsed;
  const page = parseFields(from);
  return { ...parsed, from: { lessonId: parseText(page, 'lessonId'), stepId: parseText(page, 'stepId') } };
}

function parseHttpsUrl(fields: JsonObject, name: string): string {
  const url = parseText(fields, name);
  const isIngressOfLab = /^http:\/\/[a-z-]+\.localhost:\d+$/.test(url);
  if (!url.startsWith('https://') && !isIngressOfLab) throw new ProtocolError(`${name} must begin with https://`);
  return url;
}
