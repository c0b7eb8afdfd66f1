import type { Process } from './process.ts';

/** The processes that see each other: those of one container, or of several of a pod. Linux: a PID namespace. */
export class ProcessTable extends Map<number, Process> {
  nextPid = 1;
}
