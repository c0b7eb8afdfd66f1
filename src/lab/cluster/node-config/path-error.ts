import { FileError } from '../../../linux/kernel/index.ts';

/** Turns a FileError into Go's PathError. Go opens a folder for reading, so only that fails in `read` itself. */
export function withPathError<T>(operation: string, path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const step = operation === 'read' && error.code !== 'EISDIR' ? 'open' : operation;
    throw new Error(`${step} ${path}: ${error.message.toLowerCase()}`);
  }
}
