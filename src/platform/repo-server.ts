import type { Disposable } from '../base/index.ts';

/** A program of its own that reads git repositories, so that no repository can freeze this process. */
export interface RepoServer {
  /**
   * Sends a request as JSON. If the program fails or takes too long, the answer is `{ problem }`. Afterwards,
   * onChange is called once, when the repository may have another answer.
   */
  ask(request: unknown, onChange: () => void): Promise<RepoAnswer>;
}

/** Dispose it to stop waiting for a change. */
export interface RepoAnswer extends Disposable {
  readonly value: unknown;
}
