import type { Lab } from '../../../scripts/lesson/lab.ts';
import { playLesson, type PlayOptions } from '../../../scripts/lesson/play-lesson.ts';
import { type Desk, waitForStep } from '../../../src/editor/extension/course/player/player.ts';
import { askWhy } from '../../../scripts/lesson/true-picture.ts';
import { inEnglish, messageOf } from '../../../src/base/index.ts';
import type { ServedResource } from '../../../src/editor/extension/cluster/connection/discovery.ts';
import { lessonNamespaces } from '../../../src/editor/extension/course/scene/lesson-namespaces.ts';
import type { LabSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { pointNowhere } from '../../../src/editor/extension/course/scene/lesson-pointer.ts';
import { hiddenFactsOf, hidesFaults } from '../../../src/editor/extension/course/workplace/hidden-facts.ts';
import {
  hiddenCauseOf,
  hiddenNamespacesOf,
  isKeptQuiet,
  scopeOf,
  withoutAnswer,
  withoutSpoilers,
} from '../../../src/editor/extension/editing/documents/hidden-cause.ts';
import { toGraphReasons } from '../../../src/editor/extension/views/graph/graph-reasons.ts';
import type { LessonState } from '../../../src/editor/lessons/index.ts';
import { drawPuzzle, type Fault } from '../../../src/editor/practice/index.ts';
import { acceptTable } from '../../../src/tools/kubectl/index.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';
import { firstSeed, type PracticeLab } from '../../editor/practice/lab.ts';
import { type Recording, recordFeeds } from './record-feeds.ts';

/** The cells that `kubectl get` prints for each object, by `Kind name` and then by the name of the column. */
export type Tables = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** An app before and after its repair. The cause is hidden in both. */
export interface Repair {
  readonly name: string;
  readonly isPuzzle: boolean;
  readonly broken: Recording<Tables>;
  readonly solved: Recording<Tables>;
}

type Posed = Pick<LessonState, 'lesson' | 'step'>;

/** Long enough for pods to start, or to crash. */
const restMs = 10_000;
const listedKinds: readonly string[] = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Service',
  'Endpoints',
  'Ingress',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'PersistentVolume',
  'ConfigMap',
  'Secret',
  'ServiceAccount',
  'Role',
  'RoleBinding',
  'ResourceQuota',
  'LimitRange',
  'HorizontalPodAutoscaler',
  'Node',
];
const changingColumns: ReadonlySet<string> = new Set(['Age', 'Duration', 'Created At', 'Last Schedule', 'Restarts']);

/** Plays a puzzle with this fault. */
export async function recordPuzzle(lab: PracticeLab, wanted: Fault): Promise<readonly Repair[]> {
  const { apps, faults } = lab.catalog;
  const random = createSeededRandom(firstSeed * 1000 + wanted.number);
  const recipe = drawPuzzle(lab.catalog, { level: 1, apps, faults, wanted }, () => random.next());
  if (recipe === undefined) throw new Error(`${wanted.id} fits no app`);

  const exercise = lab.make(recipe);
  const repairs: Repair[] = [];
  await lab.play(exercise, async (open) => {
    const { lesson, step } = open.session.state;
    const broken = await recordHidden(open.cluster, { lesson, step });
    await open.act(exercise.solution);
    await open.expectSolved('the repair');
    repairs.push({
      name: wanted.id,
      isPuzzle: true,
      broken,
      solved: await recordHidden(open.cluster, { lesson, step }),
    });
  });
  return repairs;
}

/** Plays a lesson up to its last repair step that hides its cause. */
export async function recordLesson(id: string, program: PlayOptions['program']): Promise<readonly Repair[]> {
  const finished = 'the last repair is recorded';
  const repairs: Repair[] = [];
  let open: (Posed & Pick<Repair, 'broken'>) | undefined;
  const beforeStep = async (desk: Desk, _: unknown, { session }: Lab): Promise<void> => {
    await waitForStep(desk);
    const { lesson, step } = desk.sessions[0].state;
    open = isHiddenRepair(step) ? { lesson, step, broken: await recordHidden(session, { lesson, step }) } : undefined;
  };
  const afterStep = async (_: Desk, { session }: Lab): Promise<void> => {
    if (open === undefined) return;
    const { lesson, step, broken } = open;
    repairs.push({ name: `${id}/${step.id}`, isPuzzle: false, broken, solved: await recordHidden(session, open) });
    open = undefined;
    if (step === lesson.steps.findLast(isHiddenRepair)) throw new Error(finished);
  };
  await playLesson(id, { program, beforeStep, afterStep }).catch((error: unknown) => {
    if (!messageOf(error).includes(finished)) throw error;
  });
  return repairs;
}

/** True for a repair step whose cause the learner has to find. */
export const isHiddenRepair = ({ type, showsCauses }: Posed['step']): boolean => type === 'repair' && !showsCauses;

/** What the panel is sent while the step is open, and no hint is. */
async function recordHidden(session: LabSession, { lesson, step }: Posed): Promise<Recording<Tables>> {
  const cause = hiddenCauseOf(lesson, { type: step.type, isDone: false, hints: [], questions: [] }, step);
  if (cause === undefined) throw new Error(`${lesson.id}/${step.id} hides no cause`);
  const namespaces = lessonNamespaces(lesson);
  const [namespace, ...moreNamespaces] = namespaces;
  const hiding = { hiddenCauses: hiddenNamespacesOf(cause), quiet: cause.quiet };
  await session.clock.sleep(restMs);
  const { messages, truth } = await recordFeeds(session, () => readTables(session, namespaces), hiding);

  const scope = scopeOf(lesson, step);
  const reasons = withoutSpoilers(await askWhy(session), cause, scope)
    .map((reason) => withoutAnswer(reason, cause, scope))
    .filter((reason) => !isKeptQuiet(reason, cause));
  const options = { t: inEnglish, lessons: new Map(), placeOf: () => undefined, isRunning: () => false };
  const hiddenFacts = hiddenFactsOf(step, false, cause);
  const point = {
    ...pointNowhere,
    namespace,
    moreNamespaces,
    hiddenFacts,
    hidesFaults: hidesFaults(lesson, step, cause),
  };
  return { messages: [point, { ...toGraphReasons(reasons, options), ...hiding }, ...messages], truth };
}

interface Table {
  readonly columnDefinitions: readonly { readonly name: string; readonly priority: number }[];
  readonly rows?: readonly { readonly cells: readonly unknown[] }[] | null;
}

/** The server's tables, which kubectl prints. Of the columns of `-o wide`, only a pod's node and IP count. */
async function readTables({ transport, discovery }: LabSession, namespaces: readonly string[]): Promise<Tables> {
  const readKind = async ({ group, version, resource, kind, namespaced }: ServedResource, namespace: string) => {
    const scope = namespaced ? { namespace } : {};
    const table = (await transport.request({ verb: 'list', group, version, resource, ...scope }, acceptTable)) as Table;
    return (table.rows ?? []).map(({ cells }) => {
      const printed = table.columnDefinitions.flatMap(({ name, priority }, at) =>
        (priority > 0 && name !== 'Node' && name !== 'IP') || changingColumns.has(name)
          ? []
          : [[name, String(cells[at])]],
      );
      return [`${kind} ${cells[0]}`, Object.fromEntries(printed)];
    });
  };
  const rows = [];
  for (const each of discovery.resources.filter(({ kind }) => listedKinds.includes(kind)))
    for (const namespace of namespaces) rows.push(...(await readKind(each, namespace)));
  return Object.fromEntries(rows);
}
