import path from 'node:path';
import { sayError } from '../../../../base/index.ts';
import { listProjectFiles, type ProjectFiles } from '../../../../project/index.ts';
import { isOfLesson } from '../../editing/documents/file-namespace.ts';
import { t } from '../../ui/l10n.ts';
import { listedDisk } from '../../ui/listed-disk.ts';
import { fileUri } from '../../ui/local-files.ts';
import { showWarning } from '../../ui/notifications.ts';

/** Lists an open folder without its lessons. Of a huge folder it lists nothing, and says so. */
export async function listOpenFolder(root: string, wanted: string): Promise<ProjectFiles> {
  const nothing: ProjectFiles = { paths: listedDisk, root, files: [] };
  if ((await listedDisk.stat(path.join(root, 'lesson.yaml'))) !== undefined) return nothing;
  return listProjectFiles(listedDisk, root, { wanted, isLeftOut: isInLesson }).catch((error: unknown) => {
    void showWarning(sayError(error, t));
    return nothing;
  });
}

/** True for the learner's copy of a lesson, and for all that is in it. */
export const isInLesson = (place: string): boolean => isOfLesson(fileUri(path.join(place, 'any')));

/** A relative path that begins with a dot, so that no program takes it for a flag or a URL. */
export function pathArgument(from: string, to: string): string {
  return ['.', ...path.relative(from, to).split(path.sep).filter(Boolean)].join('/');
}
