import { readOpenPorts } from '../../../../platform/real/index.ts';
import { type Lesson, type LessonReach, portOfUrl } from '../../../lessons/index.ts';
import { isReplayable, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import { t } from '../../ui/l10n.ts';
import type { Workplace } from './lesson-workplace.ts';

/** Another lab holds a port of the computer that a lesson needs. */
export interface PortConflict {
  /** Undefined: the user's lab. */
  readonly labId: string | undefined;
  readonly text: string;
  readonly button: string;
}

/** Looks at the labs of all windows, except the one that this window shows. */
export async function findPortConflict(
  { cluster, library }: Workplace,
  ports: readonly number[],
): Promise<PortConflict | undefined> {
  if (ports.length === 0) return undefined;
  const names = new Map<string | undefined, string>([[undefined, labNameOf(undefined)]]);
  for (const lesson of await library.lessons()) {
    const name = labNameOf(ownLabIdOf(lesson));
    names.set(ownLabIdOf(lesson), isReplayable(lesson) ? `${name} (${lesson.title})` : name);
  }
  names.delete(cluster.exerciseId);
  for (const [labId, name] of names) {
    const port = (await readOpenPorts(cluster.folderOf(labId))).find((open) => ports.includes(open));
    if (port === undefined) continue;
    const text = t(
      'This lesson needs port {0}, which “{1}” uses. A stopped lab keeps its objects and data.',
      port,
      name,
    );
    return { labId, text, button: t('Stop that lab') };
  }
  return undefined;
}

/** Lets an `http` check see only the shown lab's pages. A teacher's may also ask a port-forward, which no lab lists. */
export function withOwnPages(tools: Workplace, lesson: Lesson, reach: LessonReach): LessonReach {
  const { cluster, library } = tools;
  const dataDir = cluster.folderOf(cluster.exerciseId);
  const isOwnPort = async (port: number): Promise<boolean> =>
    (await readOpenPorts(dataDir)).includes(port) ||
    (!library.isBuiltIn(lesson) && (await findPortConflict(tools, [port])) === undefined);
  return {
    ...reach,
    async readPage(url) {
      if (!(await isOwnPort(portOfUrl(url)))) throw new Error(`this lab does not serve ${url}`);
      return reach.readPage(url);
    },
  };
}
