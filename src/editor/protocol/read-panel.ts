import { type MessageOf, parseMessage, parseOptionalText, parseText } from '../../formats/messages/index.ts';
import type { LessonSummaryView, NoteView, PictureView, TermView } from './lesson-panel.ts';
import { fromEveryPanel, type PanelInit } from './panel.ts';
import type { LessonLink } from './practice.ts';

/** A question with its answer. `text` is empty if the passage asks it. */
export interface AnsweredQuestion {
  readonly text: string;
  readonly options: readonly { readonly text: string; readonly isRight: boolean; readonly reply: string }[];
}

/** A file of a lesson, as the learner gets it. */
export interface BookFile {
  readonly path: string;
  readonly content: string;
}

/** A line that a command has printed. A `cut` has no text, and stands for lines that are left out. */
export interface OutputLine {
  readonly kind: 'plain' | 'marked' | 'cut';
  readonly text: string;
}

/** What a command has printed in the lesson's recording. */
export interface CommandOutput {
  /** The prompt at which it was typed, if that is not the terminal's own. */
  readonly prompt: string | undefined;
  readonly lines: readonly OutputLine[];
}

/** A step as one reads it. Texts are Markdown, and empty if the step lacks them. */
export interface Passage {
  readonly id: string;
  readonly kind: 'reading' | 'quiz' | 'work';
  readonly isOptional?: boolean;
  readonly title: string;
  readonly body: string;
  readonly task: string;
  /** What stands for each value that a learner would choose, and what it means. */
  readonly values: readonly { readonly name: string; readonly text: string }[];
  readonly commands: readonly string[];
  /** One for each command, if the lesson has a recording. */
  readonly outputs?: readonly CommandOutput[] | undefined;
  readonly questions: readonly AnsweredQuestion[];
  /** An answer to an open question. */
  readonly answer: string;
  readonly result: string;
  readonly today: string;
  /** A note's id leads to it as a step's id does. */
  readonly notes: readonly (NoteView & { readonly id: string })[];
  /** The hints and the solution. They are folded, and no search or link looks into them. */
  readonly hints: readonly string[];
  /** The pictures in the body. */
  readonly figures?: readonly PictureView[];
  readonly picture?: PictureView | undefined;
  /** Only those that no earlier passage shows. */
  readonly files?: readonly BookFile[];
}

/** A whole lesson as one reads it. Of a broken cluster it has only the symptom. */
export interface BookLesson {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly minutes: number;
  readonly isBrokenCluster: boolean;
  readonly passages: readonly Passage[];
  readonly summary: LessonSummaryView | undefined;
  readonly terms: readonly TermView[];
  /** Why a file, the recording or the summary is missing. */
  readonly problems: readonly string[];
}

/** The whole course. */
export interface Handbook extends Pick<PanelInit, 'language' | 'strings'> {
  readonly parts: readonly { readonly title: string; readonly lessons: readonly BookLesson[] }[];
  /** The ids of the lessons on the core path. */
  readonly core: readonly string[];
  readonly glossary: readonly TermView[];
  /** The site's address, if the handbook is on it. Each lesson then links to its lab. */
  readonly siteUrl?: string | undefined;
}

/** What dist/handbook.js exports. */
export interface HandbookRenderer {
  renderHandbook(handbook: Handbook): string;
}

/** A lesson, and its place in the course. */
export interface ReadView {
  readonly lesson: BookLesson;
  /** The title of its part of the path. */
  readonly part: string;
  readonly previous: LessonLink | undefined;
  readonly next: LessonLink | undefined;
  /** True if the lesson can begin at any step. */
  readonly canReplay?: boolean;
  /** Only for a lesson that needs the desktop: the sentence that says so. */
  readonly missingNeeds?: string | undefined;
  /** Its other variants. */
  readonly variants: readonly LessonLink[];
}

/** Extension → the page *Read*. */
export interface ReadHostMessage extends Pick<PanelInit, 'language' | 'strings'> {
  readonly view: ReadView;
  /** Go to this passage, or without one to the top. Undefined: the reader stays in place. */
  readonly goTo: { readonly step: string | undefined } | undefined;
}

const fromPanel = {
  ...fromEveryPanel,
  readLesson: { lessonId: parseText, step: parseOptionalText },
  openLesson: { lessonId: parseText, stepId: parseOptionalText },
  openCourse: {},
};

/** The page *Read* → extension. */
export type ReadPanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the page *Read*. Throws ProtocolError. */
export const parseReadPanelMessage = (message: unknown): ReadPanelMessage => parseMessage(fromPanel, message);
