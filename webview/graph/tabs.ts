import { type GraphView, graphViews } from '../../src/editor/protocol/index.ts';
import { button } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** Makes the tabs of the panel. They stand in its tools. */
export function createTabs(current: GraphView, show: (view: GraphView) => void): readonly HTMLElement[] {
  const texts: Readonly<Record<GraphView, readonly [name: string, purpose: string]>> = {
    docker: [translate('Docker'), translate('Images, containers and the registry')],
    apps: [translate('Apps'), translate('Which pods run on which node')],
    objects: [translate('Objects'), translate('Who owns, selects and uses what')],
    inside: [translate('Inside'), translate('The components of the cluster, and what they do')],
    request: [translate('Request'), translate('What one request triggered, step by step')],
    etcd: ['etcd', translate('The members of etcd')],
  };
  return graphViews.map((view) => {
    const [name, title] = texts[view];
    return button('tab', name, () => show(view), {
      'aria-pressed': String(view === current),
      'data-view': view,
      title,
    });
  });
}
