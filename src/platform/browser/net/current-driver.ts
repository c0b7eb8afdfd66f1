import type { NetDriver } from './driver.ts';
import { createLoopback } from './loopback.ts';

let driver = createLoopback();

/** The transport of new sockets and servers. */
export function currentDriver(): NetDriver {
  return driver;
}

/** Replaces the loopback for the whole thread. A pod's Worker calls it before its program starts. */
export function setNetDriver(next: NetDriver): void {
  driver = next;
}
