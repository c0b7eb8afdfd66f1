import type { App, Pod } from '../../src/editor/graph/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { podCardOf, podCardText } from './rows/pod-card.ts';
import type { Scene } from './scene.ts';
import { numberText } from './state-words.ts';

/** More lines than this are only counted: the user then types a part of a name. */
const linesMax = 200;
const restMs = 1000;

/** All pods as a list, those in trouble first. It finds a pod by its name. */
export interface ListView {
  readonly root: HTMLElement;
  /** Shows what has changed, at most once a second. */
  update(scene: Scene): void;
}

/** Makes the list. open is called when the user chooses a pod. */
export function createListView(open: (app: App, pod: Pod) => void): ListView {
  const search = element('input', {
    placeholder: translate('Find a pod, an app or a node'),
    'aria-label': translate('Find a pod, an app or a node'),
    oninput: () => fill(),
  });
  const lines = element('div', { class: 'lines', role: 'list' });
  const more = element('p', { class: 'k' });
  const root = element('div', { class: 'list', hidden: true }, search, lines, more);
  let scene: Scene | undefined;
  let filledAtMs = 0;

  const fill = () => {
    if (scene === undefined) return;
    filledAtMs = performance.now();
    const shown = scene;
    const { plan, census, reasons } = shown;
    const wanted = search.value.trim().toLowerCase();
    const found: { readonly app: App; readonly pod: Pod; readonly rank: number }[] = [];
    for (const { app } of plan.rows)
      for (const { pods } of app.sets)
        for (const { slots } of pods.cells.values())
          for (const pod of slots) {
            if (pod === undefined) continue;
            const { name, node = '' } = pod.item;
            if (![name, app.name, node].some((text) => text.includes(wanted))) continue;
            const look = census.lookOf(pod);
            const isBad = look === 'broken' || reasons.ofPod(pod.item) !== undefined;
            found.push({ app, pod, rank: isBad ? 0 : look === 'ready' ? 2 : 1 });
          }
    found.sort((a, b) => a.rank - b.rank);
    const focused = [...lines.children].findIndex((line) => line.contains(document.activeElement));
    lines.replaceChildren(
      ...found.slice(0, linesMax).map(({ app, pod, rank }) => {
        const card = podCardOf(pod, shown);
        const line = element(
          'button',
          { onclick: () => open(app, pod) },
          element('b', {}, pod.item.name),
          element('span', { class: rank === 0 ? 'bad' : '', title: card.meaning }, podCardText(card)),
          element('span', {}, pod.item.node ?? ''),
        );
        return element('div', { role: 'listitem' }, line);
      }),
    );
    if (focused >= 0) lines.children[focused]?.querySelector('button')?.focus();
    const left = found.length - linesMax;
    more.textContent = left > 0 ? translate('… and {0} more', numberText(left)) : '';
  };
  return {
    root,
    update(next) {
      scene = next;
      if (!root.hidden && performance.now() - filledAtMs >= restMs) fill();
    },
  };
}
