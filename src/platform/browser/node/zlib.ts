// Replaces node:zlib, with pako. Brotli is in the table of refusals.
import { Z_FINISH, Z_FULL_FLUSH, Z_NO_FLUSH, Z_SYNC_FLUSH } from 'pako';
import type { BinaryLike } from '../crypto/encodings.ts';
import type { ZlibOptions } from '../zlib/engine.ts';
import { type CallbackArguments, convert, convertSync } from '../zlib/whole-buffers.ts';
import { ZlibStream } from '../zlib/zlib-stream.ts';

export { crc32 } from '../zlib/crc32.ts';

/** The kinds of flush. */
export const constants = { Z_NO_FLUSH, Z_SYNC_FLUSH, Z_FULL_FLUSH, Z_FINISH } as const;

/** A stream that writes the format of gzip. */
export const createGzip = (options: ZlibOptions = {}): ZlibStream => new ZlibStream('gzip', options);

/** A stream that reads the format of gzip, with any number of members. */
export const createGunzip = (options: ZlibOptions = {}): ZlibStream => new ZlibStream('gunzip', options);

/** A stream that reads the format of zlib. */
export const createInflate = (options: ZlibOptions = {}): ZlibStream => new ZlibStream('inflate', options);

/** Writes the format of gzip. */
export const gzipSync = (input: BinaryLike, options?: ZlibOptions): Buffer => convertSync('gzip', input, options);

/** Reads the format of gzip. */
export const gunzipSync = (input: BinaryLike, options?: ZlibOptions): Buffer => convertSync('gunzip', input, options);

/** Reads the format of zlib. */
export const inflateSync = (input: BinaryLike, options?: ZlibOptions): Buffer => convertSync('inflate', input, options);

/** Like gzipSync, with a callback. */
export const gzip = (input: BinaryLike, ...rest: CallbackArguments): void => convert('gzip', input, ...rest);

/** Like gunzipSync, with a callback. */
export const gunzip = (input: BinaryLike, ...rest: CallbackArguments): void => convert('gunzip', input, ...rest);

/** Like inflateSync, with a callback. */
export const inflate = (input: BinaryLike, ...rest: CallbackArguments): void => convert('inflate', input, ...rest);
