import type { GraphChoices, ObjectRef } from '../../src/editor/protocol/index.ts';
import { svg } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { type MenuItem, openMenu } from './menu.ts';
import { objectKey } from './object-key.ts';
import type { Scene } from './scene.ts';

/*
 * The menu of what can be broken or repaired. The extension knows what there is, so that the tree and the graph offer
 * the same. The panel asks for it when the user opens the menu.
 */

/** Marks a button as the one that opens an object's menu, and asks for the choices when it is clicked. */
export function opensChoices(button: HTMLElement, ref: ObjectRef, post: Scene['post']): void {
  button.dataset['choices'] = objectKey(ref);
  button.setAttribute('aria-haspopup', 'menu');
  button.addEventListener('click', () => post({ type: 'askChoices', ref }));
}

/** Shows the choices below their button. It may have been drawn again meanwhile, or be gone. */
export function showChoices(
  { ref, choices }: GraphChoices,
  { census, canHurry, post }: Pick<Scene, 'census' | 'post'> & { readonly canHurry: boolean },
): void {
  const button = document.querySelector<HTMLElement>(`[data-choices="${CSS.escape(objectKey(ref))}"]`);
  if (button === null) return;
  const items: (MenuItem | undefined)[] = [];
  if (ref.kind === 'Node' && canHurry && census.isSilent(ref.name))
    items.push({
      text: translate('Skip the wait'),
      more: translate('Time runs 20 times as fast.'),
      run: () => post({ type: 'hurry', speed: 20 }),
    });
  let group: string | undefined;
  for (const { id, label, detail, group: own } of choices) {
    if (items.length > 0 && own !== group) items.push(undefined);
    group = own;
    items.push({ text: label, more: detail, run: () => post({ type: 'choose', ref, id }) });
  }
  openMenu(button, translate('Break something on {0}', ref.name), () => items);
}

/** Stands for `Break…` where there is no room for the word. */
export function bolt(): SVGElement {
  const shape = svg('path', {
    d: 'M7 1L2 8h4l-1 5 5-7H6z',
    fill: 'none',
    stroke: 'currentColor',
    'stroke-linejoin': 'round',
  });
  return svg('svg', { width: 12, height: 14, viewBox: '0 0 12 14', 'aria-hidden': 'true' }, shape);
}
