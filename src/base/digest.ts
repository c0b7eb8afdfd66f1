import { concatBytes } from './bytes.ts';

/** Computes a checksum part by part. */
export interface Digest {
  add(bytes: Uint8Array): void;
  /** Returns the checksum in hexadecimal digits. Call it once, at the end. */
  end(): string;
}

const blockBytes = 64;

/** The common part of MD5 and SHA: they read blocks of 64 bytes, and the length after the last block. */
export function createBlockDigest(spec: {
  readonly isLittleEndian: boolean;
  /** Adds the block at an offset to the checksum. */
  readonly mix: (view: DataView, offset: number) => void;
  readonly text: () => string;
}): Digest {
  let rest = new Uint8Array(0);
  let length = 0;
  const take = (bytes: Uint8Array) => {
    const all = rest.length === 0 ? bytes : concatBytes([rest, bytes]);
    const view = new DataView(all.buffer, all.byteOffset, all.length);
    let offset = 0;
    for (; offset + blockBytes <= all.length; offset += blockBytes) spec.mix(view, offset);
    rest = all.slice(offset);
  };
  return {
    add(bytes) {
      length += bytes.length;
      take(bytes);
    },
    end() {
      const last = new Uint8Array(
        rest.length + 9 <= blockBytes ? blockBytes - rest.length : 2 * blockBytes - rest.length,
      );
      const view = new DataView(last.buffer);
      last[0] = 0x80;
      const [low, high] = [(length << 3) >>> 0, Math.floor(length / 0x2000_0000)];
      view.setUint32(last.length - 8, spec.isLittleEndian ? low : high, spec.isLittleEndian);
      view.setUint32(last.length - 4, spec.isLittleEndian ? high : low, spec.isLittleEndian);
      take(last);
      return spec.text();
    },
  };
}
