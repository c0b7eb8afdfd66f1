/** Nothing scrolls by itself. Only what the learner's own action has brought comes into sight, such as a reply. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LessonPanelMessage, LessonStepView } from '../../src/editor/protocol/index.ts';
import type { Post } from './post.tsx';

type Scroller = RefObject<HTMLElement | null>;

/** These actions of the learner bring a new text on the page. */
const asking: readonly LessonPanelMessage['type'][] = ['choose', 'write', 'compare', 'revealHint'];
/** What comes within this time after such an action belongs to it. */
const replyMsMax = 1000;
/** A text counts as seen when this much of it is in sight: about six lines. */
const seenPx = 150;
const scrollMarginPx = 16;
/** What stays in sight when the text is paged: about two lines. */
const overlapPx = 44;

/** Returns `send`, changed so that the reply to a learner's action is scrolled into sight. */
export function useRepliesInSight(scroller: Scroller, send: Post): Post {
  const askedAtMs = useRef(-replyMsMax);
  const known = useRef<readonly Element[]>([]);
  useLayoutEffect(() => {
    const replies = [...(scroller.current?.querySelectorAll('.reply, .hint, .result') ?? [])];
    if (performance.now() - askedAtMs.current < replyMsMax)
      reveal(
        scroller.current,
        replies.findLast((reply) => !known.current.includes(reply)),
        'nearest',
      );
    known.current = replies;
  });
  return (message) => {
    if (asking.includes(message.type)) askedAtMs.current = performance.now();
    send(message);
  };
}

/** What the learner has yet to see below: what keeps the step open, or its result, picture and box. */
export interface ReadOn {
  readonly hasMore: boolean;
  /** Brings the first of it into sight. */
  showMore(): void;
  /** Scrolls to the first of it, but to each part only once. Returns false if nothing is left. */
  leadToNext(): boolean;
}

/** Follows what is below the visible part of a step. */
export function useReadOn(scroller: Scroller, { type, isDone }: LessonStepView): ReadOn {
  const [hasMore, setHasMore] = useState(false);
  const [ledTo] = useState(() => new WeakSet<Element>());
  const nextBelow = () => {
    const page = scroller.current;
    const afterwards = type === 'read' ? ':is(p, li, pre, table, figure):not(details *)' : '.result, figure, .today';
    const wanted = isDone ? afterwards : '.command, .field, .option';
    return [...(page?.querySelectorAll(wanted) ?? [])].find((node) => page && isBelow(node, page) && !ledTo.has(node));
  };
  const look = () => setHasMore(nextBelow() !== undefined);
  useLayoutEffect(() => {
    const page = scroller.current;
    if (page === null) return;
    const observer = new ResizeObserver(look);
    observer.observe(page);
    page.addEventListener('scroll', look, { passive: true });
    look();
    return () => {
      observer.disconnect();
      page.removeEventListener('scroll', look);
    };
  });
  return {
    hasMore,
    showMore: () => reveal(scroller.current, nextBelow(), 'nearest'),
    leadToNext() {
      const unseen = nextBelow();
      if (unseen === undefined) return false;
      ledTo.add(unseen);
      reveal(scroller.current, unseen, 'start');
      look();
      return true;
    },
  };
}

/** How much of the text is behind or below the step's work. */
export function coveredPx(page: Element): number {
  const topOf = (selector: string) => page.querySelector(selector)?.getBoundingClientRect().top ?? 0;
  return topOf('.text-end') - topOf('.work');
}

/** Shows the next part of the text that the step's work covers. */
export function turnPage(page: Element | null): void {
  page?.scrollBy(0, Math.min(coveredPx(page), textBottomOf(page) - page.getBoundingClientRect().top - overlapPx));
}

/** Scrolls only the step. `scrollIntoView` would also shift VS Code's frame around the page by a few pixels. */
export function reveal(page: Element | null, node: Element | null | undefined, block: 'start' | 'nearest'): void {
  if (!page || !node) return;
  const visible = page.getBoundingClientRect();
  if (node.closest('.work') !== null) {
    const { top, bottom } = node.getBoundingClientRect();
    if (top >= visible.top && bottom <= visible.bottom) return;
    page.scrollBy(0, coveredPx(page)); // only from there on does the work move
  }

  const box = node.getBoundingClientRect();
  const toTop = box.top - visible.top - scrollMarginPx;
  const edge = node.matches('.hint:has(~ .work)') ? textBottomOf(page) : visible.bottom;
  const toBottom = box.bottom - edge + scrollMarginPx;
  page.scrollBy(0, block === 'start' ? toTop : Math.min(toTop, Math.max(toBottom, 0)));
}

const textBottomOf = (page: Element): number =>
  Math.min(page.getBoundingClientRect().bottom, page.querySelector('.work')?.getBoundingClientRect().top ?? Infinity);

function isBelow(node: Element, page: Element): boolean {
  const { top, height } = node.getBoundingClientRect();
  return top + Math.min(height - 4, seenPx) > page.getBoundingClientRect().bottom;
}
