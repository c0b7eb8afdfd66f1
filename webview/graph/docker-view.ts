import type { DockerItem } from '../../src/editor/graph/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { withShortHash } from './state-words.ts';

/**
 * Fills the box above the cluster with what Docker has. It is hidden while Docker has nothing, and unfolds when
 * something changes.
 */
export function showDocker(root: HTMLElement, items: readonly DockerItem[]): void {
  const [before, now] = [root.dataset['shown'], JSON.stringify(items)];
  if (before === now) return;
  root.dataset['shown'] = now;
  root.hidden = items.length === 0;
  if (root.hidden) return;
  if (before !== undefined) root.setAttribute('open', '');
  const sorted = items.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const line = (place: DockerItem['place'], title: string) => {
    const chips = sorted.filter((item) => item.place === place).map(chipOf);
    return chips.length === 0 ? [] : [element('dt', {}, title), element('dd', {}, ...chips)];
  };
  const running = items.filter(({ state }) => state === 'running').length;
  root.replaceChildren(
    element(
      'summary',
      {},
      element('b', {}, translate('Docker')),
      translate('{0} running on your computer, outside the cluster', running),
    ),
    element(
      'dl',
      {},
      ...line('container', translate('Containers')),
      ...line('machine', translate('Image names')),
      ...line('registry', translate('In the registry')),
    ),
  );
}

function chipOf({ place, name, image, state, exitCode, ports }: DockerItem): HTMLElement {
  if (place !== 'container') return element('span', { class: 'image', title: image }, withShortHash(image));
  const [look, words] =
    state === 'running'
      ? ['', ports === '' ? translate('running') : ports.replaceAll(':', ' → ')]
      : state === 'created'
        ? ['starting', translate('not started')]
        : exitCode === 0
          ? ['done', translate('ended')]
          : ['broken', translate('ended with code {0}', exitCode)];
  const text = element('span', { class: 't' }, name, element('small', {}, `${withShortHash(image)} · ${words}`));
  return element('span', { class: `pod ${look}` }, element('i', {}), text);
}
