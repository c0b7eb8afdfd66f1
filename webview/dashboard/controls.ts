import { allChoice, type Choice } from '../../src/editor/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** A list to choose from. An option is its value and its text. */
export function select(
  label: string,
  options: readonly (readonly [string, string])[],
  chosen: string,
  choose: (value: string) => void,
): HTMLSelectElement {
  const list = element(
    'select',
    { 'aria-label': label, title: label, 'data-key': label, onchange: () => choose(list.value) },
    ...options.map(([value, text]) => element('option', { value, selected: value === chosen }, text)),
  );
  return list;
}

/** What lets the user choose the values of a variable. */
export function variableControl(
  choice: Choice,
  label: string,
  choose: (values: readonly string[]) => void,
): HTMLElement {
  const { variable, options, chosen, error } = choice;
  const all = variable.hasAll ? [[allChoice, translate('All')] as const] : [];
  const named = [...all, ...options.map((option) => [option, option] as const)];
  const write = (event: Event) => choose([(event.target as HTMLInputElement).value]);
  const control =
    variable.type === 'textbox'
      ? element('input', { type: 'text', value: chosen[0], 'aria-label': label, 'data-key': label, onchange: write })
      : variable.isMulti
        ? severalOf(label, named, chosen, choose)
        : select(label, named, chosen[0] ?? '', (value) => choose([value]));
  const problem = error === undefined ? '' : element('span', { class: 'error' }, `✕ ${error}`);
  return element('div', { class: 'variable' }, element('span', { 'aria-hidden': 'true' }, label), control, problem);
}

/** Check boxes that open below a button. All excludes the others. */
function severalOf(
  label: string,
  options: readonly (readonly [string, string])[],
  chosen: readonly string[],
  choose: (values: readonly string[]) => void,
): HTMLElement {
  const summary = element('summary', { 'data-key': label });
  const boxes = options.map(([value]) => element('input', { type: 'checkbox', value, onchange: () => change(value) }));
  const showChosen = (values: readonly string[]) => {
    for (const box of boxes) box.checked = values.includes(box.value);
    summary.textContent = options.flatMap(([value, text]) => (values.includes(value) ? text : [])).join(' + ') || '–';
    summary.setAttribute('aria-label', `${label}: ${summary.textContent}`);
  };
  const change = (value: string) => {
    const checked = boxes.filter((box) => box.checked && box.value !== allChoice).map((box) => box.value);
    const values = value === allChoice || checked.length === 0 ? [boxes[0]?.value ?? ''] : checked;
    showChosen(values);
    choose(values);
  };
  const labels = boxes.map((box, index) => element('label', {}, box, options[index]?.[1] ?? ''));
  const details = element(
    'details',
    {},
    summary,
    element('div', { role: 'group', 'aria-label': label, tabindex: '-1' }, ...labels),
  );
  details.addEventListener('focusout', ({ relatedTarget }) => {
    if (!details.contains(relatedTarget as Node | null)) details.open = false;
  });
  details.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    details.open = false;
    summary.focus();
  });
  showChosen(chosen);
  return details;
}
