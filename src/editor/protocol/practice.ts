/** A lesson that a button opens. */
export interface LessonLink {
  readonly id: string;
  readonly title: string;
  /** The id of the step to read. */
  readonly step?: string | undefined;
}

/** What the lesson panel shows of a puzzle or a task, outside an exam. */
export interface ExerciseView {
  readonly kind: 'puzzle' | 'task';
  readonly code: string;
  /** The lessons that explain it. Empty until it is solved or all hints are open. */
  readonly lessons: readonly LessonLink[];
  /** Only for one that a lesson's end has offered: where the course goes on. After its last lesson, on the map. */
  readonly wayBack?: LessonLink | 'map' | undefined;
}

/** A mock exam that runs. */
export interface ExamView {
  readonly minutesLeft: number;
  readonly tasks: readonly { readonly lessonId: string; readonly isSolved: boolean }[];
}

/** A task of an exam that has ended. Its text and its solution are Markdown. */
export interface ScoredTask {
  readonly code: string;
  readonly title: string;
  readonly isSolved: boolean;
  readonly text: string;
  readonly solution: string;
  readonly lessons: readonly LessonLink[];
}

export interface ScoreView {
  readonly percent: number;
  readonly targetPercent: number;
  readonly isCka: boolean;
  readonly code: string | undefined;
  readonly time: string;
  /** The page was opened to show it. */
  readonly isNew: boolean;
  readonly domains: readonly {
    readonly name: string;
    readonly weight: number;
    readonly solvedCount: number;
    readonly taskCount: number;
    readonly tasks: readonly ScoredTask[];
  }[];
}

/** How much of the catalog is offered. */
interface Share {
  readonly count: number;
  readonly total: number;
}

/** The course map's page *Practise*. */
export interface PracticeView {
  readonly includesAll: boolean;
  /** The next lesson that adds exercises. */
  readonly unlock: LessonLink | undefined;
  /** The exercise that is begun and not solved. */
  readonly open: { readonly code: string; readonly title: string } | undefined;
  readonly faults: Share;
  readonly tasks: Share;
  readonly domains: readonly { readonly id: string; readonly name: string; readonly count: number }[];
  /** How many reviews are offered. Their names would give the puzzles away. */
  readonly dueCount: number;
  /** When the next one comes back. */
  readonly nextDue: string | undefined;
  readonly examSizes: Readonly<
    Record<
      'full' | 'short' | 'cka' | 'ckaShort',
      { readonly curriculum: string; readonly taskCount: number; readonly minutes: number }
    >
  >;
  readonly exam: ExamView | undefined;
  /** Of the latest exam. */
  readonly score: ScoreView | undefined;
  readonly earlierScores: readonly string[];
}

/** Tasks that were picked from the list, and the code that opens them. */
export interface Assignment {
  readonly code: string;
  readonly titles: readonly string[];
  /** Undefined for a single task, which is not an exam. */
  readonly minutes: number | undefined;
}

/** A column of the class's grid. */
export interface ClassLesson {
  readonly title: string;
  readonly shortTitle: string;
  /** The index of its part of the recommended path. */
  readonly part: number;
  /** No pupil has begun or skipped it. The grid leaves it out, and the CSV does not. */
  readonly isUntouched: boolean;
  /** The steps in which any pupil has written an answer. */
  readonly questions: readonly { readonly title: string; readonly text: string }[];
}

/** A cell of the class's grid. */
export interface StandingView {
  /** stuck: begun, with a hint opened in the first step that is not done. shown: done, in part by the player. */
  readonly state: 'new' | 'skipped' | 'begun' | 'stuck' | 'shown' | 'done';
  /** The numbers of the steps that only the player has done. */
  readonly shownSteps?: string | undefined;
  readonly percent: number;
  readonly stop: string | undefined;
  readonly failingGoal: string | undefined;
  /** One for each of the lesson's questions. It may be empty. */
  readonly answers: readonly string[];
}

/** One export, as a teacher sees it. All texts are plain. */
export interface PupilView {
  readonly name: string;
  readonly doneCount: number;
  /** One for each of the class's lessons. */
  readonly standings: readonly StandingView[];
  readonly stops: readonly string[];
  /** The stop that needs the teacher most: one with a hint, else one with a failing goal, else the farthest. */
  readonly mainStop: { readonly place: string; readonly failingGoal: string | undefined } | undefined;
  /** Only while the class has a code. */
  readonly codeResult: CodeResult | undefined;
  readonly skills: readonly string[];
  readonly codes: readonly string[];
  /** The exam that was running at the export, and when it began. */
  readonly runningExam?: { readonly code: string | undefined; readonly time: string } | undefined;
  /** The latest first. */
  readonly exams: readonly {
    readonly code: string | undefined;
    readonly percent: number;
    readonly time: string;
    readonly tasks: readonly string[];
  }[];
}

/** How a pupil did with the code that the teacher has entered. Of an exam, the first try counts. */
export interface CodeResult {
  /** An exam is solved if all its tasks are. */
  readonly state: 'solved' | 'unsolved' | 'running' | 'none';
  readonly text: string;
}

/** The exports of a class. */
export interface ClassView {
  /** Undefined for uploaded files, which can't be read again. */
  readonly folder: string | undefined;
  /** The code that the teacher has entered, and the titles of its faults or tasks. */
  readonly code: { readonly text: string; readonly titles: readonly string[] } | undefined;
  /** Why the latest code was refused. */
  readonly codeProblem?: string | undefined;
  readonly lessons: readonly ClassLesson[];
  readonly commonStops: readonly { readonly place: string; readonly names: readonly string[] }[];
  readonly pupils: readonly PupilView[];
  /** The files that could not be read. */
  readonly skipped: readonly { readonly name: string; readonly reason: string }[];
}
