/**
 * Warnings and goals are rows that follow the step's text. Those that fit stick to the bottom edge while the text
 * scrolls. No row is drawn twice or moved in the document, so a box keeps its text and its focus.
 */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { pinnedPxAttribute, reveal } from './scrolling.ts';

/** The header, the pinned rows and the buttons together take at most this share of the page's height. */
const pinnedShareMax = 1 / 3;
/** The boxes of two lines, or of two fonts in one line, may differ by this much. */
const lineTolerancePx = 3;

/** The values of a row's `data-pin`, the most important first. */
const ranks = ['caption', 'outcome', 'warning', 'open', 'rest'];

/** What did not fit into the pinned rows. */
export interface Overflow {
  /** none: all is pinned. below: the rest is out of view. shown: the learner has scrolled to it. */
  readonly state: 'none' | 'below' | 'shown';
  /** Scrolls to the rows, and gives the focus to the most important one that was not whole. */
  show(): void;
}

/** Pins as much of the rows with `data-pin` as fits. Call it before any hook that measures the visible text. */
export function usePinning(scroller: RefObject<HTMLElement | null>): Overflow {
  const [state, setState] = useState<Overflow['state']>('none');
  const [firstSeenMs] = useState(() => new WeakMap<Element, number>());
  const firstCut = useRef<HTMLElement | undefined>(undefined);
  useLayoutEffect(() => {
    const page = scroller.current;
    if (page === null) return;
    const rows = rowsOf(page);
    const nowMs = performance.now();
    for (const row of rows) if (!firstSeenMs.has(row)) firstSeenMs.set(row, nowMs);

    const look = () => setState(firstCut.current === undefined ? 'none' : isPastRows(page) ? 'shown' : 'below');
    const measure = () => {
      const ranked = rankRows(rows, firstSeenMs);
      const shownPx = shareRoom(ranked, roomPxOf(page));
      stickRows(page, rows, shownPx);
      firstCut.current = ranked.find((row) => (shownPx.get(row) ?? 0) < heightOf(row));
      look();
    };
    // Measuring changes sizes. Within the observer's call, the browser would report that as an error.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(measure);
    });
    for (const node of [page, ...rows]) observer.observe(node);
    page.addEventListener('scroll', look, { passive: true });
    measure();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      page.removeEventListener('scroll', look);
    };
  });
  useUncoveredFocus(scroller);

  const show = () => {
    const row = firstCut.current;
    if (scroller.current === null || row === undefined) return;
    showRow(scroller.current, row);
    row.tabIndex = -1;
    (row.querySelector('input') ?? row).focus({ preventScroll: true });
  };
  return { state, show };
}

const rowsOf = (page: Element): readonly HTMLElement[] =>
  [...page.querySelectorAll<HTMLElement>('[data-pin]')].filter((row) => heightOf(row) > 0);

const heightOf = (node: Element): number => node.getBoundingClientRect().height;

/** What the header and the buttons leave. */
const roomPxOf = (page: Element): number => Math.floor(innerHeight * pinnedShareMax - (innerHeight - heightOf(page)));

/** The page's last part follows the rows, and never sticks. */
const isPastRows = (page: Element): boolean =>
  (page.lastElementChild?.getBoundingClientRect().top ?? 0) <= page.getBoundingClientRect().bottom + 1;

const focusedBoxOf = (row: Element): Element | null => row.querySelector('input:focus');

/** The row in which the learner types comes first. Of the warnings, the newest does. */
function rankRows(rows: readonly HTMLElement[], firstSeenMs: WeakMap<Element, number>): readonly HTMLElement[] {
  const rankOf = (row: HTMLElement) => (focusedBoxOf(row) ? -1 : ranks.indexOf(row.dataset.pin ?? ''));
  const newsMs = (row: HTMLElement) => (row.dataset.pin === 'warning' ? (firstSeenMs.get(row) ?? 0) : 0);
  return rows.toSorted((a, b) => rankOf(a) - rankOf(b) || newsMs(b) - newsMs(a));
}

/** Decides how much of each row is pinned. Up to the first warning, each row gets a line before any gets more. */
function shareRoom(ranked: readonly HTMLElement[], roomPx: number): ReadonlyMap<Element, number> {
  const wholeRows = new Map(ranked.map((row) => [row, heightOf(row)]));
  if ([...wholeRows.values()].reduce((sum, px) => sum + px, 0) <= roomPx) return wholeRows;

  const shownPx = new Map<Element, number>();
  let leftPx = roomPx;
  const grow = (row: Element, choose: (fitting: readonly number[]) => number | undefined) => {
    const beforePx = shownPx.get(row) ?? 0;
    const afterPx = choose(cutsOf(row).filter((px) => px <= beforePx + leftPx)) ?? beforePx;
    shownPx.set(row, afterPx);
    leftPx -= afterPx - beforePx;
  };

  const urgent = ranked.slice(0, ranked.findIndex((row) => row.dataset.pin === 'warning') + 1);
  for (const row of urgent) grow(row, (fitting) => fitting[0]);
  for (const row of ranked) {
    grow(row, (fitting) => fitting.at(-1));
    if (shownPx.get(row) !== wholeRows.get(row) && !urgent.slice(0, -1).includes(row)) break;
  }
  return shownPx;
}

/** The heights at which a row can end without cutting a line or a control, or hiding the focused box. Ascending. */
function cutsOf(row: Element): readonly number[] {
  const { top, height } = row.getBoundingClientRect();
  const boxes = [...row.querySelectorAll('input, button')].map((control) => control.getBoundingClientRect());
  const texts = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    if (texts.currentNode.parentElement?.closest('.sr-only, .tick, .meaning')) continue;
    range.selectNode(texts.currentNode);
    boxes.push(...range.getClientRects());
  }

  const startY = focusedBoxOf(row)?.getBoundingClientRect().bottom ?? top;
  const isBetweenLines = (y: number) => {
    const lower = boxes.filter(({ bottom }) => bottom > y);
    return y >= startY && lower.length > 0 && lower.every((box) => box.top > y - lineTolerancePx);
  };
  const cuts = boxes.map(({ bottom }) => bottom).filter(isBetweenLines);
  return [...cuts.map((y) => Math.ceil(y - top) + 1).toSorted((a, b) => a - b), height];
}

/** The lower part of a cut row lies behind the next pinned row, or below the edge. */
function stickRows(page: HTMLElement, rows: readonly HTMLElement[], shownPx: ReadonlyMap<Element, number>): void {
  let belowPx = 0;
  for (const [row, height] of rows.map((each) => [each, heightOf(each)] as const).toReversed()) {
    const px = shownPx.get(row) ?? 0;
    row.style.position = px > 0 ? 'sticky' : '';
    row.style.bottom = px > 0 ? `${belowPx + px - height}px` : '';
    row.style.zIndex = px > 0 ? '1' : '';
    belowPx += px;
  }
  page.setAttribute(pinnedPxAttribute, `${belowPx}`);
}

/** Scrolls to the end, where no row covers another, and back up if the rows are taller than the page. */
function showRow(page: Element, node: Element): void {
  page.scrollTo(0, page.scrollHeight);
  page.scrollBy(0, Math.min(node.getBoundingClientRect().top - page.getBoundingClientRect().top, 0));
}

/** The browser takes a control behind a pinned row for visible, and does not scroll when a key moves the focus to it. */
function useUncoveredFocus(scroller: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const uncover = (before: Element | null) => {
      const page = scroller.current;
      const control = document.activeElement;
      if (page === null || control === before || !(control instanceof HTMLElement) || control.tabIndex < 0) return;
      if (page.firstElementChild?.contains(control)) return reveal(page, control, 'nearest');
      const { x, width, bottom } = control.getBoundingClientRect();
      const isOnTop = control.contains(document.elementFromPoint(x + width / 2, bottom - lineTolerancePx));
      if (control.closest('[data-pin]') && !isOnTop) showRow(page, control);
    };
    const onKey = () => {
      const before = document.activeElement;
      requestAnimationFrame(() => uncover(before));
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}
