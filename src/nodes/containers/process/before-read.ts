import type { Process } from './process.ts';

/**
 * Await this before a process reads a file that its user has named. The lab's terminal may first have the editor save
 * it. In a container it does nothing.
 */
export function beforeRead(process: Process, path: string, isScript = false): Promise<void> | undefined {
  return process.system.spec.beforeRead?.(process, process.path(path), isScript);
}
