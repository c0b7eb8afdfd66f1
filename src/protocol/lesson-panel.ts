import type {
  PanelCluster,
  PanelInit,
  PanelTrustFolder,
  PanelProblem,
  PanelReady,
  PanelStartCluster,
} from './panel.ts';
import { parseFields, parseOptionalText, parseText, ProtocolError } from './parse.ts';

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

/** A word of the glossary. Texts link to it with `term:id`. */
export interface TermView {
  readonly id: string;
  readonly name: string;
  /** The name in the other language. */
  readonly otherName: string;
  readonly meaning: string;
}

/** The step that the learner sees. Texts are Markdown in the user's language. */
export interface LessonStepView {
  readonly id: string;
  readonly type: 'predict' | 'do' | 'observe' | 'explain' | 'repair' | 'recap';
  readonly title: string;
  readonly body: string;
  readonly isDone: boolean;
  /** What the learner expected, from an earlier step. */
  readonly guess?: { readonly text: string; readonly isRight: boolean; readonly reply: string };
  readonly questions: readonly LessonQuestionView[];
  readonly asks: readonly LessonAskView[];
  /**
   * Shell commands. The panel offers to run those with a button. The extension refuses to run others. An empty one marks
   * the place of a hidden command.
   */
  readonly commands: readonly { readonly run: string; readonly hasButton: boolean }[];
  /** The learner has something to type, perhaps without seeing a command. */
  readonly needsTerminal: boolean;
  /** A command that the learner types keeps its terminal busy, so another one is needed. */
  readonly needsSecondTerminal: boolean;
  /** Files that the panel offers to open with a button, because the text has no link to them. */
  readonly files: readonly string[];
  readonly checks: readonly LessonCheckView[];
  /** Only if the learner writes a sentence. `other` is there after both have been compared. */
  readonly sentence?: { readonly text: string; readonly other?: string };
  /** Only the hints that the learner has opened. */
  readonly hints: readonly string[];
  readonly hintCount: number;
  /** Only if the step is done. */
  readonly result?: string;
  /** The box "Then and now". Only if the step is done. */
  readonly today?: string | undefined;
  readonly picture?: { readonly svg: string; readonly description: string } | undefined;
  /** What the learner has asked of a broken cluster. Only when it is repaired. */
  readonly ownCommands?: readonly string[] | undefined;
  /** The answers to wrong turns and short cuts that the cluster shows now. */
  readonly advice: readonly string[];
  /** The terms that the texts link to. */
  readonly terms: readonly TermView[];
  /** What has to happen before the next step. Empty if the step is done. */
  readonly missing: readonly string[];
}

/** A lesson as the panel shows it. */
export interface LessonView {
  readonly id: string;
  readonly title: string;
  readonly steps: readonly {
    readonly id: string;
    readonly title: string;
    readonly isDone: boolean;
    readonly isOpen: boolean;
  }[];
  readonly step: LessonStepView;
  /** The lesson is done, and its objects are deleted. */
  readonly isCleanedUp: boolean;
  readonly note: string;
  /** Why the lesson can't check the cluster yet. Its button sends `setScene`. Without one, the learner only waits. */
  readonly obstacle?: { readonly text: string; readonly button?: string } | undefined;
  readonly nextLesson?: { readonly id: string; readonly title: string };
}

/** The whole lesson. Sent when the panel opens and after each change. */
export interface LessonShow {
  readonly type: 'lesson';
  readonly lesson: LessonView;
}

/** An action of the learner failed, e.g. the reset of the lesson. */
export interface LessonFailed {
  readonly type: 'failed';
  readonly message: string;
}

/** Extension → lesson panel. */
export type LessonHostMessage = PanelInit | PanelCluster | LessonShow | LessonFailed;

/** Run a command of the shown step in the lesson's terminal. It must be one of the step's commands. */
export interface LessonRunCommand {
  readonly type: 'runCommand';
  readonly command: string;
}

/** Choose an option of a question. */
export interface LessonChoose {
  readonly type: 'choose';
  readonly question: string;
  readonly option: string;
}

/** Keep what the learner has written: for a value or a check by its id, or the step's sentence (''). */
export interface LessonWrite {
  readonly type: 'write';
  readonly part: string;
  readonly text: string;
}

/** Keep the learner's notes on the lesson. */
export interface LessonNote {
  readonly type: 'note';
  readonly text: string;
}

/** Open a step of the lesson. All steps before it are done. */
export interface LessonOpenStep {
  readonly type: 'openStep';
  readonly stepId: string;
}

/**
 * Messages without data. cleanUp deletes the lesson's objects, and reset also the progress (the extension asks first).
 * setScene removes the lesson's obstacle if it can, and tries again.
 */
export interface LessonAct {
  readonly type: (typeof acts)[number];
}

/** Open a file of the lesson in an editor: the learner's own copy, where the lesson's commands run. */
export interface LessonOpenFile {
  readonly type: 'openFile';
  readonly path: string;
  /** Mark the first line that contains this text. */
  readonly lineWith?: string;
}

/** Go to another lesson. */
export interface LessonOpenLesson {
  readonly type: 'openLesson';
  readonly lessonId: string;
}

/** Show an object in the graph that the lesson's text names by this id. */
export interface LessonShowObject {
  readonly type: 'showObject';
  readonly object: string;
}

/** The learner's pointer or focus is at an object's name in the text. Without `object`: no longer. */
export interface LessonPoint {
  readonly type: 'point';
  readonly object?: string;
}

/** Open a page of the official documentation in a browser. Only https; VS Code asks the user first. */
export interface LessonOpenLink {
  readonly type: 'openLink';
  readonly url: string;
}

/** Lesson panel → extension. */
export type LessonPanelMessage =
  | PanelReady
  | PanelProblem
  | PanelStartCluster
  | PanelTrustFolder
  | LessonRunCommand
  | LessonChoose
  | LessonWrite
  | LessonNote
  | LessonOpenStep
  | LessonAct
  | LessonOpenFile
  | LessonOpenLesson
  | LessonShowObject
  | LessonPoint
  | LessonOpenLink;

const acts = [
  'openTerminal',
  'openSecondTerminal',
  'openCourse',
  'openRecord',
  'setScene',
  'compare',
  'revealHint',
  'next',
  'cleanUp',
  'reset',
] as const;

/** Checks a message from a lesson panel, field by field. Throws ProtocolError. */
export function parseLessonPanelMessage(message: unknown): LessonPanelMessage {
  const fields = parseFields(message);
  const type = parseText(fields, 'type');
  const act = acts.find((name) => name === type);
  if (act !== undefined) return { type: act };
  switch (type) {
    case 'ready':
    case 'startCluster':
    case 'trustFolder':
      return { type };
    case 'problem':
      return { type, message: parseText(fields, 'message') };
    case 'runCommand':
      return { type, command: parseText(fields, 'command') };
    case 'openFile': {
      const lineWith = parseOptionalText(fields, 'lineWith');
      return { type, path: parseText(fields, 'path'), ...(lineWith === undefined ? {} : { lineWith }) };
    }
    case 'choose':
      return { type, question: parseText(fields, 'question'), option: parseText(fields, 'option') };
    case 'write':
      return { type, part: parseText(fields, 'part'), text: parseText(fields, 'text') };
    case 'note':
      return { type, text: parseText(fields, 'text') };
    case 'openStep':
      return { type, stepId: parseText(fields, 'stepId') };
    case 'openLesson':
      return { type, lessonId: parseText(fields, 'lessonId') };
    case 'showObject':
      return { type, object: parseText(fields, 'object') };
    case 'point': {
      const object = parseOptionalText(fields, 'object');
      return { type, ...(object === undefined ? {} : { object }) };
    }
    case 'openLink': {
      const url = parseText(fields, 'url');
      if (!url.startsWith('https://')) throw new ProtocolError('url must begin with https://');
      return { type, url };
    }
    default:
      throw new ProtocolError(`unknown message ${JSON.stringify(type)}`);
  }
}
