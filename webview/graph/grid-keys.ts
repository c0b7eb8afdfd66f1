import type { Plan } from '../../src/editor/graph/index.ts';

/** A place in the grid. row -1 is that of the heads, column -1 that of the names. */
export interface Place {
  readonly row: number;
  readonly column: number;
}

export interface GridKeys {
  readonly plan: () => Plan | undefined;
  /** Moves the focus to a place, and scrolls it into view. */
  go(place: Place): void;
  open(place: Place): void;
  openMenu(place: Place): void;
  openCloseUp(place: Place): void;
  /** Closes what is open. Returns false if nothing was. */
  close(place: Place | undefined): boolean;
}

/** Finds the place of an element in the grid. */
export function placeOf(target: EventTarget | null, plan: Plan): Place | undefined {
  const spot = target instanceof Element ? target.closest<HTMLElement>('.spot, .head') : null;
  if (spot === null) return undefined;
  const column = Number(spot.dataset['column'] ?? -1);
  if (spot.classList.contains('head')) return { row: -1, column };
  const id = spot.closest<HTMLElement>('.row')?.dataset['app'];
  const row = plan.rows.findIndex(({ app }) => app.id === id);
  return row === -1 ? undefined : { row, column };
}

/** Lets arrow keys walk through the grid. */
export function listenToKeys(root: HTMLElement, { plan, go, open, openMenu, openCloseUp, close }: GridKeys): void {
  root.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const now = plan();
    if (now === undefined) return;
    const at = placeOf(event.target, now);
    if (event.key === 'Escape') {
      if (close(at)) event.stopPropagation();
      return;
    }
    if (at === undefined || event.target instanceof HTMLButtonElement) return;
    const { rows, grid } = now;
    const move = (row: number, column: number) =>
      go({
        row: Math.min(rows.length - 1, Math.max(-1, row)),
        column: Math.min(grid.columns.length - 1, Math.max(row === -1 ? 0 : -1, column)),
      });
    const { row, column } = at;
    const page = 10;
    const moves: Readonly<Record<string, () => void>> = {
      ArrowUp: () => move(row - 1, column),
      ArrowDown: () => move(row + 1, column),
      ArrowLeft: () => move(row, column - 1),
      ArrowRight: () => move(row, column + 1),
      PageUp: () => move(Math.max(0, row - page), column),
      PageDown: () => move(row + page, column),
      Home: () => move(row, -1),
      End: () => move(row, grid.columns.length - 1),
      Enter: () => open(at),
      '+': () => openCloseUp(at),
      b: () => openMenu(at),
    };
    const run = moves[event.key];
    if (run === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    run();
  });
}

/** Only one element of the grid can be reached with Tab: the one that had the focus last, or the first. */
export function keepTabStop(grid: HTMLElement): void {
  const stops = grid.querySelectorAll('.spot[tabindex="0"], .head[tabindex="0"]');
  const focused = document.activeElement?.closest('.spot, .head');
  const stop = focused ?? stops[0] ?? grid.querySelector('.spot, .head');
  for (const other of stops) if (other !== stop) other.setAttribute('tabindex', '-1');
  stop?.setAttribute('tabindex', '0');
}
