import type { ComponentChildren, JSX } from 'preact';
import type { CoursePanelMessage } from '../../src/editor/protocol/index.ts';
import type { Post } from './pages.ts';

interface SendButtonProps {
  readonly post: Post;
  readonly message: CoursePanelMessage;
  /** Its class. Default: `button`. */
  readonly look?: string;
  readonly children: ComponentChildren;
}

/** A button that sends a message to the extension. */
export const SendButton = ({ post, message, look = 'button', children }: SendButtonProps): JSX.Element => (
  <button type="button" class={look} onClick={() => post(message)}>
    {children}
  </button>
);
