import { codeOf } from '../../base/index.ts';

/** True if a process with this id exists, even if it belongs to another user. */
export function isAlive(processId: number): boolean {
  try {
    process.kill(processId, 0);
    return true;
  } catch (error) {
    return codeOf(error) === 'EPERM';
  }
}
