import { existsSync, globSync } from 'node:fs';
import path from 'node:path';
import { inquiryMs } from '../../../scripts/lesson/learner.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { connectSession, type LabSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { isAlive, lockHolder } from '../../../src/platform/real/index.ts';
import { waitMsMax } from './walk.ts';

/** The data folder of a lesson's lab. The project's id is `_project`. */
export const lessonLabOf = (usersLab: string, id: string): string =>
  path.join(usersLab, '..', 'lesson-labs', id, 'lab');

/** The ids of the lessons that have a lab on the disk, sorted. */
export const storedLessonLabs = (usersLab: string): string[] =>
  globSync('*/lab', { cwd: path.join(usersLab, '..', 'lesson-labs') })
    .map((folder) => path.dirname(folder))
    .sort();

/** The ids of the lessons whose labs run at one moment. */
export async function runningLessonLabs(usersLab: string): Promise<string[]> {
  const labs = await Promise.all(
    storedLessonLabs(usersLab).map(async (id) => ({ id, pid: await lockHolder(lessonLabOf(usersLab, id)) })),
  );
  return labs.filter(({ pid }) => pid !== undefined && isAlive(pid)).map(({ id }) => id);
}

/** Waits until the window has started a lab, and connects to it. A lesson's page shows before that. */
export async function connectToLab(lab: string): Promise<LabSession> {
  const kubeconfig = path.join(lab, 'kubeconfig');
  const isStarted = async (): Promise<boolean> => existsSync(kubeconfig) && (await lockHolder(lab)) !== undefined;
  await until(() => `the window does not start ${lab}`, isStarted, inquiryMs);
  return connectSession(kubeconfig, waitMsMax, () => undefined);
}
