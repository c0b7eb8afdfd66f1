import { type Alert, type AlertRule, seriesText } from '../../src/editor/dashboard/index.ts';
import { element, withCode } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { moreNote, note, spanText } from './drawing.ts';

const alertsMax = 50;

/** How many alerts are pending and firing, in words. Empty if there are none. */
export function alertsSummary(rules: readonly AlertRule[]): string {
  const count = (state: string) =>
    rules.flatMap(({ alerts }) => alerts).filter((alert) => alert.state === state).length;
  const [firing, pending] = [count('firing'), count('pending')];
  if (firing > 0) return `✕ ${translate('{0} firing', firing)}`;
  return pending > 0 ? `▲ ${translate('{0} pending', pending)}` : '';
}

/** The alert rules, each with its state in plain words and then in Prometheus' own. */
export function alertsView(rules: readonly AlertRule[], nowMs: number): readonly HTMLElement[] {
  if (rules.length === 0) {
    const text = translate(
      'This Prometheus has no alert rules. They come from the files under `rule_files` in its configuration.',
    );
    return [note(...withCode(text))];
  }
  return rules.map(({ name, state, query, forSeconds, error, alerts }) => {
    const wait = spanText(forSeconds * 1000);
    const words =
      state === 'firing'
        ? `✕ ${translate('The alert is firing.')}`
        : state === 'pending'
          ? `▲ ${translate('The condition holds. It has to hold for {0}.', wait)}`
          : `○ ${translate('The condition does not hold.')}`;
    return element(
      'section',
      { class: `rule ${state}`, 'aria-label': name },
      element('h2', {}, name),
      element('p', { class: 'state' }, `${words} `, element('code', {}, state)),
      element('pre', {}, `expr: ${query}\nfor: ${forSeconds}s`),
      error !== '' && element('p', { class: 'error' }, `✕ ${error}`),
      ...alerts.slice(0, alertsMax).map((alert) => alertLine(alert, nowMs)),
      moreNote(alerts.length - alertsMax),
    );
  });
}

function alertLine({ labels, summary, activeAtMs }: Alert, nowMs: number): HTMLElement {
  const age = spanText(Math.max(0, nowMs - activeAtMs));
  return element(
    'p',
    { class: 'alert' },
    element('span', {}, summary),
    element('code', {}, seriesText(labels)),
    element('span', { class: 'note' }, translate('for {0} now', age)),
  );
}
