import { concatBytes } from '../bytes.ts';
import { isTarExtension, readTarExtension, readTarHeader, tarBlockBytes, type TarHeader } from './header.ts';

/** The data is no archive, or it is cut off. The message is Go's. */
export class TarError extends Error {
  declare readonly message: 'archive/tar: invalid tar header' | 'unexpected EOF';
}

/** Each member of an archive gives a `start`, its data in any number of parts, and an `end`. */
export type TarEvent =
  | { readonly kind: 'start'; readonly header: TarHeader; readonly dataOffset: number }
  | { readonly kind: 'data'; readonly bytes: Uint8Array }
  | { readonly kind: 'end'; readonly header: TarHeader };

const extensionBytesMax = 4 * 1024 * 1024;

/** Reads an archive that arrives in pieces, and keeps no file's data. Both methods throw TarError. */
export class TarScanner {
  private readonly ignoresZeros: boolean;
  private offset = 0;
  /** Where the current header ends, or the last block of the current data. */
  private blocksEnd = tarBlockBytes;
  private dataEnd = 0;
  private header: TarHeader | undefined;
  /** What has arrived of a header, or of an extension record. */
  private parts: Uint8Array[] = [];
  private extension: Partial<TarHeader> | undefined;
  private isOver = false;

  /** With `ignoresZeros`, an empty block does not end the archive, as with `tar --ignore-zeros`. */
  constructor({ ignoresZeros = false } = {}) {
    this.ignoresZeros = ignoresZeros;
  }

  /** Takes the next piece. The events share its bytes. */
  *write(chunk: Uint8Array): Iterable<TarEvent> {
    for (let at = 0; !this.isOver && at < chunk.length;) {
      const part = chunk.subarray(at, at + this.blocksEnd - this.offset);
      const bytes = this.header === undefined ? part : part.subarray(0, Math.max(0, this.dataEnd - this.offset));
      at += part.length;
      this.offset += part.length;
      if (this.header === undefined || isTarExtension(this.header)) this.parts.push(bytes);
      else yield { kind: 'data', bytes };

      if (this.offset === this.blocksEnd && this.header === undefined) yield* this.startMember();
      if (this.offset === this.blocksEnd) yield* this.endMember();
    }
  }

  /** Throws if the archive ends inside a member. As in Go and GNU tar, the zeros at the end may be missing. */
  end(): void {
    if (this.parts.length > 0 || this.header || this.extension) throw new TarError('unexpected EOF');
  }

  private *startMember(): Iterable<TarEvent> {
    const block = concatBytes(this.parts.splice(0));
    if (block.every((byte) => byte === 0)) {
      this.isOver = !this.ignoresZeros;
      return;
    }
    const own = readTarHeader(block);
    if (own === undefined || (isTarExtension(own) && own.sizeBytes > extensionBytesMax))
      throw new TarError('archive/tar: invalid tar header');

    this.header = isTarExtension(own) ? own : { ...own, ...this.extension };
    this.dataEnd = this.offset + this.header.sizeBytes;
    this.blocksEnd = Math.ceil(this.dataEnd / tarBlockBytes) * tarBlockBytes;
    if (!isTarExtension(own)) yield { kind: 'start', header: this.header, dataOffset: this.offset };
  }

  private *endMember(): Iterable<TarEvent> {
    const { header, extension } = this;
    this.header = undefined;
    this.extension = undefined;
    this.blocksEnd += tarBlockBytes;
    if (header === undefined) return;
    if (!isTarExtension(header)) yield { kind: 'end', header };
    else this.extension = { ...extension, ...readTarExtension(header, concatBytes(this.parts.splice(0))) };
  }
}
