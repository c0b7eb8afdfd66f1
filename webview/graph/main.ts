import type { GraphHostMessage, GraphPanelMessage } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles } from '../shared/dom.ts';
import { onThemeChange } from '../shared/theme.ts';
import { setLanguage } from '../shared/translate.ts';
import { applicationStyles } from './applications.ts';
import { trackLessons } from './lesson-links.ts';
import { Page } from './page.ts';
import { forgetInk } from './rows/cells.ts';
import { GraphState } from './state.ts';
import { graphStyles } from './styles.ts';

performance.mark('script'); // for benchmarks, together with the mark 'picture'
addStyles(graphStyles + applicationStyles);
const post = openChannel<GraphHostMessage, GraphPanelMessage>(onMessage);

const state = new GraphState();
/** Undefined until the language is known. */
let page: Page | undefined;

function onMessage(message: GraphHostMessage): void {
  // Each lab and each language gets a new page, so no element or timer of the last one stays.
  const isNewPage = message.type === 'init' || message.type === 'forgetLab';
  if (isNewPage) page?.dispose();
  if (message.type === 'init') setLanguage(message);

  const effects = state.receive(message, Date.now());
  trackLessons(message, state.lesson.id);

  if (isNewPage) page = new Page(state, post, (ref) => onMessage({ type: 'select', ref }));
  page?.receive(message, effects);
}

document.addEventListener('keydown', (event) => {
  const target = event.target as Element;
  const isTaken = target.matches('input, select') || (event.key === ' ' && target.matches('button'));
  if (isTaken || event.defaultPrevented) return;
  if (page?.key(event.key)) event.preventDefault();
});
onThemeChange(() => {
  forgetInk();
  page?.redraw();
});
post({ type: 'ready' });
