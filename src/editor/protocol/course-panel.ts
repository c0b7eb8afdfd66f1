import type { TermView } from './lesson-panel.ts';
import { fromEveryPanel, type Strings } from './panel.ts';
import type { Assignment, ClassView, PracticeView } from './practice.ts';
import {
  type MessageOf,
  oneOf,
  parseCount,
  parseFlag,
  parseMessage,
  parseOptionalText,
  parseText,
} from '../../formats/messages/index.ts';

/** A step as the search knows it. Its texts are plain. */
export interface SearchPassage {
  readonly lessonId: string;
  readonly step: string;
  readonly title: string;
  readonly text: string;
  readonly isReading: boolean;
}

/** A lesson on the course map. */
export interface CourseLessonView {
  readonly id: string;
  readonly title: string;
  /** For a lesson that is coming: what is missing. */
  readonly summary: string;
  readonly state: 'new' | 'skipped' | 'begun' | 'done' | 'coming';
  /** It counts as done, because its tasks are. */
  readonly isRecapOpen?: boolean;
  /** Only for a lesson that needs the desktop: the sentence that says so. It can only be read. */
  readonly missingNeeds?: string | undefined;
  readonly isBrokenCluster: boolean;
  readonly isCore: boolean;
  readonly minutes: number;
  readonly stepCount: number;
  readonly doneCount: number;
  /** The ids of the terms that it uses. */
  readonly terms: readonly string[];
  /** Those of all its variants. */
  readonly passages: readonly SearchPassage[];
  /** The kinds, fields and other words for which the search puts it first. */
  readonly keywords: readonly string[];
}

/** A step that teaches a part of a study document. */
export interface StepLinkView {
  readonly lessonId: string;
  readonly lessonTitle: string;
  readonly stepId: string;
  readonly title: string;
  /** Its position in the lesson, from 1. */
  readonly number: number;
  readonly isDone: boolean;
}

/** A study document, or the part of one below a heading. */
export interface DocumentSectionView {
  readonly title: string;
  /** Without those of its subsections. */
  readonly steps: readonly StepLinkView[];
  readonly sections: readonly DocumentSectionView[];
}

/** What the learner has really done in a lesson. All texts are plain. */
export interface LessonRecord {
  readonly title: string;
  /** How far the learner has come. */
  readonly state: string;
  readonly sections: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

/** A chapter, or a part of the recommended path. */
export interface CourseGroupView {
  readonly title: string;
  readonly lessons: readonly string[];
}

export interface CourseView {
  readonly lessons: readonly CourseLessonView[];
  /** The id of the lesson to go on with. */
  readonly next: string | undefined;
  /** How many reviews are offered beside it. Default: none. */
  readonly dueCount?: number;
  /** How many lessons need the desktop. It counts variants too, which have no row on the map. */
  readonly desktopOnlyCount: number;
  readonly path: readonly CourseGroupView[];
  readonly chapters: readonly CourseGroupView[];
  readonly documents: readonly DocumentSectionView[];
  readonly glossary: readonly TermView[];
  readonly records: readonly LessonRecord[];
}

/** The labs that lessons and exercises have on the disk. */
export interface StoredLabsView {
  readonly count: number;
  readonly bytes: number;
  /** How many of them `deleteLabs` offers to delete. */
  readonly finishedCount: number;
  /** The codes of earlier exercises that have a lab. */
  readonly exerciseCodes: readonly string[];
}

export type CoursePage = 'path' | 'chapters' | 'documents' | 'practice' | 'glossary' | 'record' | 'class';

/** Extension → course map. */
export interface CourseHostMessage {
  readonly language: 'en' | 'ko';
  readonly strings: Strings;
  readonly course: CourseView;
  /** Only after `showPractice`, because it needs the catalog. */
  readonly practice?: PracticeView | undefined;
  /** Why the code of the latest `openCode` does not open. */
  readonly codeProblem?: string | undefined;
  /** The result of the latest `pickTasks`. */
  readonly assignment?: Assignment | undefined;
  /** Only after a teacher has chosen exports. */
  readonly class?: ClassView | undefined;
  /** True on the site, whose address can name a lesson or a code. */
  readonly hasLinks?: boolean;
  /** Only after `measureLabs`. */
  readonly storedLabs?: StoredLabsView | undefined;
  /** Turn to this page. */
  readonly page?: CoursePage | undefined;
}

const fromPanel = {
  ...fromEveryPanel,
  openLesson: { lessonId: parseText },
  readLesson: { lessonId: parseText, step: parseOptionalText, topic: parseOptionalText },
  saveHandbook: {},
  // What can be done with the progress of the whole course:
  print: {},
  export: {},
  exportForTeacher: {},
  import: {},
  reset: {},
  measureLabs: {},
  deleteLabs: {},
  // The page Practise:
  showPractice: {},
  newPuzzle: { level: parseCount },
  newTask: { domain: parseOptionalText },
  review: {},
  openCode: { code: parseText },
  includeAll: { isOn: parseFlag },
  startExam: { size: oneOf('full', 'short', 'cka', 'ckaShort') },
  resumeExam: {},
  endExam: {},
  pickTasks: { drawCount: parseCount },
  copyCode: { code: parseText },
  // Without a code, the extension asks for the link's target.
  copyLink: { code: parseOptionalText },
  // The exports of a class:
  chooseClass: {},
  reloadClass: {},
  saveClass: {},
  showClassCode: { code: parseText },
};

/** Course map → extension. */
export type CoursePanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the course map. Throws ProtocolError. */
export const parseCoursePanelMessage = (message: unknown): CoursePanelMessage => parseMessage(fromPanel, message);
