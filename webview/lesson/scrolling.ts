/** Nothing scrolls by itself. Only what the learner's own action has brought comes into sight, such as a reply. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LessonPanelMessage, LessonStepView } from '../../src/editor/protocol/index.ts';
import { hasPassedAllChecks } from './checklist.tsx';
import type { Post } from './post.tsx';

type Scroller = RefObject<HTMLElement | null>;

/** These actions of the learner bring a new text on the page. */
const asking: readonly LessonPanelMessage['type'][] = ['choose', 'write', 'compare', 'revealHint'];
/** What comes within this time after such an action belongs to it. */
const replyMsMax = 1000;
/** A text counts as seen when this much of it is in sight: about six lines. */
const seenPx = 150;
const scrollMarginPx = 16;
const roundingPx = 2;
/** What stays in sight when the text is paged: about two lines. */
const overlapPx = 44;

/** The scroller's attribute that says how much of its bottom the pinned rows cover. */
export const pinnedPxAttribute = 'data-pinned-px';

/** Returns `send`, changed so that the reply to a learner's action is scrolled into sight. */
export function useRepliesInSight(scroller: Scroller, send: Post): Post {
  const askedAtMs = useRef(-replyMsMax);
  const known = useRef<readonly Element[]>([]);
  useLayoutEffect(() => {
    const replies = [...(scroller.current?.firstElementChild?.querySelectorAll('.reply, .hint, .result') ?? [])];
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

/** What the learner has yet to see below the edge: the task or a question of an open step, or the rest of a done one. */
export interface ReadOn {
  readonly below: 'task' | 'question' | 'rest' | undefined;
  /** Scrolls towards it, but to each part of the rest only once. Returns false if nothing is left. */
  leadToNext(): boolean;
}

/** Follows what is below the visible part of a step. */
export function useReadOn(scroller: Scroller, step: LessonStepView): ReadOn {
  const [below, setBelow] = useState<ReadOn['below']>();
  const [ledTo] = useState(() => new WeakSet<Element>());
  const find = () => (scroller.current ? findBelow(scroller.current, step, ledTo) : undefined);
  const look = () => setBelow(find()?.part);
  useLayoutEffect(() => {
    const page = scroller.current;
    if (page === null) return;
    const measure = () => {
      page.style.setProperty('--page-height', `${page.clientHeight}px`); // for the pictures beside a wide reading
      look();
    };
    // Measuring changes sizes. Within the observer's call, the browser would report that as an error.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(measure);
    });
    for (const node of [page, ...page.children]) observer.observe(node);
    page.addEventListener('scroll', look, { passive: true });
    measure();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      page.removeEventListener('scroll', look);
    };
  });
  return {
    below,
    leadToNext() {
      const page = scroller.current;
      const found = find();
      if (page === null || found === undefined) return false;
      if (found.part === 'rest') {
        ledTo.add(found.node);
        reveal(page, found.node, 'start');
      } else pageDownTo(page, found.node);
      look();
      return true;
    },
  };
}

interface PartBelow {
  readonly part: NonNullable<ReadOn['below']>;
  readonly node: HTMLElement;
}

function findBelow(page: Element, step: LessonStepView, ledTo: WeakSet<Element>): PartBelow | undefined {
  const { type, isDone } = step;
  const all = (selector: string) => [...(page.firstElementChild?.querySelectorAll<HTMLElement>(selector) ?? [])];
  if (isDone) {
    const rest = all(type === 'read' ? ':is(p, li, pre, table, figure):not(details *)' : '.result, figure, .today');
    const node = rest.find((one) => isBelow(one, page, seenPx) && !ledTo.has(one));
    return node && { part: 'rest', node };
  }

  // The button never leads past a question that is in view and has no right answer yet.
  const [question] = [
    ...all('fieldset:not(:has(.reply.right)), .sentence:has(.button)'),
    ...(hasPassedAllChecks(step) ? all('.question-ahead button') : []),
  ];
  const [work] = all(question ? '.work:not(:empty)' : '.work');
  if (work && isBelow(work, page)) return { part: 'task', node: work };
  return question && isBelow(question, page) ? { part: 'question', node: question } : undefined;
}

/** Scrolls by at most one page, so that no text is skipped. The part gets the focus once its end is in view. */
function pageDownTo(page: Element, node: HTMLElement): void {
  const visible = textAreaOf(page);
  const toEnd = node.getBoundingClientRect().bottom - visible.bottom + overlapPx;
  page.scrollBy(0, Math.min(toEnd, Math.max(visible.height - overlapPx, overlapPx)));
  if (!isBelow(node, page)) node.focus({ preventScroll: true });
}

/** Scrolls only the step. `scrollIntoView` would also shift VS Code's frame around the page by a few pixels. */
export function reveal(page: Element | null, node: Element | null | undefined, block: 'start' | 'nearest'): void {
  if (!page || !node) return;
  const visible = textAreaOf(page);
  const box = node.getBoundingClientRect();
  const toTop = box.top - visible.top - scrollMarginPx;
  const toBottom = box.bottom - visible.bottom + scrollMarginPx;
  page.scrollBy(0, block === 'start' ? toTop : Math.min(toTop, Math.max(toBottom, 0)));
}

/** Brings the content of a fold into sight when the learner opens it. */
export function revealOpened({ currentTarget: fold }: { readonly currentTarget: HTMLDetailsElement }): void {
  if (fold.open) reveal(fold.closest('main'), fold, 'nearest');
}

function isBelow(node: Element, page: Element, enoughPx = Infinity): boolean {
  const { top, height } = node.getBoundingClientRect();
  return top + Math.min(height - roundingPx, enoughPx) > textAreaOf(page).bottom;
}

/** The part of the scroller that no pinned row covers. */
function textAreaOf(page: Element): DOMRect {
  const { x, y, width, height } = page.getBoundingClientRect();
  return new DOMRect(x, y, width, height - Number(page.getAttribute(pinnedPxAttribute)));
}
