import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { translate } from '../shared/translate.ts';
import { coveredPx, reveal, turnPage } from './scrolling.ts';

/** The work may cover the margin below the text's last line. */
const textMarginPx = 10;

/**
 * What the learner acts on: the task, its boxes, commands and questions. It sticks above the checks while the text
 * scrolls behind it. If it would leave too little of the text, only its upper part sticks.
 */
export function Work({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const ref = useRef<HTMLDivElement>(null);
  const [coversText, setCoversText] = useState(false);
  const findPage = () => ref.current?.closest('main') ?? null;
  useLayoutEffect(() => {
    const work = ref.current;
    const page = findPage();
    if (work === null || page === null) return;
    const measure = () => {
      page.style.setProperty('--page-height', `${page.clientHeight}px`);
      page.style.setProperty('--work-height', `${work.offsetHeight}px`);
      setCoversText(work.offsetHeight > 0 && coveredPx(page) > textMarginPx);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(page);
    observer.observe(work);
    page.addEventListener('scroll', measure, { passive: true });
    measure();
    return () => {
      observer.disconnect();
      page.removeEventListener('scroll', measure);
    };
  });
  // The browser can't scroll to a focused element while it sticks below the edge.
  const revealFocus = () => reveal(findPage(), ref.current?.querySelector(':focus-visible:not(.more)'), 'nearest');
  return (
    <>
      <div class="text-end" />
      <div class={coversText ? 'work covers' : 'work'} ref={ref} onFocusIn={revealFocus}>
        {coversText && (
          <button type="button" class="link more" onClick={() => turnPage(findPage())}>
            {translate('More text ↓')}
          </button>
        )}
        {children}
      </div>
    </>
  );
}
