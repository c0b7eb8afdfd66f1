import type { Disk } from '../../../platform/index.ts';
import type { Mvcc } from '../mvcc/mvcc.ts';
import { snapshotName } from './file-names.ts';
import { RecordWriter } from './record-writer.ts';

/** So many bytes are encoded at once, which takes about a millisecond. */
const sliceBytes = 128 * 1024;

/**
 * Writes every key's state at a revision, slice by slice. The store may be written to meanwhile, but not compacted.
 * Resolves with the file's length. Rejects and leaves no file if the disk fails or isCancelled returns true.
 */
export async function writeSnapshot(
  disk: Disk,
  mvcc: Mvcc,
  revision: number,
  isCancelled: () => boolean = () => false,
): Promise<number> {
  let bytes = 0;
  const slices = async function* () {
    for (const slice of encodeSlices(new RecordWriter(2 * sliceBytes), mvcc, revision)) {
      if (isCancelled()) throw new Error('the snapshot was cancelled');
      bytes += slice.length;
      yield slice; // other work runs while the disk writes this
    }
  };
  await disk.writeAtomic(snapshotName(revision), slices());
  return bytes;
}

function* encodeSlices(writer: RecordWriter, mvcc: Mvcc, revision: number): Generator<Uint8Array, void, undefined> {
  let keyCount = 0;
  for (let from: string | undefined = ''; from !== undefined; writer.clear()) {
    const start: string = from;
    from = undefined;
    for (const state of mvcc.statesFrom(start, revision)) {
      writer.keyValue(state);
      keyCount++;
      if (writer.lengthBytes < sliceBytes) continue;
      from = `${state.key}\0`; // the next possible key
      break;
    }
    if (from === undefined) writer.end(revision, keyCount);
    yield writer.bytes();
  }
}
