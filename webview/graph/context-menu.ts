import { menuWords, type ObjectRef } from '../../src/editor/protocol/index.ts';
import { podRef } from './object-key.ts';
import type { Scene } from './scene.ts';

/**
 * Tells VS Code what was right-clicked, just before it opens its menu. The commands are those of the tree. Without a
 * scene there are none: the objects of the past can't be changed.
 */
export function prepareContextMenu(grid: HTMLElement, target: EventTarget | null, scene: Scene | undefined): void {
  const ref = scene !== undefined && target instanceof Element ? objectAt(target, scene) : undefined;
  if (ref === undefined) delete grid.dataset['vscodeContext'];
  else
    grid.dataset['vscodeContext'] = JSON.stringify({
      ref,
      drydockItem: menuWords(ref.kind).join(' '),
      preventDefaultContextMenuItems: true,
    });
}

/** A node for its head, a pod or a Service for itself, and the workload for the rest of its row. */
function objectAt(target: Element, { census, plan }: Scene): ObjectRef | undefined {
  const noted = (selector: string, key: string) => target.closest<HTMLElement>(selector)?.dataset[key];
  const [node, ...others] = plan.grid.columns[Number(noted('.head', 'column'))]?.nodes ?? [];
  if (node !== undefined && others.length === 0) return { apiVersion: 'v1', kind: 'Node', name: node };
  const pod = census.podOf(noted('.pod', 'pod') ?? '');
  if (pod !== undefined) return podRef(pod.item);
  const app = plan.rows.find((row) => row.app.id === noted('.row', 'app'))?.app;
  if (app === undefined) return undefined;
  const service = app.services.find(({ uid }) => uid === noted('.service', 'service'));
  const object = service ?? app.workloads[0] ?? app.services[0];
  if (object?.apiVersion === undefined) return undefined;
  const { apiVersion, kind, name } = object;
  return { apiVersion, kind, name, ...(app.namespace === '' ? {} : { namespace: app.namespace }) };
}
