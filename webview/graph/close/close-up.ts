import { hasCloseDetails, type PlannedRow } from '../../../src/editor/graph/index.ts';
import { element, setPixels } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';
import { icon } from './icon.ts';

/** In pixels. */
export const closeUpButtonSize = 24;
const magnifierGlyph = 'M6 1.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M9.3 9.3 13 13M4 6h4M6 4v4';

/** True if a row can be opened up close, and is not drawn so already. */
export function offersCloseUp({ app, shape }: PlannedRow, { census, openCloseUp }: Scene): boolean {
  if (openCloseUp === undefined || shape.level === 'close') return false;
  return app.sets.length > 0 && hasCloseDetails([app], census.nodes);
}

/** Keeps the magnifier in a row's header, if the row has a close-up. The keyboard has `+` and the app's box instead. */
export function drawCloseUpButton(header: HTMLElement, row: PlannedRow, scene: Scene): void {
  const before = header.querySelector<HTMLElement>('.open-close-up');
  if (row.shape.level === 'cell' || !offersCloseUp(row, scene)) {
    before?.remove();
    return;
  }
  const label = translate('Show up close');
  const attributes = { class: 'open-close-up', tabindex: '-1', title: `${label} (+)`, 'aria-label': label };
  const button = before ?? header.appendChild(element('button', attributes, icon(magnifierGlyph)));
  setPixels(button, { top: row.shape.nameY - 4, width: closeUpButtonSize, height: closeUpButtonSize });
}
