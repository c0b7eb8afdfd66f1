import { compileRegex } from '../../src/base/index.ts';
import type { LessonAskView } from '../../src/editor/protocol/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** The first letters of a good value may not fit yet. So the error waits for a pause in the typing. */
const pauseMs = 1000;

/** A field for a value of the learner. It counts at once, so that it shows in the commands while it is typed. */
export function renderAsk(
  { id, pattern, value }: LessonAskView,
  label: readonly (Node | string)[],
  write: (text: string) => void,
): HTMLElement {
  const error = element('p', { class: 'error', id: `error-${id}`, role: 'alert' });
  const input = element('input', {
    type: 'text',
    value,
    spellcheck: 'false',
    autocomplete: 'off',
    'aria-describedby': error.id,
    'data-focus': 'field',
  });
  const showError = (isWrong: boolean) => {
    input.setAttribute('aria-invalid', String(isWrong));
    error.textContent = isWrong ? translate('This value does not fit. See above what is asked for.') : '';
  };
  let timer = 0;
  input.addEventListener('input', () => {
    const text = input.value.trim();
    write(text);
    clearTimeout(timer);
    if (text === '' || compileRegex(pattern).test(text)) showError(false);
    else timer = window.setTimeout(() => showError(true), pauseMs);
  });
  return element(
    'div',
    { class: 'ask' },
    element('label', { class: 'field' }, element('span', {}, ...label), input),
    error,
  );
}
