import { countOn, namesOf, type PlannedRow } from '../../../src/editor/graph/index.ts';
import { element, setPixels } from '../../shared/dom.ts';
import type { Scene } from '../scene.ts';

/** The colours of cells, taken from VS Code's theme. */
interface Ink {
  readonly pods: string;
  readonly broken: string;
}

let ink: Ink | undefined;

/** Call this when the theme has changed. */
export function forgetInk(): void {
  ink = undefined;
}

function readInk(): Ink {
  const style = getComputedStyle(document.body);
  return {
    pods: style.getPropertyValue('--vscode-foreground').trim() || '#cccccc',
    broken: style.getPropertyValue('--vscode-charts-red').trim() || '#f14c4c',
  };
}

/** Draws one cell for each node: brighter for more pods, red if one is broken. */
export function drawCells(canvas: HTMLCanvasElement, { app, shape }: PlannedRow, scene: Scene): void {
  const { columns } = scene.plan.grid;
  const [first] = columns;
  const last = columns.at(-1);
  if (first === undefined || last === undefined) return;
  const width = last.x + last.width - first.x;
  const height = shape.height - 3;
  const scale = window.devicePixelRatio;
  if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    setPixels(canvas, { left: first.x, width, height });
  }
  const context = canvas.getContext('2d');
  if (context === null) return;
  ink ??= readInk();
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, width, height);

  const gap = first.width > 4 ? 1 : 0;
  context.fillStyle = ink.pods; // setting it is slow
  for (const column of columns) {
    const names = namesOf(column);
    const { pods, broken } = countOn(app, names, scene.census.isLost);
    if (pods === 0) continue;
    context.globalAlpha = broken > 0 ? 1 : Math.min(0.62, 0.06 + (pods / names.length) * 0.085);
    if (broken > 0) context.fillStyle = ink.broken;
    context.fillRect(column.x - first.x, 0, column.width - gap, height);
    if (broken > 0) context.fillStyle = ink.pods;
  }
}

/** Makes the canvas of a row. */
export const createCells = (): HTMLCanvasElement => element('canvas', { 'aria-hidden': 'true' });
