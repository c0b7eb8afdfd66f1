import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/**
 * Keeps the keyboard focus off the page's body, from where Tab would start again at the header. It goes to the step's
 * title, or to the text that replaces a pressed button. It is never taken from the terminal or an editor.
 */
export function useFocusRecovery(main: RefObject<HTMLElement | null>): void {
  const knownReplies = useRef<readonly HTMLElement[] | undefined>(undefined);
  const recover = (target: HTMLElement | null | undefined = main.current?.querySelector('h1')) => {
    const isLost = document.hasFocus() && document.activeElement === document.body;
    const isSelectingText = getSelection()?.type === 'Range';
    if (!target || !isLost || isSelectingText) return;
    target.tabIndex = -1;
    target.focus({ preventScroll: true });
  };
  useLayoutEffect(() => {
    const replies = [...(main.current?.firstElementChild?.querySelectorAll<HTMLElement>('.hint, .result') ?? [])];
    recover(replies.find((reply) => knownReplies.current?.includes(reply) === false));
    knownReplies.current = replies;
  });
  useLayoutEffect(() => {
    const onFocus = () => recover();
    addEventListener('focus', onFocus);
    return () => removeEventListener('focus', onFocus);
  }, []);
}
