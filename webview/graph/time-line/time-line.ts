import type { GraphItem } from '../../../src/editor/graph/index.ts';
import { type GraphHostMessage, type GraphMoment, mainChangeOf } from '../../../src/editor/protocol/index.ts';
import { addStyles } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import type { PanelContext, PanelPart } from '../panel-part.ts';
import { clockTime, createTimeControls } from './time-controls.ts';
import { createTimeFold, type TimeFold } from './time-fold.ts';
import { timeLineStyles } from './time-line-styles.ts';
import { joined, nearestTo, placesOf } from './time-scale.ts';

/** While it plays, each change is shown for so long, however long it really took. */
const playMs = 600;

/** The time line: a chart of ready pods with marks for changes and trouble. It shows the cluster as it was. */
export function createTimeLine(context: PanelContext): PanelPart & Pick<TimeFold, 'toggle'> {
  addStyles(timeLineStyles);
  let known: readonly GraphMoment[] = [];
  let moments: readonly GraphMoment[] = [];
  let places: readonly number[] = [];
  /** The moment that the user looks at. Undefined: now. */
  let chosen: GraphMoment | undefined;
  /** The revision that was asked for and has not come yet. */
  let awaited: string | undefined;
  /** The objects of the answer that is arriving, or arrived last. */
  let past: GraphItem[] = [];
  let player: ReturnType<typeof setTimeout> | undefined;

  const { root, track, show } = createTimeControls({
    step: (by) => step(by),
    playOrPause: () => (player === undefined ? start() : stop()),
    follow() {
      const change = changeToFollow();
      if (change !== undefined) context.post({ type: 'follow', revision: change.revision });
      context.show('request');
    },
  });

  /** The chosen change, or the latest one. */
  const changeToFollow = () => {
    if (chosen !== undefined && chosen.type !== 'change') return undefined;
    return mainChangeOf(known.filter(({ revision }) => Number(revision) <= Number(chosen?.revision ?? revision)));
  };
  const indexNow = () => (chosen === undefined ? moments.length : moments.indexOf(chosen));
  const look = (next: GraphMoment | undefined) => {
    chosen = next;
    draw();
    if (next === undefined) {
      awaited = undefined;
      return context.showPast(undefined);
    }
    fold.unfold();
    const isWaiting = awaited !== undefined;
    awaited = next.revision;
    if (!isWaiting) context.post({ type: 'look', revision: next.revision });
  };
  const step = (by: -1 | 1) => {
    const index = indexNow() + by;
    if (index >= 0) look(moments[index]);
  };
  const stop = () => {
    clearTimeout(player);
    player = undefined;
    draw();
  };
  const start = () => {
    player = setTimeout(playOn, playMs);
    look(chosen === undefined ? moments[0] : (moments[indexNow() + 1] ?? moments[0]));
  };
  const playOn = () => {
    if (awaited === undefined) step(1);
    if (chosen === undefined) return stop();
    player = setTimeout(playOn, playMs);
  };
  const backToNow = () => {
    stop();
    if (chosen !== undefined) look(undefined);
  };
  const fold = createTimeFold(root, backToNow);
  const draw = () => show({ moments, places, chosen, change: changeToFollow(), isPlaying: player !== undefined });

  const lookAt = (event: PointerEvent) => {
    const { left, width } = track.getBoundingClientRect();
    const at = (event.clientX - left) / width;
    const next = at > 1 ? undefined : moments[nearestTo(places, at)];
    if (next !== chosen) look(next);
  };
  track.addEventListener('pointerdown', (event) => {
    stop();
    track.setPointerCapture(event.pointerId);
    lookAt(event);
  });
  track.addEventListener('pointermove', (event) => {
    if (track.hasPointerCapture(event.pointerId)) lookAt(event);
  });
  track.addEventListener('keydown', (event) => {
    const run = sliderKeys[event.key];
    if (run === undefined) return;
    event.preventDefault();
    if (run === 'first') look(moments[0]);
    else if (run === 'now') look(undefined);
    else step(run);
  });
  new ResizeObserver(draw).observe(track);

  return {
    root,
    toggle: fold.toggle,
    receive(message: GraphHostMessage) {
      if (message.type === 'moments') {
        if (lastChangeOf(message.moments) > lastChangeOf(known)) backToNow();
        known = message.reset ? message.moments : merged(known, message.moments);
        moments = joined(known);
        places = placesOf(moments);
        // The chosen moment may have become part of another one, or too old.
        if (chosen !== undefined)
          chosen = moments.find(({ revision }) => Number(revision) >= Number(chosen?.revision)) ?? moments.at(-1);
        draw();
      } else if (message.type === 'past') {
        if (message.reset) past = [];
        past.push(...message.items);
        if (message.more || chosen === undefined) return;
        if (awaited !== undefined && awaited !== message.revision)
          return context.post({ type: 'look', revision: awaited });
        awaited = undefined;
        context.showPast({
          revision: message.revision,
          items: past,
          listing: message.listing,
          sentence: message.problem ?? sentenceOf(chosen),
          back: () => look(undefined),
          restore() {
            stop();
            context.post({ type: 'restore', revision: message.revision });
          },
        });
      } else if (message.type === 'restored' || message.type === 'showNow') backToNow();
    },
    reset: backToNow,
    dispose() {
      backToNow();
      fold.dispose();
    },
    key(key) {
      if (root.hidden) return false;
      if (key === ',' || key === '.') {
        stop();
        step(key === ',' ? -1 : 1);
      } else if (key === ' ') {
        if (player === undefined) start();
        else stop();
      } else if (key === 'Escape' && chosen !== undefined) backToNow();
      else return false;
      return true;
    },
  };
}

const sliderKeys: Readonly<Record<string, -1 | 1 | 'first' | 'now'>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  Home: 'first',
  End: 'now',
};

/** The revision of the user's latest change, or 0. */
const lastChangeOf = (moments: readonly GraphMoment[]): number =>
  Number(moments.findLast(({ type }) => type === 'change')?.revision ?? 0);

function sentenceOf(moment: GraphMoment): string {
  const { type, text, timeMs } = moment;
  const time = clockTime(timeMs);
  if (type === 'start')
    return translate('This is {0}, the earliest moment that is still known. You can look, not change.', time);
  return text === ''
    ? translate('This is {0}. You can look, not change.', time)
    : translate('This is {0}, right after “{1}”. You can look, not change.', time, text);
}

/** New moments, and those that have changed. */
function merged(known: readonly GraphMoment[], more: readonly GraphMoment[]): readonly GraphMoment[] {
  const changed = new Set(more.map(({ revision }) => revision));
  return [...known.filter(({ revision }) => !changed.has(revision)), ...more].sort(
    (a, b) => Number(a.revision) - Number(b.revision),
  );
}
