import { shortDuration } from '../../../src/base/index.ts';
import { wideMin } from '../../../src/editor/graph/index.ts';
import {
  type GraphHostMessage,
  type GraphMoment,
  type GraphStop,
  type GraphStory,
  mainChangeOf,
} from '../../../src/editor/protocol/index.ts';
import { addStyles, button, element } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import type { PanelContext, TabPart } from '../panel-part.ts';
import { createDecisionTable } from './decision-table.ts';
import { requestStyles } from './request-styles.ts';
import { lessonOfStop } from './stop-lessons.ts';

/** The list of other requests has at most so many. */
const othersMax = 30;
/** For so long after a request, changes of pods may be its effects, and its story is read again. */
const effectsMs = 10_000;

/** The story that the tab shows. It lasts for one lesson. */
interface LessonStory {
  told?: GraphStory;
  /** The revision of the story that is on its way. */
  awaited?: string | undefined;
  /** True if the cluster has changed since a story was last asked for. */
  hasNews: boolean;
  /** The user has chosen a story, and not that of the latest command. */
  isPinned?: boolean;
  /** The revision that the tab has last asked for by itself. */
  followed?: string;
  /** The id of the stop that the user has chosen. */
  chosen?: string | undefined;
}

/** The tab “Follow a request”: the way of one change from kubectl to a running pod. */
export function createRequest(context: PanelContext): TabPart {
  addStyles(requestStyles);
  let changes: readonly GraphMoment[] = [];
  let lesson: LessonStory = { hasNews: false };
  /** The stop that was last scrolled into view, and the size of the tab then. */
  let revealed = '';
  const detail = element('section', { class: 'stop-detail', 'aria-live': 'polite' });
  const root = element('div', { class: 'request', hidden: true });

  const follow = (revision: string) => {
    lesson.awaited = revision;
    lesson.hasNews = false;
    context.post({ type: 'follow', revision });
  };
  /** Shows the latest request and keeps it up to date, unless the user is reading an older one. */
  const followLast = () => {
    const last = mainChangeOf(changes);
    if (root.hidden || !lesson.hasNews || lesson.awaited !== undefined || last === undefined) return;
    if (lesson.told?.story !== undefined && lesson.isPinned) return;
    lesson.followed = last.revision;
    follow(last.revision);
  };
  const choose = (id: string) => {
    lesson.chosen = id;
    draw();
    root.querySelector<HTMLElement>('.stop[aria-expanded=true]')?.focus();
  };
  const head = () => {
    const offered = changes.slice(-othersMax).reverse();
    const options = offered.map((change) =>
      element(
        'option',
        { value: change.revision, selected: change.revision === lesson.told?.revision },
        labelOf(change, offered),
      ),
    );
    const onchange = (event: Event) => follow((event.target as HTMLSelectElement).value);
    const others = element('select', { 'aria-label': translate('Other requests'), onchange }, ...options);
    const story = lesson.told?.story;
    return element(
      'header',
      {},
      element('h1', {}, element('code', {}, story?.command ?? translate('Follow a request')), others),
      element('p', {}, story?.summary ?? emptyText(lesson.told, changes.length)),
      story && strip(story.phases),
    );
  };
  const draw = () => {
    const stops = lesson.told?.story?.stops ?? [];
    const isWide = root.clientWidth >= wideMin;
    const listTop = root.querySelector(isWide ? 'ol' : '.way')?.scrollTop ?? 0;
    const detailTop = detail.scrollTop;
    root.classList.toggle('slim', !isWide);
    const stop = stops.find(({ id }) => id === lesson.chosen) ?? stops.find(({ id }) => id === 'schedule') ?? stops[0];
    if (stop === undefined) return root.replaceChildren(head());
    detail.replaceChildren(...detailOf(stop, context));
    const items = stops.map((each) =>
      element(
        'li',
        {},
        stopButton(each, each === stop, () => choose(each.id)),
        each === stop && !isWide && detail,
      ),
    );
    const { answered = '', answeredMs = 0 } = lesson.told?.story ?? {};
    const after = stops.findLastIndex(({ atMs, id }) => atMs <= answeredMs && firstStops.has(id));
    items.splice(after + 1, 0, element('li', { class: 'note' }, answered));
    const list = element(
      'ol',
      { 'aria-label': translate('Steps of the request') },
      element(
        'li',
        { class: 'note key' },
        element('b', {}, translate('This line is the API server.')),
        ` ${translate('Components talk to it, not to each other.')}`,
      ),
      ...items,
    );
    const way = element('div', { class: 'way' }, list, isWide && detail);
    root.replaceChildren(head(), way);

    // A story is drawn again as it grows. That must not undo the user's scrolling.
    const scroller = isWide ? list : way;
    const now = [lesson.told?.revision, stop.id, root.clientWidth, root.clientHeight].join();
    scroller.scrollTop = listTop;
    if (now === revealed) detail.scrollTop = detailTop;
    else list.querySelector('li:has(> [aria-expanded=true])')?.scrollIntoView({ block: 'nearest' });
    revealed = now;
  };
  root.addEventListener('keydown', (event) => {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (by === 0 || !(event.target as Element).matches('.stop')) return;
    event.preventDefault();
    const ids = lesson.told?.story?.stops.map(({ id }) => id) ?? [];
    const current = root.querySelector<HTMLElement>('.stop[aria-expanded=true]')?.dataset['id'] ?? '';
    const next = ids[ids.indexOf(current) + by];
    if (next !== undefined) choose(next);
  });
  new ResizeObserver(() => {
    followLast();
    draw();
  }).observe(root);

  return {
    root,
    receive(message: GraphHostMessage) {
      switch (message.type) {
        case 'moments': {
          const all = message.reset ? message.moments : [...changes, ...message.moments];
          changes = all.filter(({ type }) => type === 'change');
          const settledMs = (changes.at(-1)?.timeMs ?? 0) + effectsMs;
          lesson.hasNews ||= message.moments.some(({ timeMs }) => timeMs <= settledMs);
          followLast();
          break;
        }
        case 'showStory':
          follow(message.revision);
          context.show('request');
          break;
        case 'story':
          lesson.isPinned = ![lesson.followed, mainChangeOf(changes)?.revision].includes(message.revision);
          lesson.awaited = undefined;
          if (lesson.told?.revision !== message.revision) lesson.chosen = undefined;
          lesson.told = message;
          followLast();
          break;
        case 'cluster':
          if (message.state !== 'running') lesson.awaited = undefined; // no answer will come
          return;
        default:
          return;
      }
      if (!root.hidden) draw();
    },
    setOpen(isOpen) {
      root.hidden = !isOpen;
    },
    leaveLesson() {
      lesson = { hasNews: changes.length > 0 };
      if (!root.hidden) draw();
    },
  };
}

/** The changes of one file have the same text, so their objects tell them apart. */
function labelOf({ text, object }: GraphMoment, offered: readonly GraphMoment[]): string {
  const isAmbiguous = offered.some((other) => other.text === text && other.object !== object);
  return isAmbiguous && object !== undefined ? `${text} · ${object}` : text;
}

/** What happens before the sender has its answer. */
const firstStops: ReadonlySet<string> = new Set(['send', 'authentication', 'authorization', 'admission', 'store']);

function emptyText(told: GraphStory | undefined, count: number): string {
  if (told?.isCovered) return translate('This request is about a covered object.');
  if (told !== undefined)
    return translate(
      'This request is no longer recorded. The cluster keeps only recent requests, and forgets them when it restarts, as after a window reload. Change something to follow it here.',
    );
  return count === 0 ? translate('Change something, and follow it here.') : translate('Reading the request…');
}

function stopButton(stop: GraphStop, isChosen: boolean, run: () => void): HTMLElement {
  const { id, atMs, isOutside, title, line } = stop;
  return element(
    'button',
    { class: isOutside ? 'stop out' : 'stop', 'data-id': id, 'aria-expanded': String(isChosen), onclick: run },
    element('span', { class: 'at' }, shortDuration(atMs)),
    element('span', { class: 'spine' }),
    element('span', { class: 'what' }, element('b', {}, title), element('span', {}, line)),
  );
}

function detailOf(
  { id, heading, text, code = [], decision, object }: GraphStop,
  { post }: PanelContext,
): readonly HTMLElement[] {
  const parts: HTMLElement[] = [element('h2', {}, heading), element('p', {}, text)];
  const lines = code.flatMap((each) => [element(each.isNew === true ? 'ins' : 'span', {}, each.text), '\n']);
  if (lines.length > 0) parts.push(element('pre', {}, ...lines));
  if (decision !== undefined) parts.push(createDecisionTable(decision));
  if (object !== undefined) {
    const open = () => post({ type: 'openPast', object });
    parts.push(element('p', {}, button('link', translate('{0} at revision {1}', object.name, object.revision), open)));
  }
  const lesson = lessonOfStop[id];
  if (lesson !== undefined)
    parts.push(
      element(
        'p',
        {},
        button('link', translate('Open its lesson'), () => post({ type: 'learn', ...lesson })),
      ),
    );
  return parts;
}

/** A strip of where the time went, true to scale. */
function strip(phases: NonNullable<GraphStory['story']>['phases']): HTMLElement {
  const wholeMs = phases.at(-1)?.toMs || 1;
  const bar = element('div', { class: 'bar', 'aria-hidden': 'true' });
  for (const { fromMs, toMs, isControlPlane } of phases) {
    const part = element('i', { class: isControlPlane === true ? 'control' : '' });
    part.style.width = `${((toMs - fromMs) / wholeMs) * 100}%`;
    bar.append(part);
  }
  const labels = phases.map(({ label, isControlPlane }) =>
    element('span', { class: isControlPlane === true ? 'control' : '' }, label),
  );
  return element('div', { class: 'strip' }, bar, element('div', { class: 'labels' }, ...labels));
}
