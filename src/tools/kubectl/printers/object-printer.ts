/**
 * Returns the text for objects, Lists or watch events (`{type, object}`). Objects of the same call share the width of
 * their columns. If a template fails after it has written something, throws a PrintError with that text.
 */
export type ObjectPrinter = (...objects: readonly unknown[]) => string;

/**
 * The error of a template that failed after it had written something. The output goes to stdout, the message to stderr.
 */
export class PrintError extends Error {
  readonly output: string;

  constructor(message: string, output: string) {
    super(message);
    this.output = output;
  }
}

/** What `--output-watch-events` prints instead of the object alone. */
export interface WatchEvent {
  readonly type: string;
  readonly object: unknown;
}

/** Whether a value is a watch event, not an object. */
export function isWatchEvent(value: unknown): value is WatchEvent {
  return typeof value === 'object' && value !== null && !('kind' in value) && 'type' in value && 'object' in value;
}
