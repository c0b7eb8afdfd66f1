/** The package readable-stream, which is the code of Node.js 18. It lacks `toWeb` and `fromWeb`. */
import streams from 'readable-stream';

export const { Stream, Readable, Writable, Duplex, Transform, PassThrough, addAbortSignal, finished, pipeline } =
  streams;
