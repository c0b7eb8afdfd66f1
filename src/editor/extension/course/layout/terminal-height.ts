import type * as vscode from 'vscode';
import type { StepLayout } from '../../../lessons/index.ts';
import { areaOf, type EditorLayout, isSameSize, terminalPxOf, withTerminalPx } from './layout-sizes.ts';

/** What a step asks of the two rows beside the lesson. */
export interface RowsNeed extends StepLayout {
  /** What is in front above the terminal. Any other page counts as an editor. */
  readonly above: 'editor' | 'graph';
}

/** The terminal's shares of the height: the last one that a step got, and the one that the learner has dragged. */
interface Shares {
  readonly given?: number | undefined;
  readonly dragged?: number | undefined;
}

const sharesKey = 'drydock.terminalShares';
/** With the tab. An editor then shows about 17 lines. */
const abovePxMin = { editor: 400, graph: 300, tallGraph: 370 } as const;
const rowsMin = 10;
/** A tall window has rows to spare. */
const shareMin = 0.28;
/** The terminal keeps so many rows that a step does not need, so that the window does not jump. */
const spareRowsMax = 2;
/** The terminal's tab and margins. */
const framesPx = { usual: 38, compact: 29 } as const;
/** The height of a row for each pixel of the font's size. */
const rowScales = { min: 0.95, usual: 1.16, max: 1.7 } as const;

/** Decides the height of the terminals beside a lesson. It learns the height of a row, and what the learner drags. */
export class TerminalHeight {
  private readonly storage: Pick<vscode.Memento, 'get' | 'update'>;
  private readonly fontPx: () => number;
  private readonly hasCompactTabs: () => boolean;
  private rowScale: number = rowScales.usual;

  /** fontPx: the terminal's font size times its line height. */
  constructor(storage: TerminalHeight['storage'], fontPx: () => number, hasCompactTabs = (): boolean => false) {
    this.storage = storage;
    this.fontPx = fontPx;
    this.hasCompactTabs = hasCompactTabs;
  }

  /** The pixels for a new row of terminals, in an editor area of this height. The caller must apply them. */
  allot(height: number, need: RowsNeed): number {
    const { dragged } = this.shares;
    if (dragged !== undefined) return Math.round(dragged * height);
    const px = this.pxFor(height, need);
    this.save({ given: px / height });
    return px;
  }

  /** The layout that the caller must apply for a need. Undefined if it fits, or the learner has made it. */
  fit(layout: EditorLayout, need: RowsNeed): EditorLayout | undefined {
    const px = terminalPxOf(layout);
    if (px === undefined) return undefined;
    const { height } = areaOf(layout);
    const { given = px / height } = this.shares;
    const isDragged = !isSameSize(px, given * height); // a resized window keeps the share
    this.save({ given, dragged: isDragged ? px / height : undefined });

    const pxMax = this.pxFor(height, { ...need, rows: Math.max(need.rows, rowsMin) + spareRowsMax });
    const fits = px >= this.pxFor(height, need) - 1 && px <= pxMax + 1;
    return isDragged || fits ? undefined : withTerminalPx(layout, this.allot(height, need));
  }

  /** Learns from the rows that a terminal has in this layout. No API tells a row's height, which depends on the font. */
  measure(layout: EditorLayout, rows: number): void {
    const textPx = (terminalPxOf(layout) ?? 0) - this.framePx;
    const explains = (rowPx: number): boolean => Math.floor(textPx / rowPx) === rows;
    if (explains(this.rowPx)) return;
    const scale = textPx / rows / this.fontPx(); // the tallest row that is possible, so that no step gets too few
    if (scale >= rowScales.min && scale <= rowScales.max) this.rowScale = scale;
  }

  /** Call this when the lesson gives the window back. */
  forget(): void {
    this.save({});
  }

  private get framePx(): number {
    return this.hasCompactTabs() ? framesPx.compact : framesPx.usual;
  }

  private get rowPx(): number {
    return this.rowScale * this.fontPx();
  }

  private get shares(): Shares {
    return this.storage.get<Shares>(sharesKey) ?? {};
  }

  private save(shares: Shares): void {
    if (JSON.stringify(shares) !== JSON.stringify(this.shares)) void this.storage.update(sharesKey, shares);
  }

  private pxFor(height: number, { rows, above, needsTallGraph }: RowsNeed): number {
    const pxOf = (count: number): number => count * this.rowPx + this.framePx;
    const least = Math.min(Math.max(pxOf(rowsMin), height * shareMin), height / 2);
    const most = height - abovePxMin[above === 'graph' && needsTallGraph ? 'tallGraph' : above];
    return Math.ceil(Math.max(least, Math.min(pxOf(rows), most)));
  }
}
