import { h, render } from 'preact';
import type { LogsHostMessage, LogsPanelMessage } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles } from '../shared/dom.ts';
import { pageStyles } from '../shared/page-styles.ts';
import { setLanguage } from '../shared/translate.ts';
import { type LogFilter, LogStore } from './log-store.ts';
import { focusFilter, LogsPage } from './logs-page.tsx';
import { logsStyles } from './styles.ts';

/* The logs of one workload. The page draws at most once a frame, and so not at all while it is hidden. */
addStyles(pageStyles + logsStyles);
const store = new LogStore();
let filter: LogFilter = { text: '' };
let isDrawPending = false;

const post = openChannel<LogsHostMessage, LogsPanelMessage>((message) => {
  if (message.type === 'entries') {
    const widens = filter.pod !== undefined && store.isSuperseded(filter.pod, message.entries);
    store.add(message.entries);
    if (widens) onFilter({ text: filter.text });
    post({ type: 'taken' });
    if (!isDrawPending) requestAnimationFrame(draw);
    isDrawPending = true;
    return;
  }
  if (message.type === 'init') setLanguage(message);
  else filter = { text: filter.text, ...message.scope };
  draw();
  focusIfIdle();
});

function draw(): void {
  isDrawPending = false;
  render(h(LogsPage, { store, filter, onFilter }), document.body);
}

function onFilter(next: LogFilter): void {
  filter = next;
  post({ type: 'scope', pod: next.pod, container: next.container });
  draw();
  scrollToEnd();
}

/** In the reversed column that is position 0, which stays the end while lines come. */
function scrollToEnd(): void {
  document.querySelector('.log')?.scrollTo(0, 0);
}

/** When VS Code gives the page the focus, it goes to the body. */
function focusIfIdle(): void {
  if (document.hasFocus() && document.activeElement === document.body) focusFilter();
}

addEventListener('focus', focusIfIdle);
addEventListener('keydown', (event) => {
  if (event.code !== 'KeyF' || !(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey) return;
  event.preventDefault();
  focusFilter();
});
// The browser's smooth scrolling would stop where the end was when it began.
addEventListener('keydown', (event) => {
  if (event.key !== 'End' || !document.activeElement?.matches('.log')) return;
  event.preventDefault();
  scrollToEnd();
});
addEventListener('wheel', ({ deltaY }) => {
  const scrollTop = document.querySelector('.log')?.scrollTop ?? 0;
  if (deltaY > 0 && scrollTop + deltaY >= 0) scrollToEnd();
});
document.body.replaceChildren();
post({ type: 'ready' });
