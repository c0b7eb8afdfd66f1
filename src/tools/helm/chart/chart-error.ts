import { messageOf } from '../../../base/index.ts';

/** A place in a chart. The file's path starts in the top chart's folder. Lines and columns count from 1. */
export interface Place {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
}

/** A chart or its values can't be used. The message is Helm's. */
export class ChartError extends Error {
  /** Where the mistake is. After it come the calls of `include` that led there, from the inside out. */
  readonly places: readonly Place[];

  constructor(message: string, ...places: Place[]) {
    super(message);
    this.places = places;
  }
}

/** Runs a step. If it fails, throws a ChartError with words before the message, and with the file if one is given. */
export function explained<T>(words: string, step: () => T, file?: string): T {
  try {
    return step();
  } catch (error) {
    const places = error instanceof ChartError ? error.places : [];
    const moved = file === undefined ? places : [{ ...places[0], file }];
    throw new ChartError(`${words}${messageOf(error)}`, ...moved);
  }
}
