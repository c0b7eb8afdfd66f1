import { type ComponentChildren, createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { LessonPanelMessage } from '../../src/editor/protocol/index.ts';

/** Sends a message to the extension. */
export type Post = (message: LessonPanelMessage) => void;

/** Gives all components the page's channel. */
export const PostContext = createContext<Post>(() => undefined);

/** The function that sends a message to the extension. */
export const usePost = (): Post => useContext(PostContext);

interface PostButtonProps {
  readonly message: LessonPanelMessage;
  /** Its class. Default: `button`. */
  readonly look?: string;
  /** Its name for tests, as `data-focus`. */
  readonly name?: string;
  readonly label?: string;
  readonly children: ComponentChildren;
}

/** A button that sends a message to the extension. */
export function PostButton({ message, look = 'button', name, label, children }: PostButtonProps): JSX.Element {
  const post = usePost();
  return (
    <button type="button" class={look} data-focus={name} aria-label={label} onClick={() => post(message)}>
      {children}
    </button>
  );
}
