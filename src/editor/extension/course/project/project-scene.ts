import path from 'node:path';
import { createMutex, Emitter, messageOf } from '../../../../base/index.ts';
import {
  byLesson,
  type Lesson,
  type LessonScene,
  milestoneId,
  type ProjectState,
  type TrialName,
  type TrialReport,
} from '../../../lessons/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { clientWithCommand, createLessonScene, type SceneOwnership } from '../scene/lesson-scene.ts';
import type { SecondClusterPlaces } from '../scene/second-cluster.ts';
import { removeTrialLeftovers } from '../../cluster/lab/trial-leftovers.ts';

type ProjectOptions = SecondClusterPlaces & SceneOwnership;

/** The learner may open another milestone while one is being set up. */
const mutexes = new WeakMap<LabSession, ReturnType<typeof createMutex>>();

/** The scene of any lesson. All milestones share the namespace of the first one. Disposing stops a running trial. */
export function createScene(
  session: LabSession,
  lesson: Lesson,
  source: string,
  options: ProjectOptions,
): LessonScene & { dispose(): Promise<void> } {
  const { namespace, milestone } = lesson;
  if (milestone === undefined) return createLessonScene(session, lesson, source, options);
  const scene = createLessonScene(session, { ...lesson, id: milestoneId(1) }, source, options);
  const cleaner = clientWithCommand(session, `${byLesson}trial`);
  const changed = new Emitter<void>();
  const mutex = mutexes.get(session) ?? createMutex();
  mutexes.set(session, mutex);
  const folder = path.join(options.folder, 'files');
  let state: ProjectState = { folder, supplied: [], fileErrors: [], reports: new Map() };
  let running: { readonly abort: AbortController; readonly ended: Promise<void> } | undefined;

  async function run(name: TrialName, signal: AbortSignal): Promise<void> {
    const onReport = (report: TrialReport): void => {
      state = { ...state, reports: new Map(state.reports).set(name, report) };
      changed.fire();
    };
    const { runTrial } = await import('./trials.ts');
    const verdict = await runTrial(name, { session, namespace, signal, onReport });
    await removeTrialLeftovers(cleaner).catch((error: unknown) => options.onLog(messageOf(error)));
    running = undefined;
    onReport(verdict);
  }
  async function stopTrial(): Promise<void> {
    running?.abort.abort();
    await running?.ended;
  }
  return {
    ...scene,
    set: () =>
      mutex(async () => {
        const sceneId = await scene.set();
        await removeTrialLeftovers(cleaner);
        const { buildImages, supplyEarlierWork } = await import('./supply.ts');
        const lessonsFolder = path.dirname(source);
        await buildImages(session, options.cliPath, lessonsFolder);
        const fileErrors: unknown[] = [];
        const onUnusable = (error: unknown): void => void fileErrors.push(error);
        const supplied = await supplyEarlierWork(session, { lessonsFolder, milestone, folder, namespace, onUnusable });
        state = { ...state, fileErrors, supplied: [...new Set([...state.supplied, ...supplied])] };
        return sceneId;
      }),
    clear: () =>
      mutex(async () => {
        await stopTrial();
        state = { folder, supplied: [], fileErrors: [], reports: new Map() };
        await removeTrialLeftovers(cleaner);
        await scene.clear();
      }),
    dispose: () => stopTrial().then(scene.dispose),
    project: {
      get state() {
        return state;
      },
      onChange: changed.event,
      runTrial(name) {
        const abort = new AbortController();
        running ??= { abort, ended: run(name, abort.signal) };
        return running.ended;
      },
      stopTrial,
    },
  };
}
