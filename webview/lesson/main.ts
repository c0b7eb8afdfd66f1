import type {
  ClusterState,
  LessonHostMessage,
  LessonPanelMessage,
  LessonView,
  TrustNotice,
} from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles, button, element } from '../shared/dom.ts';
import { pageStyles } from '../shared/page-styles.ts';
import { progressRing } from '../shared/toolkit.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { renderButtons, renderGaps, renderHead, renderNote } from './title-and-buttons.ts';
import { Parts, setChildren } from './parts.ts';
import { renderStep } from './step.ts';
import { lessonStyles } from './styles.ts';

/*
 * One step at a time. Nothing closes or scrolls by itself: a step stays until the learner presses Next. Only what the
 * learner's own action has brought comes into sight, e.g. the reply to an answer.
 */
addStyles(pageStyles + lessonStyles);
const send = openChannel<LessonHostMessage, LessonPanelMessage>(onMessage);

/** These actions of the learner bring a new text on the page. */
const asking: readonly LessonPanelMessage['type'][] = ['choose', 'write', 'compare', 'revealHint'];
/** What comes within this time after such an action belongs to it. */
const replyMsMax = 1000;

/** After this time without progress, the page points to the hints. */
const offerHintMs = 60_000;
/** Or after this many tries to go on. */
const triesMax = 2;

let lesson: LessonView | undefined;
let cluster: ClusterState = 'starting';
let clusterMessage: string | undefined;
let trust: TrustNotice | undefined;
let problem: string | undefined;
/** How often the learner has pressed Next before the step was done. */
let tries = 0;
let isHintOffered = false;
let hintTimer = 0;
let askedAt = -replyMsMax;
/** The results that Next has brought into sight. */
const ledTo = new WeakSet<Element>();
const parts = new Parts();
const head = element('header', {});
const content = element('div', {});
const page = element('main', {}, content);
const gaps = element('div', { class: 'gaps', role: 'status' });
const buttons = element('div', {});
const announcer = element('div', { class: 'sr-only', role: 'status', 'aria-live': 'polite' });
document.body.replaceChildren(head, page, element('footer', {}, gaps, buttons), announcer);

page.addEventListener('scroll', pointBelow, { passive: true });
new ResizeObserver(pointBelow).observe(page);

function onMessage(message: LessonHostMessage): void {
  switch (message.type) {
    case 'init':
      setLanguage(message);
      cluster = message.cluster;
      trust = message.trust;
      parts.clear();
      break;
    case 'cluster':
      cluster = message.state;
      clusterMessage = message.message;
      trust = message.trust;
      break;
    case 'lesson':
      return show(message.lesson);
    case 'failed':
      problem = message.message;
      break;
  }
  render();
}

function show(next: LessonView): void {
  const before = lesson;
  lesson = next;
  problem = undefined;
  const isNewStep = before?.id !== next.id || before.step.id !== next.step.id;
  if (isNewStep) {
    tries = 0;
    askedAt = -replyMsMax;
    parts.clear();
  } else announceProgress(before, next);
  const passed = (view: LessonView) => view.step.checks.filter((check) => check.isPassed).length;
  if (isNewStep || passed(before) !== passed(next) || before.step.hints.length !== next.step.hints.length)
    waitForHint();
  const known = new Set(answers());
  render();
  if (!isNewStep) {
    if (performance.now() - askedAt < replyMsMax)
      answers()
        .findLast((answer) => !known.has(answer))
        ?.scrollIntoView({ block: 'nearest' });
    return;
  }
  page.scrollTop = 0;
  if (before !== undefined) content.querySelector<HTMLElement>('h1')?.focus();
}

/** The texts that answer the learner, from top to bottom. */
const answers = () => [...content.querySelectorAll<HTMLElement>('.reply, .hint, .result')];

function post(message: LessonPanelMessage): void {
  if (asking.includes(message.type)) askedAt = performance.now();
  send(message);
}

/** Points to the hints if nothing happens for a while. */
function waitForHint(): void {
  clearTimeout(hintTimer);
  isHintOffered = false;
  hintTimer = window.setTimeout(() => {
    isHintOffered = true;
    render();
  }, offerHintMs);
}

function render(): void {
  if (lesson === undefined)
    return content.replaceChildren(element('p', { class: 'muted loading' }, progressRing(), translate('Loading')));
  const view = lesson;
  const { step } = view;
  setChildren(head, [parts.part('facts', [view.title, view.steps, step.id], () => renderHead(view, post))]);
  setChildren(content, [
    parts.part('notice', [cluster, clusterMessage, problem, trust, view.obstacle], renderNotice),
    ...(view.obstacle === undefined
      ? [...renderStep(step, parts, post), parts.part('note', view.id, () => renderNote(view.note, post))]
      : []),
  ]);
  buttons.hidden = view.obstacle !== undefined;
  const missing = tries > 0 ? step.missing : [];
  setChildren(gaps, missing.length === 0 ? [] : [parts.part('gaps', missing, () => renderGaps(missing))]);
  const offersHint = (isHintOffered || tries >= triesMax) && step.type !== 'predict';
  setChildren(buttons, [
    parts.part(
      'buttons',
      [view.steps, step.id, step.isDone, step.hints.length, view.nextLesson, view.isCleanedUp, offersHint],
      () => renderButtons(view, offersHint, { post, goOn, showMore }),
    ),
  ]);
  pointBelow();
}

/** What the learner has yet to see below: what keeps the step open, or its result, picture and box. */
function nextBelow(): Element | undefined {
  const wanted = lesson?.step.isDone ? '.result, figure, .today' : '.field, fieldset, .waiting, .advice';
  return [...content.querySelectorAll(wanted)].find((node) => !isInSight(node) && !ledTo.has(node));
}

function showMore(): void {
  nextBelow()?.scrollIntoView({ block: 'center' });
}

/** Says in the footer that there is more below. With the terminal open, the page is low. */
function pointBelow(): void {
  const more = buttons.querySelector<HTMLElement>('.more');
  const next = buttons.querySelector<HTMLElement>('[data-label]');
  if (more === null || next === null || lesson === undefined) return;
  const hasMore = nextBelow() !== undefined;
  // The row must not lose a line by a shorter text. More would come into sight, and the longer text would return.
  const row = next.parentElement;
  if (hasMore && row !== null) row.style.minHeight = `${row.offsetHeight}px`;
  more.hidden = !hasMore || lesson.step.isDone;
  const label = hasMore && lesson.step.isDone ? translate('Read on ↓') : (next.dataset['label'] ?? '');
  if (next.textContent !== label) next.textContent = label;
}

function renderNotice(): HTMLElement {
  const line = (text: string | undefined) => text !== undefined && element('p', {}, text);
  const offer = (text: string | undefined, type: 'setScene' | 'startCluster' | 'trustFolder') =>
    text !== undefined && button('button', text, () => post({ type }));
  const isStopped = cluster === 'stopped';
  return element(
    'div',
    { class: 'notice', role: 'status' },
    problem !== undefined && element('p', { class: 'error' }, problem),
    line(lesson?.obstacle?.text),
    offer(lesson?.obstacle?.button, 'setScene'),
    isStopped && line(translate('The cluster is stopped. Start it to check your steps.')),
    isStopped && offer(translate('Start cluster'), 'startCluster'),
    !isStopped && cluster !== 'running' && line(clusterMessage ?? translate('Waiting for the cluster …')),
    line(trust?.text),
    offer(trust?.button, 'trustFolder'),
  );
}

/** Goes to the next step or lesson. If the step is not done, says what is missing. */
function goOn(): void {
  if (lesson === undefined) return;
  const { step, steps, nextLesson } = lesson;
  if (!step.isDone) {
    tries++;
    return render();
  }
  // The result, its picture and its box must not be missed. Each press leads to the next one that is still below.
  const unseen = nextBelow();
  if (unseen !== undefined) {
    ledTo.add(unseen);
    unseen.scrollIntoView({ block: 'start' });
    return pointBelow();
  }
  if (step.id !== steps.at(-1)?.id) post({ type: 'next' });
  else if (nextLesson !== undefined) post({ type: 'openLesson', lessonId: nextLesson.id });
}

/** True if an element is in sight, or at least its first six lines. */
function isInSight(node: Element): boolean {
  const { top, height } = node.getBoundingClientRect();
  return top + Math.min(height - 4, 150) <= page.getBoundingClientRect().bottom;
}

/** Tells a screen reader which checks have passed. Does not move the focus. */
function announceProgress(before: LessonView, { step }: LessonView): void {
  const news = step.checks
    .filter((check, index) => check.isPassed && before.step.checks[index]?.isPassed === false)
    .map((check) => check.text);
  if (step.isDone && !before.step.isDone) news.push(translate('Step done: {0}', step.title));
  if (news.length > 0) announcer.textContent = news.join('. ');
}

render();
post({ type: 'ready' });
