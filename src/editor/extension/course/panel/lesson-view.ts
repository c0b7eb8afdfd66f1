import { say } from '../../../../base/index.ts';
import {
  commandsAfterRestart,
  areQuestionsWaiting,
  areTasksDone,
  drawPicture,
  examplesOf,
  type LessonPicture,
  readingsBefore,
  adviceOf,
  isHeldByInvariant,
  type Course,
  isBrokenCluster,
  isCoreLesson,
  isMisleading,
  isRecalled,
  type Term,
  fileButtonsOf,
  findMissedLessons,
  termsIn,
  choiceOf,
  commandsBeforeResult,
  gapOf,
  hasOwnWords,
  keyOf,
  type Lesson,
  type LessonCommand,
  type LessonProgress,
  type LessonQuestion,
  type LessonState,
  type LessonStep,
  type LessonSummary,
  listedIn,
  mayOpen,
  nameWithKind,
  needsEarlierLab,
  prerequisitesOf,
  newStepsOf,
  type StepGap,
  variantsOf,
} from '../../../lessons/index.ts';
import type {
  LessonCheckView,
  LessonLink,
  LessonQuestionView,
  LessonStepView,
  LessonView,
  PictureView,
} from '../../../protocol/index.ts';
import type { DriftedFile } from '../project/drift.ts';
import { toProjectView } from '../project/project-view.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { sayReadError } from '../../ui/user-text.ts';
import { toChapterView, toCorePathView } from './chapter-view.ts';
import { shuffleOptions } from './option-order.ts';
import { SceneError } from '../scene/scene-error.ts';
import type { FileGuard } from '../scene/file-guard.ts';
import { sayDeleted, toDamageViews } from './damage-view.ts';
import type { ImmutableChange } from './unapplied-files.ts';
import { canTake, sayMissingNeeds } from '../library/lesson-needs.ts';

/** The question with which a text ends. */
const lastQuestion = /(?<=^|[.?:]\s|\n)(?:[^.?\n]|\.(?!\s))+\?$/;

export interface LessonViewOptions {
  /** All commands have a button, also new ones. */
  readonly allButtons: boolean;
  /** All lessons, in the recommended order. */
  readonly lessons: readonly Lesson[];
  /** With the learner's own variants. Undefined until it is read. */
  readonly course: Course | undefined;
  readonly glossary: readonly Term[];
  /** Shuffles each question's options. Undefined: they keep their written order. */
  readonly seed?: string | undefined;
  readonly progressOf?: (lessonId: string) => LessonProgress;
  readonly summary?: LessonSummary | undefined;
  /** A puzzle or a task fits the lesson. */
  readonly hasExercise?: boolean | undefined;
  /** The names of the step's files that are saved but not applied. */
  readonly unappliedFiles?: readonly string[] | undefined;
  readonly immutableChanges?: readonly ImmutableChange[] | undefined;
  readonly driftedFiles?: readonly DriftedFile[] | undefined;
  readonly isInLessonLab?: boolean;
  readonly files?: FileGuard | undefined;
  readonly canReplay?: boolean;
  readonly replay?: LessonView['replay'];
  readonly labWarning?: LessonView['labWarning'];
  /** The Python packages that the lesson needs and this build lacks. */
  readonly missingPackages?: readonly string[] | undefined;
}

/** Converts a lesson's state for its panel. Includes hints and answers only after the learner has opened them. */
export function toLessonView(state: LessonState, options: LessonViewOptions): LessonView {
  const { lesson, progress } = state;
  const { course, lessons, progressOf } = options;
  const variants = variantsOf(course?.variants ?? [], lesson.id);
  const { next, nextCore } = findLessonsAfter(lesson.id, progress, options);
  const isAtEnd = state.step.id === lesson.steps.at(-1)?.id && progress.doneSteps.includes(state.step.id);
  return {
    id: lesson.id,
    title: lesson.title,
    variants: variants.map((variant) => {
      const missingNeeds = sayMissingNeeds(lessons.find(({ id }) => id === variant.id) ?? {}, t);
      return missingNeeds === undefined ? variant : { ...variant, missingNeeds };
    }),
    steps: lesson.steps.map((step) => ({
      id: step.id,
      title: step.title,
      isDone: progress.doneSteps.includes(step.id),
      isOpen: mayOpen(lesson, step.id, progress) && !(options.canReplay && needsEarlierLab(lesson, progress, step)),
      ...(step.isOptional && { isOptional: true }),
      ...(progress.playedSteps.includes(step.id) && { isPlayed: true }),
    })),
    step: toStepView(state, options),
    readings: readingsBefore(lesson, state.step).map(({ id, title, body, figures }) => ({
      id,
      title,
      body,
      figures: figures.map(toPictureView),
    })),
    missedLessons: missedLessonsOf(state, options),
    isCleanedUp: progress.isCleanedUp,
    ...(lesson.emptyMachines && { hasOwnLab: true }),
    newStep: isAtEnd ? newStepsOf(lesson, progress).map(({ id, title }) => ({ id, title }))[0] : undefined,
    ...((lesson.emptyMachines || lesson.milestone) && { wayOut: 'startOver' }),
    ...(options.canReplay && { wayOut: 'replay' }),
    isInLessonLab: options.isInLessonLab,
    replay: options.replay,
    labWarning: options.labWarning,
    damage: toDamageViews(state, options.canReplay === true, options.files),
    note: progress.note,
    summary: isAtEnd ? options.summary : undefined,
    ...(isAtEnd && options.hasExercise && { offersExercise: true }),
    chapter: isAtEnd && course && progressOf ? toChapterView(lesson.id, course, lessons, progressOf) : undefined,
    corePath: isAtEnd && course && progressOf ? toCorePathView(lesson.id, course, lessons, progressOf) : undefined,
    nextCoreLesson: nextCore && nextCore !== next ? { id: nextCore.id, title: nextCore.title } : undefined,
    obstacle: obstacleOf(state, options),
    wait: waitOf(state),
    ...(next === undefined ? {} : { nextLesson: { id: next.id, title: next.title } }),
  };
}

/** The lessons to which the end of a lesson leads: the next one, and the next of the core path. */
export function findLessonsAfter(
  lessonId: string,
  progress: LessonProgress,
  { course, lessons, progressOf }: Pick<LessonViewOptions, 'course' | 'lessons' | 'progressOf'>,
): { readonly next: Lesson | undefined; readonly nextCore: Lesson | undefined } {
  const lastVariant = variantsOf(course?.variants ?? [], lessonId).at(-1)?.id ?? lessonId;
  const later = lessons.slice(lessons.findIndex(({ id }) => id === lastVariant) + 1);
  const ahead = course === undefined ? [] : listedIn(course, later).filter(canTake);
  // One who knows Docker is not led back to its lessons, unless they are taking one after all.
  const offered = ahead.filter(({ id }) => progress.isSkipped || !progressOf?.(id).isSkipped);
  return { next: offered[0], nextCore: course && offered.find(({ id }) => isCoreLesson(course, id)) };
}

/** Only the first step names them. A lesson of one step does so until it is solved. */
function missedLessonsOf(
  { lesson, step, progress }: LessonState,
  { course, lessons, progressOf }: LessonViewOptions,
): readonly LessonLink[] {
  const isAtStart = step.id === lesson.steps[0]?.id && !areTasksDone(lesson, progress);
  if (!isAtStart || course === undefined || progressOf === undefined) return [];
  return findMissedLessons(lesson.id, course, lessons, progressOf).map(({ id, title }) => ({ id, title }));
}

function waitOf({ scene, step, progress, wait }: LessonState): LessonView['wait'] {
  if (scene === 'restarted')
    return {
      text: t(
        'The cluster has restarted. This step needs earlier work again: {0}',
        commandsAfterRestart({ step, progress })
          .map(({ run }) => run)
          .join('; '),
      ),
      button: t('Run it and go on'),
    };
  if (scene !== 'setting' || wait === undefined || step.type === 'read') return undefined;
  const text = t('The cluster has restarted. {0}', say(wait.what, t));
  return wait.canSkip ? { text, button: t('Go on without waiting') } : { text };
}

function obstacleOf(
  { scene, step, wait, damage }: LessonState,
  { lessons, missingPackages = [], canReplay }: LessonViewOptions,
): LessonView['obstacle'] {
  if (missingPackages.length > 0)
    return {
      text: t(
        'This lesson needs Python packages that are missing from this build of Drydock: {0}. Build it again where a Python package index can be reached, or take another lesson.',
        missingPackages.join(', '),
      ),
    };
  if (scene === 'set' || scene === 'restarted') return undefined;
  if (scene === 'setting' && (step.type === 'read' || wait !== undefined)) return undefined;
  if (damage !== undefined && scene === 'lost')
    return { text: sayDeleted(damage), button: canReplay ? t('Retry this step') : t('Start over') };
  if (scene === 'setting')
    return step.type === 'predict' ? undefined : { text: t('Getting the cluster ready for this lesson …') };
  if (scene === 'lost')
    return canReplay
      ? { text: t('The cluster no longer has what you made in the earlier steps.'), button: t('Rebuild the lab') }
      : {
          text: t(
            'The cluster no longer has what you made in the earlier steps. You can go on and make it again yourself, or start over.',
          ),
          button: t('Go on with my files and steps'),
        };
  const button = t('Try again');
  if (!(scene instanceof SceneError)) return { text: sayReadError(scene), button };
  const { reason, subject } = scene;
  if (reason === 'not ready')
    return { text: t('This lesson needs {0}, which does not start. The graph shows why.', subject), button };
  if (reason === 'in use')
    return {
      text: t('This lesson needs the namespace {0}, which you already use. Delete it if you can.', subject),
      button,
    };
  if (reason === 'not ours')
    return {
      text: t('This lesson has not begun, because it would change what you already have: {0}', subject),
      button,
    };
  if (reason === 'not gone') return { text: t('{0} is still being deleted. The graph shows why.', subject), button };
  const other = lessons.find(({ id }) => id === subject);
  return other === undefined
    ? { text: t('The lesson “{0}” of another folder still uses the cluster. Delete its namespace.', subject), button }
    : {
        text: t(
          'The lesson “{0}” still uses the whole cluster. If it is not finished, it will start over.',
          other.title,
        ),
        button: t('Clean it up and go on'),
      };
}

function toStepView(state: LessonState, options: LessonViewOptions): LessonStepView {
  const { allButtons, lessons, glossary, seed, driftedFiles = [] } = options;
  const { lesson, step, progress } = state;
  const isDone = progress.doneSteps.includes(step.id);
  const checks = withNotice(checkViews(state, isDone), state.damage ? undefined : unappliedNotice(options));
  const awaitsCommands = areQuestionsWaiting(state);
  const gap = gapText(gapOf(step, progress), awaitsCommands);
  // Without a row for what else holds the step up, the list would look complete.
  const looksComplete = !isDone && checks.length > 0 && checks.every(({ isPassed }) => isPassed);
  const remaining = isHeldByInvariant(step, state.results) ? t('You have fixed the problem described above') : gap;
  const warnings = adviceOf(step, state.results).filter((check) => !isMisleading(check, state.damage));
  const advice = warnings.map(({ text }) => text);
  const guess = guessOf(lesson, state);
  /** The hidden command of a repair is its answer, so it never gets a button. */
  const isTyped = ({ hasButton, shown }: LessonCommand) =>
    !hasButton && (!allButtons || (step.type === 'repair' && shown === ''));
  const commands = step.commands.map((command) =>
    isTyped(command)
      ? { run: command.shown, hasButton: false }
      : { run: command.run, hasButton: true, ...(command.lacksValue && { lacksValue: true }) },
  );
  const { body: text, question } = splitQuestion(step);
  const taskAt = step.hasTask ? step.body.lastIndexOf('\n\n') : text.length;
  const body = text.slice(0, taskAt);
  const sentence = progress.texts[keyOf(step, '')] ?? '';
  const project = toProjectView(state);
  return {
    id: step.id,
    type: step.type,
    ...(step.isOptional && { isOptional: true, isHalfway: isHalfway(state) }),
    title: step.title,
    body: [...(isDone ? [] : noticesOf(state, options)).map((notice) => `> ${notice}`), body].join('\n\n'),
    task: text.slice(taskAt).trim() || undefined,
    examples: examplesOf(lesson, step, lessons),
    figures: step.figures.map(toPictureView),
    isDone,
    ...(guess === undefined ? {} : { guess }),
    questions: step.questions.map((one) =>
      toQuestionView(
        state,
        seed === undefined ? one : shuffleOptions(one, `${seed} ${lesson.id} ${step.id}`),
        question,
      ),
    ),
    areQuestionsWaiting: awaitsCommands,
    asks: step.asks.map(({ id, text, pattern }) => {
      const value = progress.values[id];
      return { id, text, pattern, ...(value === undefined ? {} : { value }) };
    }),
    commands: commands.some(({ run }) => run !== '') ? commands : [],
    needsTerminal: step.commands.some(isTyped),
    needsSecondTerminal: step.commands.some((command) => command.keepsRunning && isTyped(command)),
    files: fileButtonsOf(lesson, step),
    checks: looksComplete && remaining ? [...checks, { id: '', text: remaining, isPassed: false }] : checks,
    ...(step.compare === undefined
      ? {}
      : {
          sentence: {
            text: sentence,
            isTooShort: !hasOwnWords(sentence),
            ...(progress.compared.includes(step.id) ? { other: step.compare } : {}),
          },
        }),
    hints: step.hints.slice(0, progress.hints[step.id] ?? 0),
    hintCount: step.hints.length,
    ...(isDone && step.result !== undefined && project?.trial?.phase !== 'failed'
      ? { result: resultNoticeOf(state) ?? step.result }
      : {}),
    today: isDone ? step.today : undefined,
    ...(isDone && step.notes.length > 0 && { notes: step.notes }),
    picture: step.picture && (isDone || step.type === 'predict') ? toPictureView(step.picture) : undefined,
    // The terminal does not report what is typed on a node.
    ownCommands: isDone && isBrokenCluster(lesson) && lesson.nodes === undefined ? typedLinesOf(progress) : undefined,
    advice: [...driftedFiles.map(driftNotice), ...advice],
    ...(warnings.some((check) => step.invariants.includes(check)) && { hasBrokenInvariant: true }),
    project,
    terms: termsIn([step, readingsBefore(lesson, step).map((reading) => reading.body)], glossary),
    missing: isDone
      ? []
      : [
          ...(gap === undefined ? [] : [gap]),
          ...checks.filter((check) => !check.isPassed).map((check) => check.missing ?? check.text),
          ...advice,
        ],
  };
}

/** What the learner has run until the step was done. Undefined if no terminal has reported anything. */
function typedLinesOf({ terminalLines = [] }: LessonProgress): readonly string[] | undefined {
  const lines = terminalLines.filter(({ isAfterTick }) => !isAfterTick).map(({ line }) => line);
  return lines.length === 0 ? undefined : lines.filter((line, index) => line !== lines[index - 1]);
}

/** Stands in for a result that describes output which the learner has not seen. */
function resultNoticeOf(state: LessonState): string | undefined {
  const [command] = commandsBeforeResult(state);
  return (
    command && `${t('Run this command too. The explanation of its output then appears here.')}\n\n\`${command.run}\``
  );
}

const isHalfway = ({ lesson, step, results }: LessonState): boolean =>
  step.checks.some(({ id }) => results.get(id)?.passed) ||
  prerequisitesOf(lesson, step.id).some(({ isOptional, checks }) => isOptional && checks.length > 0);

const toPictureView = (picture: LessonPicture): PictureView => drawPicture(picture, currentLanguage().language);

/** The notice goes to the first unmet check, because the checks stay in sight while the step scrolls. */
function withNotice(checks: readonly LessonCheckView[], notice: string | undefined): readonly LessonCheckView[] {
  const first = checks.find(({ isPassed }) => !isPassed);
  if (first === undefined || notice === undefined) return checks;
  const missing = `${notice} ${first.missing ?? ''}`.trim();
  return checks.map((check) => (check === first ? { ...check, missing } : check));
}

function unappliedNotice({ unappliedFiles = [], immutableChanges = [] }: LessonViewOptions): string | undefined {
  const [change] = immutableChanges;
  if (change !== undefined) return immutableNotice(change);
  if (unappliedFiles.length === 0) return undefined;
  return t('Some saved changes are not applied yet: {0}.', unappliedFiles.join(', '));
}

/** Offers no ready command for a deletion that can lose data. */
function immutableNotice({ file, kind, name, namespace, holdsData }: ImmutableChange): string {
  const object = say(nameWithKind(kind, name), t);
  if (holdsData)
    return t(
      '{0} changes an immutable field of the {1}: undo the change if you need its data, or else delete it and apply the file again.',
      file,
      object,
    );
  return t(
    '{0} changes an immutable field of the {1}: if the file is right, run “{2}” and apply it again.',
    file,
    object,
    `kubectl delete ${kind.toLowerCase()} ${name}${namespace === undefined ? '' : ` -n ${namespace}`}`,
  );
}

const driftNotice = ({ file, object, field }: DriftedFile): string =>
  t(
    '`{0}` differs from the cluster’s {1} in `{2}`. Put the right value into the file, and apply it: you will use it again.',
    file,
    object,
    field,
  );

/** What the learner reads before the text of an open step. */
function noticesOf(
  { step, reopenedStep, interruptedStep, replacedPort }: LessonState,
  { canReplay }: LessonViewOptions,
): readonly string[] {
  const notices: string[] = [];
  if (interruptedStep === step.id && step.commands.length > 0 && canReplay)
    notices.push(
      t(
        'The cluster has restarted during this step. If a goal stays open or an output differs from the text, run the commands again, or press “Retry this step”.',
      ),
    );
  if (reopenedStep === step.id)
    notices.push(t('This step is open again: the next one needs its objects, and they were deleted.'));
  if (replacedPort !== undefined)
    notices.push(t('Port {0} is not free on your computer, so use {1}.', replacedPort.taken, replacedPort.offered));
  if (replacedPort !== undefined && !step.hostPorts?.some(({ id }) => id === replacedPort.id))
    notices.push(
      t(
        'What you started earlier still asks for port {0}. Free that port, or start it again with port {1}. “Retry this step” does that for you.',
        replacedPort.taken,
        replacedPort.offered,
      ),
    );
  return notices;
}

/**
 * If the learner has something to do before the answer, the text's last question moves to its options, so that it is
 * read with them.
 */
function splitQuestion({ body, commands, files, questions }: LessonStep): {
  readonly body: string;
  readonly question: string;
} {
  const last = lastQuestion.exec(body);
  return last === null || questions[0]?.text !== '' || commands.length + files.length === 0
    ? { body, question: '' }
    : { body: body.slice(0, last.index).trim(), question: last[0] };
}

function checkViews({ step, progress, results, damage }: LessonState, isDone: boolean): readonly LessonCheckView[] {
  // After a restart, the ticks stay until the checks have results again.
  const stored = progress.baseline?.stepId === step.id ? progress.baseline.value.passed : undefined;
  return step.checks.map((check): LessonCheckView => {
    const result = results.get(check.id);
    const isPassed = isDone || (result?.passed ?? stored?.includes(check.id) === true);
    return {
      id: check.id,
      text: check.text,
      isPassed,
      ...(isPassed || result?.missing === undefined || isMisleading(check, damage)
        ? {}
        : { missing: say(result.missing, t) }),
      ...(check.kind === 'answer' ? { answer: progress.texts[keyOf(step, check.id)] ?? '' } : {}),
    };
  });
}

function toQuestionView(
  { step, progress }: LessonState,
  question: LessonQuestion,
  ownText: string,
): LessonQuestionView {
  const choice = choiceOf(step, question, progress);
  const chosen = question.options.find(({ id }) => id === choice);
  return {
    id: question.id,
    text: isRecalled(question) ? t('From an earlier lesson: {0}', question.text) : question.text || ownText,
    options: question.options.map(({ id, text }) => ({ id, text })),
    ...(chosen === undefined ? {} : { choice: chosen.id }),
    ...(chosen === undefined || step.type === 'predict'
      ? {}
      : { reply: { isRight: chosen.isRight, text: chosen.reply } }),
  };
}

/** What the learner expected of this step. */
function guessOf(lesson: Lesson, { step, progress }: LessonState): LessonStepView['guess'] {
  const predict: LessonStep | undefined = lesson.steps.find(({ id }) => id === step.guess);
  const [question] = predict?.questions ?? [];
  if (predict === undefined || question === undefined) return undefined;
  const chosen = question.options.find(({ id }) => id === choiceOf(predict, question, progress));
  if (chosen === undefined) return undefined;
  const asked = question.text || (lastQuestion.exec(predict.body)?.[0] ?? predict.title);
  const { text, isRight, reply } = chosen;
  const rightAnswer = question.options.find((option) => option.isRight)?.text ?? '';
  return { title: predict.title, question: asked, text, isRight, reply, rightAnswer };
}

function gapText(gap: StepGap, awaitsCommands: boolean): string | undefined {
  switch (gap) {
    case 'value':
      return t('Fill in your own value.');
    case 'choice':
      return awaitsCommands ? t('Run all the commands, then answer the question.') : t('Choose an answer.');
    case 'sentence':
      return t('Write a sentence, then compare it.');
    case undefined:
      return undefined;
  }
}
