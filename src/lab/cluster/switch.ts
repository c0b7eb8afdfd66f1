import type { Disposable } from '../../base/index.ts';

/** A component that can be stopped and started again. */
export interface Switch extends Disposable {
  set(isOn: boolean): void;
}

/** Starts a component that can be stopped. */
export function createSwitch(start: () => Disposable): Switch {
  let running: Disposable | undefined = start();
  const stop = () => {
    running?.dispose();
    running = undefined;
  };
  return {
    set(isOn) {
      if (!isOn) stop();
      else running ??= start();
    },
    dispose: stop,
  };
}
