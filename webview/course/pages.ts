import type {
  CourseGroupView,
  CourseLessonView,
  CoursePanelMessage,
  CourseView,
  TermView,
} from '../../src/editor/protocol/index.ts';
import { button, element } from '../shared/dom.ts';
import { labelNextLesson, labelReviews } from '../shared/next-labels.ts';
import { translate } from '../shared/translate.ts';
import { describeCorePath, describeDone, describeTimeLeft } from './progress-text.ts';
import { searchCourse, type SearchResult } from './search.ts';
import type { FoundPassage } from './search-passages.ts';

/** Sends a message to the extension. */
export type Post = (message: CoursePanelMessage) => void;

/** A term names so many of the lessons that use it. */
const lessonsOfTermMax = 3;
/** A search shows this many lessons above the terms, so that both are in sight. */
const lessonsAboveTerms = 1;

const isThere = ({ state }: CourseLessonView) => state !== 'coming';
const isDone = ({ state }: CourseLessonView) => state === 'done';
const muted = (text: string) => element('span', { class: 'muted' }, text);
const opener =
  ({ id, missingNeeds }: CourseLessonView, post: Post) =>
  () =>
    post({ type: missingNeeds === undefined ? 'openLesson' : 'readLesson', lessonId: id });
const coreMark = () => element('span', { class: 'core' }, translate('Core'));
const desktopMark = () => element('span', { class: 'desktop-only' }, translate('desktop only'));

/** The one thing to do, with the reviews that are due beside it, and how far the learner is. */
export function renderNext(course: CourseView, post: Post): HTMLElement {
  const lessons = course.lessons.filter(isThere);
  const next = lessons.find(({ id }) => id === course.next);
  const { dueCount = 0 } = course;
  return element(
    'section',
    { class: 'next' },
    element(
      'div',
      { class: 'row' },
      next && button('button primary', labelNextLesson(next.title, next.state === 'begun'), opener(next, post)),
      dueCount > 0 &&
        button(next ? 'button' : 'button primary', labelReviews(dueCount), () => post({ type: 'review' })),
    ),
    element(
      'div',
      { class: 'bar', 'aria-hidden': 'true' },
      ...lessons.map(({ state }) => element('span', { class: state })),
    ),
    element('p', { class: 'muted' }, describeDone(lessons)),
  );
}

/** How long the course takes, and what else applies to all of it. */
export function renderHours(course: CourseView, post: Post): HTMLElement {
  const lessons = course.lessons.filter(isThere);
  const timeLeft = describeTimeLeft(lessons);
  return element(
    'section',
    { class: 'hours' },
    timeLeft !== undefined && element('p', {}, timeLeft),
    element('p', {}, coreMark(), ' ', describeCorePath(lessons.filter(({ isCore }) => isCore))),
    course.desktopOnlyCount > 0 &&
      element(
        'p',
        {},
        translate('Lessons that need Drydock on the desktop: {0}. You can read them here.', course.desktopOnlyCount),
      ),
    element(
      'p',
      { class: 'muted' },
      translate(
        'Times are estimated from words, commands and files, at a beginner’s pace. Notes, optional steps and waits are extra.',
      ),
    ),
    element(
      'div',
      { class: 'row' },
      button('button', translate('Save as a handbook…'), () => post({ type: 'saveHandbook' })),
    ),
  );
}

/** The parts of the path, or the chapters. In each, the lessons that are still coming stand last. */
export function renderGroups(
  course: CourseView,
  groups: readonly CourseGroupView[],
  nameOf: (title: string, index: number) => string,
  post: Post,
): readonly HTMLElement[] {
  return groups.map((group, index) => {
    const lessons = group.lessons.flatMap((id) => course.lessons.find((lesson) => lesson.id === id) ?? []);
    const there = lessons.filter(isThere);
    return element(
      'section',
      {},
      element('h2', {}, nameOf(group.title, index), muted(`${there.filter(isDone).length}/${there.length}`)),
      renderLessons(course, [...there, ...lessons.filter((lesson) => !isThere(lesson))], post),
    );
  });
}

function renderLessons(
  course: CourseView,
  lessons: readonly CourseLessonView[],
  post: Post,
  passagesOf?: SearchResult['passagesOf'],
): HTMLElement {
  const rows = lessons.map((lesson) => {
    const { state, title, summary, minutes, doneCount, stepCount, isBrokenCluster, missingNeeds } = lesson;
    const time = translate('{0} min', minutes);
    const facts = {
      new: time,
      skipped: translate('skipped'),
      begun: `${doneCount}/${stepCount} · ${time}`,
      done: doneCount < stepCount ? translate('done · new steps: {0}', stepCount - doneCount) : translate('done'),
      coming: translate('coming'),
    };
    return element(
      'li',
      { class: state, 'aria-current': lesson.id === course.next ? 'step' : undefined },
      element(
        isThere(lesson) ? 'button' : 'div',
        { class: 'lesson', onclick: isThere(lesson) && opener(lesson, post) },
        element(
          'span',
          { class: isBrokenCluster ? 'stop broken' : 'stop', 'aria-hidden': 'true' },
          isDone(lesson) ? '✓' : isBrokenCluster ? '?' : '',
        ),
        element(
          'span',
          {},
          element('strong', {}, title),
          ' ',
          lesson.isCore && coreMark(),
          missingNeeds !== undefined && desktopMark(),
        ),
        muted(lesson.isRecapOpen ? translate('tasks done · recap open') : facts[state]),
        element('span', { class: 'muted about' }, summary),
        missingNeeds !== undefined && element('span', { class: 'muted about' }, missingNeeds),
      ),
      isThere(lesson) &&
        button('link read', translate('Read'), () => post({ type: 'readLesson', lessonId: lesson.id }), {
          'aria-label': translate('Read · {0}', title),
        }),
      ...(passagesOf?.(lesson) ?? []).map((passage) => renderPassage(passage, post)),
    );
  });
  return element('ol', { class: 'way' }, ...rows);
}

function renderPassage(
  { lessonId, step, title, snippet: [before, match, after] }: FoundPassage,
  post: Post,
): HTMLElement {
  return element(
    'button',
    { class: 'passage', onclick: () => post({ type: 'readLesson', lessonId, step }) },
    element('span', { class: 'link' }, title),
    element('span', { class: 'muted' }, before, match && element('mark', {}, match), after),
  );
}

/** Terms with their meanings, and the first lessons that use them. */
export function renderGlossary({ lessons }: CourseView, terms: readonly TermView[], post: Post): HTMLElement {
  const { lang } = document.documentElement;
  const entries = terms
    .toSorted((a, b) => a.name.localeCompare(b.name, lang))
    .flatMap(({ id, name, otherName, meaning }) => {
      const users = lessons.filter((lesson) => lesson.terms.includes(id)).slice(0, lessonsOfTermMax);
      const links = users.map((lesson) =>
        button('link', lesson.title, () => post({ type: 'readLesson', lessonId: lesson.id, topic: name })),
      );
      return [
        element('dt', {}, name, muted(lang === 'ko' && name !== otherName ? otherName : '')),
        element('dd', {}, meaning, element('div', {}, ...links)),
      ];
    });
  return element('dl', {}, ...entries);
}

/** The lessons that a search finds, best first and with their passages, and the terms. */
export function renderFound(
  course: CourseView,
  query: string,
  post: Post,
  showExams: () => void,
): readonly HTMLElement[] {
  const { terms, lessons, passagesOf, isAboutExams } = searchCourse(course, query);
  if (isAboutExams && terms.length + lessons.length === 0) return [renderExamLink(showExams)];
  const broken = lessons.filter(({ isBrokenCluster }) => isBrokenCluster).length;
  return [
    ...(isAboutExams ? [renderExamLink(showExams)] : []),
    element(
      'p',
      { class: 'muted', role: 'status' },
      translate('Terms: {0} · Lessons: {1} · Broken clusters: {2}', terms.length, lessons.length - broken, broken),
    ),
    renderLessons(course, lessons.slice(0, lessonsAboveTerms), post, passagesOf),
    renderGlossary(course, terms, post),
    renderLessons(course, lessons.slice(lessonsAboveTerms), post, passagesOf),
  ];
}

function renderExamLink(showExams: () => void): HTMLElement {
  return element(
    'section',
    { class: 'callout' },
    element('p', { role: 'status' }, translate('Prepare for the CKA and CKAD certifications with timed mock exams.')),
    element('p', {}, button('button primary', translate('Go to the mock exams'), showExams)),
  );
}

/** What the learner has done, lesson by lesson. */
export function renderRecords({ records }: CourseView, storedLabs: HTMLElement, post: Post): readonly HTMLElement[] {
  const buttons = [
    button('button', translate('Save for printing…'), () => post({ type: 'print' })),
    button('button', translate('Export…'), () => post({ type: 'export' })),
    button('button', translate('Import…'), () => post({ type: 'import' })),
    button('button', translate('Start the course over…'), () => post({ type: 'reset' })),
    button('button', translate('For teachers: a class’s progress…'), () => post({ type: 'chooseClass' })),
  ];
  return [
    element('div', { class: 'row' }, ...buttons),
    storedLabs,
    element(
      'p',
      { class: 'muted', hidden: records.length > 0 },
      translate('What you do in a lesson is listed here, with your answers and notes.'),
    ),
    ...records.map(({ title, state, sections }) =>
      element(
        'section',
        { class: 'record' },
        element('h2', {}, title, muted(state)),
        ...sections.flatMap((section) => [
          element('h3', { class: 'muted' }, section.title),
          element('ul', {}, ...section.lines.map((line) => element('li', {}, line))),
        ]),
      ),
    ),
  ];
}
