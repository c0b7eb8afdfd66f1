const blockBytes = 8192;
/** A larger value gets memory of its own. */
const sharingBytesMax = 1024;
/** One value keeps its whole block alive, and the quota counts only the value. So all blocks have at most 64 MiB. */
const blocksMax = 8192;

let block = new ArrayBuffer(0);
let usedBytes = 0;
let livingBlocks = 0;
const freed = new FinalizationRegistry<undefined>(() => livingBlocks--);

/**
 * A copy for the store. Small values share blocks: with a block each, they would cut the free memory into pieces that are
 * slow to use. Buffer's pool would not do: it also holds the answers, so one stored byte could keep 64 KiB of them alive.
 */
export function copyValue(value: Uint8Array): Uint8Array {
  if (value.length > sharingBytesMax) return new Uint8Array(value);
  if (usedBytes + value.length > block.byteLength) {
    if (livingBlocks === blocksMax) return new Uint8Array(value);
    [block, usedBytes] = [new ArrayBuffer(blockBytes), 0];
    livingBlocks++;
    freed.register(block, undefined);
  }
  const copy = new Uint8Array(block, usedBytes, value.length);
  copy.set(value);
  usedBytes += value.length;
  return copy;
}
