import { serverText } from '../../base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';

/** Runs under `docker run` in place of a program that only the cluster's nodes have. */
export const needsPod: Program = (process) =>
  process.complain(
    serverText("{0}: the lab's version of this program runs only in a pod of the cluster", process.args[0]),
  );
