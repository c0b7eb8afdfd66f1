import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { element } from '../shared/dom.ts';
import type { TabPart, ViewContext, ViewFactory, ViewPart } from './panel-part.ts';

/**
 * Creates a tab whose view is created when the user first opens it, and then gets the latest message of each type.
 * Import the view's code statically: esbuild does no tree shaking behind an `import()`, so the bundle would get all of
 * Kubernetes' API.
 */
export function createLazyView(name: string, context: ViewContext, create: ViewFactory): TabPart {
  const root = element('section', { class: `view ${name}-view`, hidden: true });
  const latest = new Map<string, GraphHostMessage>();
  let view: ViewPart | undefined;
  const start = (): ViewPart => {
    const created = create(root, context);
    for (const message of latest.values()) created.receive(message);
    latest.clear();
    return created;
  };
  return {
    root,
    receive(message) {
      if (view === undefined) latest.set(message.type, message);
      else view.receive(message);
    },
    key: (key) => !root.hidden && view?.key?.(key) === true,
    reset: () => view?.reset?.(),
    leaveStep: () => view?.leaveStep?.(),
    leaveLesson: () => view?.leaveLesson?.(),
    dispose: () => view?.dispose?.(),
    showPast: () => view?.showPast?.(),
    showFilter: () => view?.showFilter?.(),
    setOpen(isOpen) {
      if (isOpen !== root.hidden) return;
      root.hidden = !isOpen;
      view ??= start();
      view.setOpen(isOpen);
    },
  };
}
