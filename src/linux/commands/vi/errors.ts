/** A command has failed. That ends a running macro too. An empty message stands for Vim's beep. */
export class ViError extends Error {}

/** The command is one that this vi does not have. */
export class Unsupported extends ViError {
  constructor(what: string) {
    super(`This lab's vi does not have ${what}`);
  }
}

/** Ctrl-C has stopped a long command. Unlike ViError, it also ends `:global` and `:normal`. */
export class Interrupted extends Error {}

/** Ends the editor. */
export class Quit extends Error {
  readonly exitCode: number;

  constructor(exitCode = 0) {
    super('quit');
    this.exitCode = exitCode;
  }
}

/** Throws ViError. */
export function fail(message = ''): never {
  throw new ViError(message);
}
