/** What stands around a step: the head with its bar, the notes, and the buttons at the foot. */
import type { LessonPanelMessage, LessonView } from '../../src/editor/protocol/index.ts';
import { button, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

type Post = (message: LessonPanelMessage) => void;

/** The lesson's title, and a bar with a part for each step. */
export function renderHead({ title, steps, step }: LessonView, post: Post): HTMLElement {
  const current = steps.findIndex(({ id }) => id === step.id);
  const parts = steps.map(({ id, title: name, isDone, isOpen }, index) =>
    element('button', {
      class: isDone && 'done',
      title: name,
      'aria-label': `${index + 1}. ${name}, ${isDone ? translate('done') : translate('not yet')}`,
      'aria-current': index === current && 'step',
      'aria-disabled': !isOpen && 'true',
      'data-focus': `step ${id}`,
      onclick: () => isOpen && post({ type: 'openStep', stepId: id }),
    }),
  );
  const facts = element(
    'div',
    { class: 'facts' },
    element('span', {}, title),
    element('button', { onclick: () => post({ type: 'openCourse' }) }, translate('Course Map')),
    element('button', { onclick: () => post({ type: 'reset' }) }, translate('Start over')),
    element('span', { hidden: steps.length === 1 }, translate('Step {0} of {1}', current + 1, steps.length)),
  );
  const items = parts.map((part) => element('li', {}, part));
  return element('div', {}, facts, element('ol', { class: 'bar', 'aria-label': translate('Steps') }, ...items));
}

/** The learner's own notes on the lesson. */
export function renderNote(note: string, post: Post): HTMLElement {
  const area = element('textarea', { 'aria-label': translate('My notes'), maxlength: '10000' }, note);
  // At each key, because a panel that is closed gets no last event.
  area.addEventListener('input', () => post({ type: 'note', text: area.value }));
  return element('details', { class: 'note', open: note !== '' }, element('summary', {}, translate('My notes')), area);
}

/** What has to happen before the next step. */
export function renderGaps(missing: readonly string[]): HTMLElement {
  return element(
    'div',
    {},
    element('h2', {}, translate('Before you go on:')),
    element('ul', {}, ...missing.map((text) => element('li', {}, text.replaceAll('`', '')))),
  );
}

/** Back, Hint and Next. The button for Next has its text in `data-label`, because the page may show another one. */
export function renderButtons(
  { steps, step, isCleanedUp, nextLesson }: LessonView,
  offersHint: boolean,
  { post, goOn, showMore }: { readonly post: Post; goOn(): void; showMore(): void },
): HTMLElement {
  const current = steps.findIndex(({ id }) => id === step.id);
  const before = steps[current - 1];
  const isLast = current === steps.length - 1;
  const isFinished = isLast && step.isDone;
  const sender = (focus: string, look: string, text: string, message: LessonPanelMessage) =>
    button(look, text, () => post(message), { 'data-focus': focus });
  const hint = offersHint
    ? sender('hint', 'button offered', translate('Do you want a hint?'), { type: 'revealHint' })
    : sender('hint', 'button', translate('Hint'), { type: 'revealHint' });
  const next = button('button primary', '', goOn, {
    'data-focus': 'next',
    'aria-disabled': !step.isDone && 'true',
    'data-label': isLast && nextLesson ? translate('Next lesson: {0}', nextLesson.title) : translate('Next'),
  });
  return element(
    'div',
    { class: 'row' },
    before && sender('back', 'button', translate('Back'), { type: 'openStep', stepId: before.id }),
    button('link more', translate('More below ↓'), showMore, { hidden: true }),
    element('span', { class: 'space' }),
    !step.isDone && step.hints.length < step.hintCount && hint,
    isFinished && isCleanedUp && element('span', { class: 'muted' }, translate('Cleaned up')),
    isFinished && !isCleanedUp && sender('clean', 'button', translate('Clean up'), { type: 'cleanUp' }),
    isFinished && !nextLesson
      ? sender('next', 'button primary', translate('What I have done'), { type: 'openRecord' })
      : next,
  );
}
