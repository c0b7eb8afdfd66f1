import type { PanelData } from '../../src/dashboard/index.ts';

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

/** A time as the user's clock would show it. */
export function timeText(timeMs: number, parts: 'seconds' | 'minutes' | 'days' = 'seconds'): string {
  const date = new Date(timeMs);
  const clock = date.toTimeString().slice(0, parts === 'seconds' ? 8 : 5);
  return parts === 'days' ? `${date.getMonth() + 1}/${date.getDate()} ${clock}` : clock;
}
