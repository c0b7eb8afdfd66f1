/** A place in a column: a box, or a lane in which a line passes between boxes. */
export interface Slot {
  readonly height: number;
  /** The room that it wants above and below. */
  readonly margin: number;
  /** In its column, it stays above the slots with a higher one. */
  readonly priority: number;
  /** The slots in other columns to which its lines lead. */
  readonly before: Slot[];
  readonly after: Slot[];
  /** Of its middle. */
  y: number;
}

/** More rounds hardly change the picture. */
const orderRounds = 4;
const alignRounds = 6;

/** Orders the slots of each column so that few lines cross, and sets their heights so that lines are level. Returns the bottom. */
export function stackSlots(columns: readonly Slot[][], top: number): number {
  const heightOf = (column: readonly Slot[]): number => column.reduce((sum, slot) => sum + sizeOf(slot), 0);
  const bottom = top + Math.max(0, ...columns.map(heightOf));
  for (const column of columns) settle(column, () => (top + bottom) / 2, top, bottom);

  for (let round = 0; round < orderRounds + alignRounds; round++) {
    const isForward = round % 2 === 0;
    const mayReorder = round < orderRounds;
    const neighboursOf = ({ before, after }: Slot): readonly Slot[] =>
      !mayReorder ? [...before, ...after] : isForward ? before : after;
    for (const column of isForward ? columns : columns.toReversed()) {
      const wishes = new Map(column.map((slot) => [slot, meanY(neighboursOf(slot)) ?? slot.y]));
      const wishOf = (slot: Slot): number => wishes.get(slot) ?? slot.y;
      if (mayReorder) column.sort((a, b) => a.priority - b.priority || wishOf(a) - wishOf(b));
      settle(column, wishOf, top, bottom);
    }
  }
  return bottom;
}

const sizeOf = ({ height, margin }: Slot): number => height + 2 * margin;
const meanY = (slots: readonly Slot[]): number | undefined =>
  slots.length === 0 ? undefined : slots.reduce((sum, { y }) => sum + y, 0) / slots.length;

/** Puts each slot as near to its wish as the order allows: slots that would overlap form a block at their mean. */
function settle(column: readonly Slot[], wishOf: (slot: Slot) => number, top: number, bottom: number): void {
  /** `sum` adds up where each slot would like the block to begin. */
  const blocks: { count: number; size: number; sum: number }[] = [];
  for (const slot of column) {
    let block = { count: 1, size: sizeOf(slot), sum: wishOf(slot) - sizeOf(slot) / 2 };
    for (
      let last = blocks.at(-1);
      last && last.sum / last.count + last.size > block.sum / block.count;
      last = blocks.at(-1)
    ) {
      blocks.pop();
      block = {
        count: last.count + block.count,
        size: last.size + block.size,
        sum: last.sum + block.sum - block.count * last.size,
      };
    }
    blocks.push(block);
  }

  let rest = blocks.reduce((sum, { size }) => sum + size, 0);
  let y = top;
  let index = 0;
  for (const { count, size, sum } of blocks) {
    y = Math.max(y, Math.min(Math.round(sum / count), bottom - rest));
    rest -= size;
    for (const slot of column.slice(index, index + count)) {
      slot.y = y + sizeOf(slot) / 2;
      y += sizeOf(slot);
    }
    index += count;
  }
}
