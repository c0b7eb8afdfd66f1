import { h, render as renderInto } from 'preact';
import type { CourseHostMessage, CoursePage, CoursePanelMessage, CourseView } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles, element } from '../shared/dom.ts';
import { pageStyles } from '../shared/page-styles.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { ClassPage } from './class-page.tsx';
import { DocumentsPage } from './documents-page.tsx';
import { PracticePage } from './practice-page.tsx';
import { renderFound, renderGlossary, renderGroups, renderHours, renderNext, renderRecords } from './pages.ts';
import { StoredLabs } from './stored-labs.tsx';
import { courseStyles } from './styles.ts';

/* The course map: the way through all lessons, practice, the glossary, and what the learner has done. */
addStyles(pageStyles + courseStyles);
const post = openChannel<CourseHostMessage, CoursePanelMessage>((message) => {
  setLanguage(message);
  const isSame = JSON.stringify(course) === JSON.stringify(message.course);
  course = message.course;
  latest = message;
  renderComponents();
  if (message.page !== undefined) turnTo(message.page);
  else if (!isSame && !['documents', 'practice', 'class'].includes(shown))
    render(); // otherwise a button could be replaced while it is pressed
  else renderHeader();
  focusExams();
});

const pages: Readonly<Record<CoursePage, { title(): string; render(view: CourseView): readonly HTMLElement[] }>> = {
  path: {
    title: () => translate('Recommended order'),
    render: (view) => [
      renderNext(view, post),
      ...renderGroups(view, view.path, (title, index) => `${index + 1}. ${title}`, post),
      renderHours(view, post),
    ],
  },
  chapters: {
    title: () => translate('By chapter'),
    render: (view) =>
      renderGroups(view, view.chapters, (title, index) => translate('Chapter {0}: {1}', index, title), post),
  },
  documents: { title: () => translate('By document'), render: () => [documentsRoot] },
  practice: { title: () => translate('Practise'), render: () => [practiceRoot] },
  glossary: { title: () => translate('Glossary'), render: (view) => [renderGlossary(view, view.glossary, post)] },
  record: {
    title: () => translate('What I have done'),
    render: (view) => renderRecords(view, labsRoot, post),
  },
  class: { title: () => translate('Class'), render: () => [classRoot] },
};

let course: CourseView | undefined;
let latest: CourseHostMessage | undefined;
const documentsRoot = element('div', { class: 'documents' });
const practiceRoot = element('div', { class: 'practice' });
const classRoot = element('div', { class: 'class' });
const labsRoot = element('div', { class: 'stored-labs' });
let shown: CoursePage = 'path';
/** True from a click on a search's link to the exams until the page *Practise* has loaded. */
let wantsExams = false;
const heading = element('h1', {});
const search = element('input', { type: 'text', role: 'searchbox', spellcheck: 'false', oninput: renderFromTop });
const tabs = new Map(
  (Object.keys(pages) as CoursePage[]).map((page) => [page, element('button', { onclick: () => turnTo(page) })]),
);
const linkButton = element('button', { class: 'link', onclick: () => post({ type: 'copyLink', code: undefined }) });
const content = element('div', {});
const main = element('main', {}, content);
document.body.replaceChildren(
  element('header', {}, element('div', {}, heading, linkButton, search), element('nav', {}, ...tabs.values())),
  main,
);

function turnTo(page: CoursePage): void {
  shown = page;
  classRoot.querySelector('dialog')?.close(); // it would come back without being modal
  if (page === 'practice') post({ type: 'showPractice' });
  if (page === 'record') post({ type: 'measureLabs' });
  search.value = '';
  renderFromTop();
}

function showExams(): void {
  turnTo('practice');
  wantsExams = true;
  focusExams();
}

function focusExams(): void {
  if (!wantsExams || latest?.practice === undefined) return;
  wantsExams = false;
  const title = content.querySelector<HTMLElement>('#mock-exam');
  if (title === null) return;
  title.focus({ preventScroll: true });
  main.scrollBy(0, title.getBoundingClientRect().top - main.getBoundingClientRect().top);
}

function renderFromTop(): void {
  render();
  main.scrollTop = 0;
}

/** These pages change in place, so that the focus and a typed code stay. */
function renderComponents(): void {
  renderInto(course && h(DocumentsPage, { documents: course.documents, post }), documentsRoot);
  renderInto(
    h(PracticePage, {
      view: latest?.practice,
      codeProblem: latest?.codeProblem,
      assignment: latest?.assignment,
      hasLinks: latest?.hasLinks,
      post,
    }),
    practiceRoot,
  );
  renderInto(latest?.class && h(ClassPage, { view: latest.class, post }), classRoot);
  renderInto(latest?.storedLabs && h(StoredLabs, { view: latest.storedLabs, post }), labsRoot);
}

function render(): void {
  if (course === undefined) return;
  renderHeader();
  const query = search.value.trim();
  const children = query === '' ? pages[shown].render(course) : renderFound(course, query, post, showExams);
  // Inserting a page's root again would take the focus from its fields.
  if (children.length === 1 && children[0]?.parentNode === content) return;
  content.replaceChildren(...children);
}

function renderHeader(): void {
  heading.textContent = translate('Course Map');
  Object.assign(linkButton, { textContent: translate('Copy a link…'), hidden: latest?.hasLinks !== true });
  search.placeholder = search.ariaLabel = translate('Search for a term or a command');
  for (const [page, tab] of tabs) {
    tab.textContent = pages[page].title();
    tab.ariaCurrent = page === shown && search.value.trim() === '' ? 'page' : null;
    tab.hidden = page === 'class' && latest?.class === undefined;
  }
}

post({ type: 'ready' });
