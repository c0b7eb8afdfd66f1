import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { element } from '../shared/dom.ts';
import type { PanelPart, ViewContext, ViewFactory, ViewPart } from './panel-part.ts';

/**
 * A tab that is created when the user first opens it. Import its code statically: esbuild does no tree shaking behind
 * an `import()`, so the bundle would get all of Kubernetes' API.
 */
export interface LazyView extends PanelPart, Pick<ViewPart, 'setOpen' | 'showPast'> {}

/** Creates the tab, closed. When the view is loaded, it first gets the latest message of each type. */
export function createLazyView(name: string, context: ViewContext, load: () => Promise<ViewFactory>): LazyView {
  const root = element('section', { class: `view ${name}-view`, hidden: true });
  const latest = new Map<string, GraphHostMessage>();
  let view: ViewPart | undefined;
  let wasOpened = false;
  const start = (create: ViewFactory): void => {
    view = create(root, context);
    for (const message of latest.values()) view.receive(message);
    latest.clear();
    if (!root.hidden) view.setOpen(true);
  };
  return {
    root,
    receive(message) {
      if (view === undefined) latest.set(message.type, message);
      else view.receive(message);
    },
    key: (key) => !root.hidden && view?.key?.(key) === true,
    reset: () => view?.reset?.(),
    showPast: () => view?.showPast(),
    setOpen(isOpen) {
      if (isOpen !== root.hidden) return;
      root.hidden = !isOpen;
      view?.setOpen(isOpen);
      if (!wasOpened) void load().then(start);
      wasOpened = true;
    },
  };
}
