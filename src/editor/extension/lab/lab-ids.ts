import type { Lesson } from '../../lessons/index.ts';
import { needsOwnLab } from '../../practice/index.ts';

const machinesPrefix = 'machines/';

/** The empty machines that the user opens outside of a lesson. No lesson's id has an underscore. */
export const freeMachinesId: string = `${machinesPrefix}_free`;

/** True for the id of a lab whose cluster the user builds with kubeadm. */
export const isMachinesLab = (id: string | undefined): boolean => id?.startsWith(machinesPrefix) === true;

/** The id of a lesson's own lab. Undefined if it uses the user's. */
export function labIdOf(lesson: Lesson): string | undefined {
  if (!needsOwnLab(lesson)) return undefined;
  return lesson.emptyMachines ? machinesPrefix + lesson.id : lesson.id;
}
