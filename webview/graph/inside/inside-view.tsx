import { render } from 'preact';
import type { ViewContext, ViewPart } from '../panel-part.ts';

/** Creates the tab *Inside*. */
export function createInsideView(root: HTMLElement, context: ViewContext): ViewPart {
  const draw = (): void => render(<p>{context.census().apps.length}</p>, root);
  return { receive: draw, setOpen: draw, showPast: draw };
}
