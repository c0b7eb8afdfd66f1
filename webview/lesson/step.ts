import type {
  LessonCheckView,
  LessonPanelMessage,
  LessonQuestionView,
  LessonStepView,
} from '../../src/editor/protocol/index.ts';
import { button, element } from '../shared/dom.ts';
import { type Links, renderInlineMarkdown, renderMarkdown } from '../shared/markdown.ts';
import { translate } from '../shared/translate.ts';
import { renderAsk } from './ask-field.ts';
import { type Parts, setChildren } from './parts.ts';
import { renderPicture } from './picture.ts';

type Post = (message: LessonPanelMessage) => void;

const typeNames = {
  predict: () => translate('Predict'),
  do: () => translate('Do'),
  observe: () => translate('Look'),
  explain: () => translate('Explain'),
  repair: () => translate('Repair'),
  recap: () => '', // its title says it
};

/** The parts of the step, from top to bottom. What has not changed since the last call stays the same element. */
export function renderStep(step: LessonStepView, parts: Parts, post: Post): readonly HTMLElement[] {
  const links: Links = {
    terms: step.terms,
    open: (target) => openTarget(target, post),
    point: (object) => post({ type: 'point', object }),
  };
  const markdown = (text: string) => renderMarkdown(text, links);
  const inline = (text: string) => renderInlineMarkdown(text, links);
  const part = (key: string, source: unknown, make: () => HTMLElement) => parts.part(`${step.id} ${key}`, source, make);
  const rendered: HTMLElement[] = [
    part('text', [step.title, step.body, step.guess, step.terms], () =>
      element(
        'div',
        {},
        element('p', { class: 'type', hidden: step.type === 'recap' }, typeNames[step.type]()),
        element('h1', { tabindex: '-1' }, step.title),
        step.guess &&
          element(
            'div',
            { class: 'said' },
            element('span', {}, translate('You expected')),
            element('strong', {}, ...inline(step.guess.text)),
          ),
        ...markdown(step.body),
      ),
    ),
  ];
  const { picture, today, advice } = step;
  const figure = picture === undefined ? [] : [part('picture', picture, () => renderPicture(picture))];
  if (step.type === 'predict') rendered.push(...figure);
  for (const ask of step.asks)
    rendered.push(
      part(`ask ${ask.id}`, [ask.text, ask.pattern], () =>
        renderAsk(ask, inline(ask.text), (text) => post({ type: 'write', part: ask.id, text })),
      ),
    );
  if (step.files.length > 0) rendered.push(part('files', step.files, () => renderFiles(step.files, post)));
  if (step.commands.length > 0 || step.needsTerminal) {
    const notice = step.terminalNotice;
    if (notice !== undefined) rendered.push(part('trust', notice, () => element('p', { class: 'asks-trust' }, notice)));
    rendered.push(part('commands', step.commands, () => renderCommands(step, post)));
  }
  if (step.sentence !== undefined) {
    const { text, other } = step.sentence;
    rendered.push(part('sentence', other === undefined, () => renderSentence(text, other === undefined, post)));
    if (other !== undefined)
      rendered.push(
        part('other', other, () =>
          element('div', { class: 'result' }, element('h2', {}, translate('Compare')), ...markdown(other)),
        ),
      );
  }
  for (const question of step.questions)
    rendered.push(part(`question ${question.id}`, question, () => renderQuestion(step, question, inline, post)));
  if (step.checks.length > 0) {
    const items = step.checks.map((check) => part(`check ${check.id}`, check, () => renderCheck(check, inline, post)));
    const list = part('checks', '', () => element('ul', { class: 'checks', 'aria-label': translate('Done when') }));
    setChildren(list, items);
    rendered.push(list);
  }
  const advised = part('advice', '', () => element('div', { role: 'status' }));
  setChildren(
    advised,
    advice.map((text) => part(`advice ${text}`, '', () => element('div', { class: 'hint advice' }, ...markdown(text)))),
  );
  rendered.push(advised);
  for (const [index, hint] of step.hints.entries())
    rendered.push(
      part(`hint ${index}`, hint, () =>
        element('div', { class: 'hint' }, element('h2', {}, translate('Hint {0}', index + 1)), ...markdown(hint)),
      ),
    );
  if (step.isDone && (step.result !== undefined || step.guess !== undefined))
    rendered.push(
      part('result', [step.result, step.guess, step.ownCommands, step.terms], () => renderResult(step, markdown)),
    );
  if (step.type !== 'predict') rendered.push(...figure);
  if (today !== undefined)
    rendered.push(
      part('today', [today, step.terms], () =>
        element('aside', { class: 'today' }, element('h2', {}, translate('Then and now')), ...markdown(today)),
      ),
    );
  return rendered;
}

function openTarget(target: string, post: Post): void {
  if (target.startsWith('#')) return post({ type: 'showObject', object: target.slice(1) });
  if (target.startsWith('https:')) return post({ type: 'openLink', url: target });
  const [path = '', lineWith] = target.split('#');
  post({ type: 'openFile', path, lineWith: lineWith && decodeURIComponent(lineWith) });
}

function renderQuestion(
  step: LessonStepView,
  question: LessonQuestionView,
  inline: (text: string) => readonly (Node | string)[],
  post: Post,
): HTMLElement {
  const { reply } = question;
  return element(
    'fieldset',
    {},
    element('legend', { class: question.text === '' ? 'sr-only' : undefined }, ...inline(question.text || step.title)),
    ...question.options.map(({ id, text }) =>
      element(
        'label',
        { class: 'option' },
        element('input', {
          type: 'radio',
          name: `${step.id} ${question.id}`,
          checked: id === question.choice,
          'data-focus': `option ${id}`,
          onchange: () => post({ type: 'choose', question: question.id, option: id }),
        }),
        element('span', {}, ...inline(text)),
      ),
    ),
    step.type === 'predict' &&
      element('p', { class: 'muted' }, translate('A wrong guess is worth as much as a right one. You will see.')),
    reply &&
      element(
        'p',
        { class: 'reply', role: 'status' },
        element('strong', {}, reply.isRight ? translate('Yes.') : translate('Not quite.')),
        ' ',
        ...inline(reply.text),
      ),
  );
}

/** An answer is sent when the learner presses Enter or leaves the field. */
function answerField(value: string, write: (text: string) => void): HTMLElement {
  const input = element('input', {
    type: 'text',
    value,
    spellcheck: 'false',
    autocomplete: 'off',
    'data-focus': 'field',
  });
  input.addEventListener('change', () => write(input.value.trim()));
  return element('label', { class: 'field' }, element('span', {}, translate('Your answer')), input);
}

function renderFiles(files: readonly string[], post: Post): HTMLElement {
  const buttons = files.map((path) =>
    button('button', translate('Open {0}', path.split('/').at(-1) ?? path), () =>
      post({ type: 'openFile', path, lineWith: undefined }),
    ),
  );
  return element('div', { class: 'row' }, ...buttons);
}

function renderCommands({ commands, needsTerminal, needsSecondTerminal }: LessonStepView, post: Post): HTMLElement {
  const lines = commands.map(({ run, hasButton }) => {
    const onclick = () => post({ type: 'runCommand', command: run });
    return element(
      'div',
      { class: 'command' },
      run === ''
        ? element('span', { class: 'own' }, translate('Here you type a command of your own.'))
        : renderCommand(run),
      hasButton && button('button', translate('Run'), onclick, { 'aria-label': translate('Run {0}', run) }),
    );
  });
  const first = button('button', translate('Open the terminal'), () => post({ type: 'openTerminal' }));
  const second = button('button', translate('Open a second terminal'), () => post({ type: 'openSecondTerminal' }));
  second.hidden = !needsSecondTerminal;
  return element('div', {}, ...lines, needsTerminal && element('div', { class: 'row' }, first, second));
}

/** A line may break only between words: after a hyphen, the rest of a flag would look like another word. */
function renderCommand(command: string): HTMLElement {
  return element('code', {}, ...command.split(' ').flatMap((word) => [element('span', {}, word), ' ']));
}

function renderCheck(
  { id, text, isPassed, missing, answer }: LessonCheckView,
  inline: (text: string) => readonly (Node | string)[],
  post: Post,
): HTMLElement {
  return element(
    'li',
    { class: isPassed ? 'passed' : 'waiting' },
    element('span', { class: 'tick', 'aria-hidden': 'true' }, isPassed ? '✓' : '○'),
    element(
      'div',
      {},
      element('span', { class: 'sr-only' }, `${isPassed ? translate('done') : translate('not yet')}: `),
      ...inline(text),
      answer !== undefined && answerField(answer, (text) => post({ type: 'write', part: id, text })),
      missing !== undefined && element('span', { class: 'missing' }, missing),
    ),
  );
}

function renderSentence(text: string, isOpen: boolean, post: Post): HTMLElement {
  const area = element('textarea', {
    'aria-label': translate('Your answer'),
    placeholder: translate('One or two sentences'),
    'data-focus': 'sentence',
  });
  area.value = text;
  const keep = () => post({ type: 'write', part: '', text: area.value });
  area.addEventListener('change', keep);
  const compare = button('button', translate('Compare with an answer'), () => {
    if (area.value.trim() === '') return area.focus();
    keep();
    post({ type: 'compare' });
  });
  return element('div', { class: 'field' }, area, isOpen && element('div', { class: 'row' }, compare));
}

/** Holds the result against what the learner expected. */
function renderResult(
  { guess, result, ownCommands }: LessonStepView,
  markdown: (text: string) => readonly Node[],
): HTMLElement {
  if (ownCommands !== undefined)
    return element(
      'div',
      { class: 'result ways' },
      element('section', {}, element('h2', {}, translate('The shortest way')), ...markdown(result ?? '')),
      element(
        'section',
        {},
        element('h2', {}, translate('Your way')),
        element('ol', {}, ...ownCommands.map((command) => element('li', {}, renderCommand(command)))),
        element(
          'p',
          { class: 'muted' },
          ownCommands.length === 0
            ? translate('You needed no kubectl command.')
            : translate('As the API server saw your commands, without their options.'),
        ),
      ),
    );
  return element(
    'div',
    { class: 'result' },
    guess && element('h2', {}, guess.isRight ? translate('As you expected') : translate('Not quite what you expected')),
    ...markdown(guess?.reply ?? ''),
    ...markdown(result ?? ''),
  );
}
