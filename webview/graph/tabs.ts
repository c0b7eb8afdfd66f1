import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** What the panel can show. */
export type View = 'cluster' | 'request' | 'raft';

/** Makes the tabs of the panel. They stand in its tools. */
export function createTabs(current: View, show: (view: View) => void): readonly HTMLElement[] {
  const titles: Readonly<Record<View, string>> = {
    cluster: translate('Cluster'),
    request: translate('Follow a request'),
    raft: 'etcd',
  };
  return (['cluster', 'request', 'raft'] as const).map((view) =>
    element(
      'button',
      { class: 'tab', 'aria-pressed': String(view === current), onclick: () => show(view) },
      element('span', { class: 'long' }, titles[view]),
      element('span', { class: 'short' }, view === 'request' ? translate('Request') : titles[view]),
    ),
  );
}
