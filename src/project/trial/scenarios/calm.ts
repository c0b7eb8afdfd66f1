// The calm before the first scenario, and the way back to it.
import { type Message, message, MessageError } from '../../../base/index.ts';
import {
  type HorizontalPodAutoscaler,
  type KubernetesObject,
  type Pod,
  resourceRefs,
} from '../../../kubernetes/api/index.ts';
import { containerStatusesOf } from '../../observe/workload-state.ts';
import { wantedPodsOf } from '../disruptions/index.ts';
import { describeResult } from '../traffic/index.ts';
import type { Target } from './choose-targets.ts';
import { deleteQuickly, TrafficRun } from './traffic-run.ts';
import { type TrialApp, workloadResources } from './trial-app.ts';
import { recoveryMsMax, type Trouble } from './trouble-finder.ts';

/** How long the undisturbed app must lose no request. */
export const calmMs: number = 1500;
/** A busy computer may spoil a calm phase, but not so many in a row. */
const calmPhasesMax = 5;

/** Holds each autoscaled workload at its minimum, because its size must not depend on the computer's load. */
export async function holdAutoscalers(
  app: TrialApp,
  objects: readonly KubernetesObject[],
): Promise<readonly Message[]> {
  const { client } = app.lab;
  const notes: Message[] = [];
  for (const object of objects.filter(({ kind }) => kind === 'HorizontalPodAutoscaler')) {
    const { metadata, spec } = object as HorizontalPodAutoscaler;
    const { minReplicas: replicas = 1, scaleTargetRef } = spec;
    const workload = app.workloads.find(
      ({ kind, name, namespace }) =>
        kind === scaleTargetRef.kind && name === scaleTargetRef.name && namespace === metadata.namespace,
    );
    const resource = workloadResources.get(scaleTargetRef.kind);
    if (workload === undefined || resource === undefined || wantedPodsOf(app.viewOf(workload).live) === 0) continue;
    await client.resource(resourceRefs.HorizontalPodAutoscaler).patch(metadata, { spec: { maxReplicas: replicas } });
    await client.resource(resource).patch(workload, { spec: { replicas } });
    notes.push(message('The trial holds {0} at the minimum of its autoscaler: {1}.', workload.name, replicas));
  }
  return notes;
}

/** Waits until each pod answers and no request is lost. Rejects with what was lost otherwise. */
export async function establishCalm(app: TrialApp, targets: readonly Target[]): Promise<void> {
  for (let phase = 1; ; phase++) {
    app.learnHabits();
    const { troubles, loss } = await underTraffic(app, targets, async (run) => {
      const troubles = await run.awaitCalm();
      // The wait is a part of the calm phase, unless it has lost requests.
      const sinceMs = run.read().requests.some(({ isLost }) => isLost) ? run.nowMs : 0;
      return { troubles, loss: await findLoss(run, sinceMs, calmMs) };
    });
    if (loss !== undefined && (phase === calmPhasesMax || troubles.length > 0)) throw new MessageError(loss);
    if (troubles.length > 0) throw new MessageError(describeTroubles(troubles));
    if (loss === undefined) return app.learnHabits();
  }
}

/** Sends requests to the undisturbed app. Resolves with what was lost, if anything was. */
export const measureCalm = (
  app: TrialApp,
  targets: readonly Target[],
  durationMs: number,
): Promise<Message | undefined> => underTraffic(app, targets, (run) => findLoss(run, 0, durationMs));

/** Lets the traffic go on until the end of a span, and describes what was lost in that. */
async function findLoss(run: TrafficRun, sinceMs: number, durationMs: number): Promise<Message | undefined> {
  const { targets } = run;
  if (targets.length === 0) return undefined;
  await run.clock.sleep(Math.max(0, sinceMs + durationMs - run.nowMs), run.signal);
  run.signal.throwIfAborted();
  await run.complete();

  const requests = run.read().requests.filter(({ atMs }) => atMs >= sinceMs);
  const lost = requests.filter(({ isLost }) => isLost);
  const [first] = lost;
  if (first === undefined) return undefined;
  return message(
    'The app lost {0} of {1} requests while nothing disturbed it. The first went to {2} ({3}).',
    lost.length,
    requests.length,
    targets[first.target]?.url ?? '',
    describeResult(first.result),
  );
}

/**
 * Brings the app back to calm after a scenario. It replaces the pods that would be slow to recover, or never would.
 * `excuse` says why the app may be broken for good. It then gives up early, and rejects with that.
 */
export async function restoreCalm(app: TrialApp, targets: readonly Target[], excuse?: Message): Promise<void> {
  await app.look();
  if (app.isUndisturbed && app.workloads.every((workload) => app.isAtRest(workload))) return;

  await underTraffic(app, targets, async (run) => {
    const listPods = (): readonly Pod[] =>
      app.workloads.flatMap((each) => (each.kind === 'Pod' ? [] : app.podsOf(each)));
    const old = new Set(listPods().map(({ metadata }) => metadata.uid));
    const replace = async (isBroken: (pod: Pod) => boolean): Promise<void> => {
      for (const pod of listPods().filter(isBroken)) {
        old.delete(pod.metadata.uid);
        await deleteQuickly(run.client, pod);
      }
    };

    const endMs = app.awakeMs + recoveryMsMax;
    const troubles = await run.awaitCalm(() => {
      if (excuse !== undefined && app.awakeMs > endMs) throw new MessageError(excuse);
      return replace((pod) => old.has(pod.metadata.uid) && isBackingOff(pod));
    });
    if (troubles.length === 0) return;
    if (excuse !== undefined) throw new MessageError(excuse);
    await replace(({ metadata }) => troubles.some(({ pods }) => pods.includes(metadata.uid)));
    const lasting = await run.awaitCalm();
    if (lasting.length > 0) throw new MessageError(describeTroubles(lasting));
  });
}

/** Rejects unless all workloads come to rest. */
export async function awaitWorkloads(app: TrialApp): Promise<void> {
  const troubles = await underTraffic(app, [], (run) => run.awaitRest(app.workloads));
  if (troubles.length > 0) throw new MessageError(describeTroubles(troubles));
}

async function underTraffic<T>(
  app: TrialApp,
  targets: readonly Target[],
  work: (run: TrafficRun) => Promise<T>,
): Promise<T> {
  const run = new TrafficRun(app, targets);
  await run.start();
  try {
    return await work(run);
  } finally {
    await run.stop();
  }
}

const isBackingOff = (pod: Pod): boolean =>
  containerStatusesOf(pod).some(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff');

const describeTroubles = (troubles: readonly Trouble[]): Message =>
  message(
    'The trial can’t go on, because {0} does not work even while nothing disturbs it.',
    troubles.map(({ workload }) => workload.name).join(', '),
  );
