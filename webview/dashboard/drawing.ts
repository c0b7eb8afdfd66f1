import type { PanelData } from '../../src/editor/dashboard/index.ts';
import { type Child, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** The inside of a panel. */
export interface Drawing {
  readonly root: HTMLElement;
  draw(data: PanelData): void;
  dispose?(): void;
}

/** Replaces the children of an element. If one of them had the focus, the new one with its `data-key` gets it. */
export function refill(root: HTMLElement, ...children: readonly (Node | string)[]): void {
  const key = root.contains(document.activeElement) ? document.activeElement?.getAttribute('data-key') : undefined;
  root.replaceChildren(...children);
  if (typeof key === 'string')
    root.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`)?.focus({ preventScroll: true });
}

/** A small, quiet paragraph. */
export const note = (...children: readonly Child[]): HTMLElement => element('p', { class: 'note' }, ...children);

/** Says how many things a list leaves out, if any. */
export const moreNote = (count: number): HTMLElement | '' =>
  count > 0 ? note(translate('{0} more are not shown.', count)) : '';

/** A duration in the largest unit that fits it whole, or nearly. */
export function spanText(ms: number): string {
  const count = (unitMs: number) => Math.round(ms / unitMs);
  const fits = (unitMs: number) => ms >= 5 * unitMs || (ms >= unitMs && ms % unitMs === 0);
  if (fits(86_400_000)) return translate('{0} d', count(86_400_000));
  if (fits(3_600_000)) return translate('{0} h', count(3_600_000));
  return fits(60_000) ? translate('{0} min', count(60_000)) : translate('{0} s', count(1000));
}

/** A time as the user's clock would show it. */
export function timeText(timeMs: number, parts: 'seconds' | 'minutes' | 'days' = 'seconds'): string {
  const date = new Date(timeMs);
  const clock = date.toTimeString().slice(0, parts === 'seconds' ? 8 : 5);
  return parts === 'days' ? `${date.getMonth() + 1}/${date.getDate()} ${clock}` : clock;
}

/** A clock that differs from this machine's by more is pointed out. */
const skewMsMax = 60_000;

/** Says where and when the values of a page were read. */
export function readAtText(source: string, nowMs: number): string {
  return Math.abs(nowMs - Date.now()) > skewMsMax
    ? translate('Read from {0} at {1}, by the clock of the cluster.', source, timeText(nowMs))
    : translate('Read from {0} at {1}.', source, timeText(nowMs));
}

/** Changes a live region only if the text is new. A screen reader would read the same text again. */
export function setText(region: HTMLElement, text: string): void {
  if (region.textContent !== text) region.textContent = text;
}
