import { type GraphView, graphViews } from '../../src/editor/protocol/index.ts';
import { button } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { createDockerView } from './docker/docker-view.tsx';
import { createInsideView } from './inside/inside-view.tsx';
import { createLazyView } from './lazy-view.ts';
import { createObjectsView } from './objects/objects-view.tsx';
import type { TabPart, ViewContext } from './panel-part.ts';
import { createRaft } from './raft/raft.ts';
import { createRequest } from './request/request.ts';

interface Tab {
  readonly name: string;
  /** The tooltip of its button. */
  readonly purpose: string;
  /** Absent for *Apps*, which the stage draws. */
  create?(context: ViewContext): TabPart;
}

/** One row for each tab. It is a function because the language can change. */
const tabTable = (): Readonly<Record<GraphView, Tab>> => ({
  docker: {
    name: translate('Docker'),
    purpose: translate('Images, containers and the registry'),
    create: (context) => createLazyView('docker', context, createDockerView),
  },
  apps: { name: translate('Apps'), purpose: translate('Which pods run on which node') },
  objects: {
    name: translate('Objects'),
    purpose: translate('Who owns, selects and uses what'),
    create: (context) => createLazyView('objects', context, createObjectsView),
  },
  inside: {
    name: translate('Inside'),
    purpose: translate('The components of the cluster, and what they do'),
    create: (context) => createLazyView('inside', context, createInsideView),
  },
  request: {
    name: translate('Request'),
    purpose: translate('What one request triggered, step by step'),
    create: createRequest,
  },
  etcd: { name: 'etcd', purpose: translate('The members of etcd'), create: createRaft },
});

/** Makes the part of each tab but *Apps*, closed. */
export function createTabParts(context: ViewContext): ReadonlyMap<GraphView, TabPart> {
  const tabs = tabTable();
  const parts = new Map<GraphView, TabPart>();
  for (const view of graphViews) {
    const part = tabs[view].create?.(context);
    if (part !== undefined) parts.set(view, part);
  }
  return parts;
}

/** Makes the buttons of the tabs. They stand in the panel's tools. */
export function createTabButtons(current: GraphView, show: (view: GraphView) => void): readonly HTMLElement[] {
  const tabs = tabTable();
  return graphViews.map((view) =>
    button('tab', tabs[view].name, () => show(view), {
      'aria-pressed': String(view === current),
      'data-view': view,
      title: tabs[view].purpose,
    }),
  );
}
