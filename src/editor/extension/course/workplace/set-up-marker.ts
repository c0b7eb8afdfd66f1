/** A file in an exercise's lab says that its set-up has ended. From then on, the lab may have the learner's data. */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Lesson } from '../../../lessons/index.ts';
import { isThrowAwayLab } from '../../cluster/lab/lab-ids.ts';
import type { Workplace } from './lesson-workplace.ts';

const markerOf = ({ cluster }: Workplace, labId: string | undefined): string =>
  path.join(cluster.folderOf(labId), 'exercise-set-up');

const lacksMarker = (tools: Workplace, labId: string | undefined): boolean =>
  isThrowAwayLab(labId) && !existsSync(markerOf(tools, labId));

/** Progress alone does not tell that a lab has no work: it may be imported, or that of another browser. */
export const isHalfSetUp = (tools: Workplace, lesson: Lesson, labId: string | undefined): boolean =>
  lacksMarker(tools, labId) && tools.library.progressOf(lesson.id).sceneId === undefined;

/** Call it when the scene is set. Does nothing for other labs than those of exercises. */
export async function markSetUp(tools: Workplace, labId: string | undefined): Promise<void> {
  if (lacksMarker(tools, labId)) await writeFile(markerOf(tools, labId), '');
}
