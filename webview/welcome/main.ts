import type {
  WelcomeApp,
  WelcomeBack,
  WelcomeHostMessage,
  WelcomePanelMessage,
} from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles, button, element } from '../shared/dom.ts';
import { labelNextLesson, labelReviews } from '../shared/next-labels.ts';
import { progressRing } from '../shared/toolkit.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { DockerTest } from './docker-test.ts';
import { welcomeStyles } from './styles.ts';

/*
 * The welcome page has one button, which starts a real app. Its text always describes the real state of the cluster,
 * and stays until the learner continues. One who has begun the course finds the lesson to go on with instead.
 */
addStyles(welcomeStyles);
const post = openChannel<WelcomeHostMessage, WelcomePanelMessage>(onMessage);

let app: WelcomeApp = { type: 'app', state: 'none', isClusterEmpty: false, nodeCount: 0 };
let clusterMessage: string | undefined;
/** True from the press of the button until the app exists. */
let isPressed = false;
/** True once the learner has opened the app's page. */
let wasOpened = false;
/** Set while the learner takes it. */
let dockerTest: DockerTest | undefined;
/** Set for a learner who has begun the course. */
let back: WelcomeBack | undefined;
/** True once the learner has asked for the first app. The page then stays with it. */
let wantsApp = false;
/** Before `init`, the page knows neither its language nor whom it welcomes. */
let isInitialized = false;

const heading = element('h1', { tabindex: '-1' });
const text = element('p', {});
const start = element('button', { class: 'start', onclick: press });
const next = element('button', { class: 'start next', onclick: () => post({ type: 'next' }) });
const skip = element('button', { class: 'link', onclick: beginDockerTest });
const inside = element('button', { class: 'link', onclick: () => post({ type: 'showInside' }) });
const more = element('div', { class: 'more' }, inside, skip);
const ring = progressRing();
const buttons = element('div', { class: 'begin', hidden: true }, start, next, ring, more);
const goOn = element('button', { class: 'start go-on', onclick: continueCourse });
const review = element('button', { class: 'start secondary', onclick: () => post({ type: 'review' }) });
const backButtons = element('div', { class: 'begin' });
const showApp = element('button', { class: 'link', onclick: turnToApp });
const map = element('button', { class: 'link map', onclick: () => post({ type: 'openCourse' }) });
const links = element('div', { class: 'links' }, map, showApp);
const news = element('p', { class: 'small', role: 'status' });
const english = languageButton('en', 'English');
const korean = languageButton('ko', '한국어');
const dot = element('span', { 'aria-hidden': 'true' }, '·');
const languages = element('div', { class: 'languages', role: 'group' }, english, dot, korean);
document.body.replaceChildren(element('main', {}, heading, text, buttons, backButtons, news, links, languages));
// When VS Code gives the page the focus, it goes to the body. On a slow computer, that happens after `init`.
addEventListener('focus', () => {
  if (document.activeElement === document.body) mainButton().focus({ preventScroll: true });
});

function onMessage(message: WelcomeHostMessage): void {
  switch (message.type) {
    case 'init':
      isInitialized = true;
      setLanguage(message);
      english.setAttribute('aria-pressed', String(message.language === 'en'));
      korean.setAttribute('aria-pressed', String(message.language === 'ko'));
      break;
    case 'cluster':
      clusterMessage = message.state === 'running' ? undefined : message.message;
      break;
    case 'course':
      back = message.back;
      break;
    case 'app':
      app = message;
      if (app.state !== 'none') isPressed = false;
      break;
  }
  if (!isInitialized) return;
  if (dockerTest === undefined || message.type === 'init') render(); // new buttons would take the focus away
  if (message.type === 'init') mainButton().focus();
}

function mainButton(): HTMLElement {
  return buttons.hidden ? goOn : start;
}

function continueCourse(): void {
  post(back?.lesson === undefined ? { type: 'openCourse' } : { type: 'openLesson', lessonId: back.lesson.id });
}

function turnToApp(): void {
  wantsApp = true;
  if (app.state === 'running') render();
  else press();
  start.focus();
}

function beginDockerTest(): void {
  const show = () => {
    render();
    heading.focus(); // a screen reader reads on from here
  };
  dockerTest = new DockerTest(show, (skipsDocker) => {
    post({ type: skipsDocker ? 'skipDocker' : 'next' });
    dockerTest = undefined;
    buttons.replaceChildren(start, next, ring, more);
    render();
  });
  show();
}

function render(): void {
  const shownBack = wantsApp ? undefined : back;
  buttons.hidden = shownBack !== undefined;
  backButtons.hidden = showApp.hidden = shownBack === undefined;
  news.hidden = dockerTest !== undefined || shownBack !== undefined;
  map.textContent = translate('All lessons in the course map');
  if (shownBack === undefined) renderFirstApp();
  else renderBack(shownBack);
}

function renderBack({ lesson, dueCount }: WelcomeBack): void {
  heading.textContent = translate('Welcome back.');
  text.textContent = lesson
    ? translate('Your progress is saved. The course goes on here.')
    : translate('You have finished all the lessons that you can take here.');
  goOn.textContent = lesson ? labelNextLesson(lesson.title, lesson.isBegun) : translate('Course Map');
  review.textContent = labelReviews(dueCount);
  review.hidden = dueCount === 0;
  showApp.textContent = app.state === 'running' ? translate('Show my first app') : translate('Start my first app');
  if (!backButtons.hasChildNodes()) backButtons.append(goOn, review);
}

function renderFirstApp(): void {
  if (dockerTest !== undefined) {
    const view = dockerTest.view();
    heading.textContent = view.heading;
    text.replaceChildren(...view.text);
    buttons.replaceChildren(...view.buttons);
    return;
  }
  const runs = app.state === 'running';
  heading.textContent = runs
    ? translate('This is your first app.')
    : translate('There is a whole cluster in this window.');
  text.textContent = runs
    ? translate(
        'Each box marked Pod is a running copy of your app, on a computer called a node. The Service sends each request to one of them. Open your app to see which pod answers.',
      )
    : [
        ...(app.isClusterEmpty
          ? [translate('{0} computers, called nodes, and nothing on them yet.', app.nodeCount)]
          : []),
        translate('Press the button and watch your first app start on the right.'),
      ].join(' ');
  const isBusy = isPressed || app.state === 'starting';
  start.textContent = runs
    ? translate('Open my app')
    : isBusy
      ? translate('Starting …')
      : translate('Start my first app');
  start.setAttribute('aria-disabled', String(isBusy));
  start.classList.toggle('secondary', runs && wasOpened);
  next.textContent = translate('Next: what is a container?');
  next.hidden = !runs;
  next.classList.toggle('secondary', !wasOpened);
  skip.textContent = translate('I know Docker: ask me three questions');
  inside.textContent = translate('See what happened inside the cluster');
  more.hidden = !runs;
  ring.hidden = !isBusy;
  news.classList.toggle('trouble', app.state === 'trouble');
  news.replaceChildren(...newsNow(isBusy));
}

/** The line below the button. */
function newsNow(isBusy: boolean): readonly (Node | string)[] {
  if (app.state === 'running') {
    const file = button('link', 'hello-app.yaml', () => post({ type: 'openManifest' }));
    const sent = translate('The button sent the file {0} to the cluster. It says which app to run.', '\n');
    const [before = '', after = ''] = sent.split('\n');
    return [before, file, after];
  }
  if (app.state === 'trouble' || clusterMessage !== undefined) return [app.message ?? clusterMessage ?? ''];
  if (app.state === 'starting' && app.nodes !== undefined) return [translate('Your program starts on {0}.', app.nodes)];
  if (isBusy) return [translate('The cluster is looking for a node.')];
  return [translate('You can break everything here. Nothing leaves your computer.')];
}

function press(): void {
  if (start.getAttribute('aria-disabled') === 'true') return;
  wantsApp = true;
  if (app.state === 'running') wasOpened = true;
  else isPressed = true;
  post({ type: app.state === 'running' ? 'openApp' : 'startApp' });
  render();
}

function languageButton(language: 'en' | 'ko', name: string): HTMLElement {
  return button('link', name, () => post({ type: 'setLanguage', language }), { lang: language });
}

post({ type: 'ready' });
