import type { Disk } from '../../../platform/index.ts';
import type { StoreFile } from './file-names.ts';
import { blockBytes, type FileEntry, readFile } from './read-file.ts';
import { endOfRecord } from './record.ts';

/**
 * Reads a file in blocks that end with a record, so that values can stay where they were read. From a damaged header
 * on, the rest is one block, in which the next intact record is searched.
 */
export async function readBlocks(disk: Disk, { name, format }: StoreFile) {
  const blocks: Uint8Array[] = [];
  let bytes = 0;
  for (let wanted = blockBytes; ;) {
    const part = await disk.readPart(name, bytes, wanted);
    const isLast = part.length < wanted;
    const end = isLast ? part.length : format === 2 ? endOfWholeRecords(part) : 0;
    if (end > 0) blocks.push(part.subarray(0, end));
    bytes += end;
    if (isLast) break;
    wanted = end > 0 ? blockBytes : 4 * wanted; // a large record, or damage
  }
  function* entries(): Generator<FileEntry, void, undefined> {
    let start = 0;
    for (const block of blocks) {
      for (const entry of readFile(block, format)) {
        const offset = start + entry.offset;
        yield entry.type === 'gap' ? { ...entry, offset, end: start + entry.end } : { ...entry, offset };
      }
      start += block.length;
    }
  }
  return { entries: entries(), bytes };
}

function endOfWholeRecords(part: Uint8Array): number {
  const view = new DataView(part.buffer, part.byteOffset, part.length);
  let offset = 0;
  for (;;) {
    const end = endOfRecord(part, view, offset);
    if (end === undefined || end > part.length) return offset;
    offset = end;
  }
}
