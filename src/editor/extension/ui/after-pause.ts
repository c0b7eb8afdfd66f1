import type { Disposable } from '../../../base/index.ts';

/** Work that waits until nothing has happened for a while. Disposing it drops the work that waits. */
export interface AfterPause extends Disposable {
  /** Begins the pause anew. */
  soon(): void;
}

/** Calls `run` once, pauseMs after the last call of `soon`. */
export function afterPause(pauseMs: number | (() => number), run: () => unknown): AfterPause {
  let timer: NodeJS.Timeout | undefined;
  return {
    soon() {
      clearTimeout(timer);
      timer = setTimeout(run, typeof pauseMs === 'number' ? pauseMs : pauseMs());
    },
    dispose: () => clearTimeout(timer),
  };
}
