/** A file is held and stored in chunks of this size. It is part of the stored format. */
export const chunkBytes = 32 * 1024;

/** The bytes of a file. What a short or missing chunk lacks reads as zeros. A chunk has only zeros behind the file's end. */
export class FileContent {
  readonly chunks: (Uint8Array | undefined)[] = [];
  sizeBytes = 0;

  /** Fills `target` from a position, and returns how many bytes the file had for it. */
  read(target: Uint8Array, position: number): number {
    const length = Math.max(0, Math.min(target.length, this.sizeBytes - position));
    target.fill(0, 0, length);
    for (const { index, start, done, count } of piecesOf(position, length)) {
      const chunk = this.chunks[index];
      if (chunk !== undefined) target.set(chunk.subarray(start, start + count), done);
    }
    return length;
  }

  write(bytes: Uint8Array, position: number): void {
    for (const { index, start, done, count } of piecesOf(position, bytes.length))
      this.chunkWithRoom(index, start + count).set(bytes.subarray(done, done + count), start);
    this.sizeBytes = Math.max(this.sizeBytes, position + bytes.length);
  }

  truncate(sizeBytes: number): void {
    this.chunks.length = Math.min(this.chunks.length, Math.ceil(sizeBytes / chunkBytes));
    const index = Math.floor(sizeBytes / chunkBytes);
    const last = this.chunks[index];
    if (last !== undefined && sizeBytes < this.sizeBytes) this.chunks[index] = last.slice(0, sizeBytes % chunkBytes);
    this.sizeBytes = sizeBytes;
  }

  private chunkWithRoom(index: number, lengthBytes: number): Uint8Array {
    const old = this.chunks[index];
    if (old !== undefined && old.length >= lengthBytes) return old;

    // It doubles, so that many short appends copy little.
    const chunk = new Uint8Array(Math.min(chunkBytes, Math.max(lengthBytes, 2 * (old?.length ?? 0))));
    if (old !== undefined) chunk.set(old);
    this.chunks[index] = chunk;
    return chunk;
  }
}

/** Splits a range at the borders of chunks. `start` counts within the chunk, and `done` within the range. */
function* piecesOf(position: number, length: number) {
  for (let done = 0; done < length;) {
    const start = (position + done) % chunkBytes;
    const count = Math.min(chunkBytes - start, length - done);
    yield { index: Math.floor((position + done) / chunkBytes), start, done, count };
    done += count;
  }
}
