import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { TermView } from '../../src/editor/protocol/index.ts';
import { setPixels } from './dom.ts';

/** The least space between a term's meaning and the edge of the panel. */
const marginPx = 8;

/** A word of the glossary. Its meaning shows under the pointer or the focus, until Escape is pressed. */
export function Term({
  term,
  children,
}: {
  readonly term: TermView;
  readonly children: ComponentChildren;
}): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const show = () => setOpen(true);
  const hide = () => setOpen(false);
  const reader = { role: 'term', tabIndex: 0, 'aria-description': term.meaning } as const;
  const listeners = {
    onMouseEnter: show,
    onFocus: show,
    onMouseLeave: hide,
    onBlur: hide,
    onKeyDown: ({ key }: KeyboardEvent) => key === 'Escape' && hide(),
  };
  return (
    <span class="term" {...reader} {...listeners}>
      {children}
      {isOpen && <Meaning term={term} />}
    </span>
  );
}

function Meaning({ term: { name, otherName, meaning } }: { readonly term: TermView }): JSX.Element {
  const ref = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (!box?.parentElement) return;
    const { left, top, bottom } = box.parentElement.getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height } = box;
    setPixels(box, {
      left: Math.min(left, innerWidth - width - marginPx),
      top: top - height >= marginPx ? top - height : bottom,
    });
  }, []);
  // Korean readers meet the English name in every command.
  const showsBoth = document.documentElement.lang === 'ko' && name !== otherName;
  return (
    <span class="meaning" aria-hidden="true" ref={ref}>
      <strong>{showsBoth ? `${name} · ${otherName}` : name}</strong>
      {meaning}
    </span>
  );
}
