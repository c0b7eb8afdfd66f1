/**
 * VS Code draws each panel in an overlay, and lays that over its editor with CSS anchors. For a browser without
 * them, scripts/site/vscode-files.ts makes it call the global `drydockPlacePanel`.
 */
import { browser } from './browser.ts';

interface Box {
  readonly style: object;
  readonly parentElement: Box | null;
  readonly isConnected: boolean;
  getBoundingClientRect(): Readonly<Record<'top' | 'left' | 'width' | 'height', number>>;
}

interface Observer {
  observe(target: Box, options?: object): void;
  disconnect(): void;
}

declare const ResizeObserver: new (onChange: () => void) => Observer;
declare const MutationObserver: new (onChange: () => void) => Observer;

const anchorDeclarations = ['position-anchor: --a', 'top: anchor(top)', 'width: anchor-size(width)'];

/** Ends the placing of an overlay, which may get another anchor. */
const stops = new WeakMap<Box, () => void>();

/** Places the panels by script, if the browser has no CSS anchors. Call it before VS Code starts. */
export function replaceMissingAnchors(): void {
  if (anchorDeclarations.every((declaration) => browser.CSS.supports(declaration))) return;
  Object.assign(globalThis, { drydockPlacePanel: placePanel });
}

function placePanel(overlay: Box, anchor: Box): void {
  const sizes = new ResizeObserver(place);
  const moves = new MutationObserver(placeBeforeNextPaint);
  stops.get(overlay)?.();
  stops.set(overlay, stop);
  placeBeforeNextPaint();

  function place(): void {
    if (!overlay.isConnected) return stop();
    const { top, left, width, height } = anchor.getBoundingClientRect();
    Object.assign(overlay.style, { top: `${top}px`, left: `${left}px`, width: `${width}px`, height: `${height}px` });
  }

  /** An editor can move and keep its size. Then VS Code changes an element around it, or gives it another parent. */
  function placeBeforeNextPaint(): void {
    stop();
    sizes.observe(anchor); // a new observation always reports once
    for (let box: Box | null = anchor; box !== null; box = box.parentElement)
      moves.observe(box, { attributeFilter: ['style', 'class'], childList: true });
  }

  function stop(): void {
    sizes.disconnect();
    moves.disconnect();
  }
}
