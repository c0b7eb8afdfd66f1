/** Decides whether a written app is ready. Run and a trial share it. */
import { fieldsOf, type Message, message } from '../../base/index.ts';
import type { AppAddress, RunSuccess } from '../../formats/messages/index.ts';
import { podCondition } from '../../kubernetes/api/index.ts';
import { startDeadline } from '../../platform/index.ts';
import { titleOfRef } from '../apply/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import { rememberJobs } from '../plan/finished-jobs.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { RunItem } from '../plan/run-items.ts';
import { listObjects } from '../release/release-concerns.ts';
import { describeAddresses } from '../run/describe-forward.ts';
import { cancelRun, type Run } from '../run/run.ts';
import { findAddresses } from './addresses.ts';
import { AppWatch } from './app-watch.ts';
import { isStopped, Rollouts, tickMs, timeoutOf, type WrittenRun } from './await-app.ts';
import { Diagnosis } from './diagnosis.ts';
import { notesAboutPods } from './old-pods.ts';
import { describePlaceholders } from './placeholders.ts';
import { printPodDifferences } from './pod-differences.ts';
import { ServicePorts } from './service-ports.ts';
import { awaitedKinds, containerStatusesOf, type WorkloadState } from './workload-state.ts';

/** Kubernetes calls a container ready although it crashes a moment later. So all have to keep running for so long. */
export const steadyMs: number = 5000;
/** The step that tells of this time. */
export const steadyTitle: Message = message('Checking that nothing crashes in the next five seconds');
/** No watch tells that a port has opened. */
const portPollMs = 250;

/**
 * Resolves when the workloads are ready, the Services accept connections, nothing has crashed for a while, and *Why?* finds
 * no problem. Ends the run when one of these can't come true, and at the timeout.
 */
export async function observeApp(run: Run, plan: RunPlan, written: WrittenRun): Promise<RunSuccess> {
  const watch = new AppWatch(run);
  const diagnosis = new Diagnosis(run, plan, watch, written.hasChanged ? written.startMs : undefined);
  const rollouts = new Rollouts(run, plan, written, watch, diagnosis);
  const ports = new ServicePorts(run, plan, watch, diagnosis);
  const note = (text: Message): void => run.onEvent({ type: 'note', text });
  notesAboutPods(run.cluster, plan.items, written.objects).forEach(note);
  try {
    const addresses = await awaitEvidence(run, plan, { watch, diagnosis, rollouts, ports });
    const { states } = rollouts;
    if (written.hasChanged) describeCrashes(states, written.startMs).forEach(note);
    if (written.hasChanged && run.cluster.isSimulated) await printPodDifferences(run, states);
    const warnings = [
      ...describeOmissions(plan, states),
      ...describePlaceholders(states),
      ...ports.findGaps(states),
      ...run.found.unseen,
    ];
    return { type: warnings.length === 0 ? 'ready' : 'applied', hasChanged: written.hasChanged, addresses, warnings };
  } catch (error) {
    if (!isStopped(run)) [...describeSkipped(plan), ...describePlaceholders(rollouts.states)].forEach(note);
    throw error;
  } finally {
    watch.dispose();
    await rememberJobs(run, plan, written.lastSeen);
  }
}

interface Observers {
  readonly watch: AppWatch;
  readonly diagnosis: Diagnosis;
  readonly rollouts: Rollouts;
  readonly ports: ServicePorts;
}

/** Each round begins with the workloads, because a crash takes back all that was seen. */
async function awaitEvidence(run: Run, plan: RunPlan, observers: Observers): Promise<readonly AppAddress[]> {
  const { watch, diagnosis, rollouts, ports } = observers;
  const { signal, outdated = signal } = run;
  const { clock } = run.cluster;
  const stop = AbortSignal.any([signal, outdated]);
  const deadline = startDeadline(clock, timeoutOf(run) || Infinity);
  const readySince = createReadyClock(run);
  let addresses: readonly AppAddress[] | undefined;
  let hasToldAddresses = false;

  /** Resolves with the time to wait before the next round, or with 0 if all was seen. */
  const look = async (): Promise<number> => {
    if (!(await rollouts.areReady(deadline.hasPassed ? timeoutOf(run) : undefined))) return tickMs;
    const { states } = rollouts;
    const readyAtMs = readySince(states);
    if (!(await ports.areOpen(states, deadline.hasPassed))) return portPollMs;
    if (addresses === undefined) {
      addresses = await findAddresses(run, plan);
      return look(); // that may have taken seconds
    }

    const remainingMs = Math.max(readyAtMs, ports.openedAtMs) + steadyMs - clock.elapsedMs();
    if (remainingMs <= 0) {
      const isSound =
        (await diagnosis.findsNoProblem(ports.idleServices(states))) &&
        (await ports.haveAllPods(states, deadline.hasPassed));
      // A Service may have got its pod meanwhile.
      return isSound && (await ports.areOpen(states, deadline.hasPassed)) ? 0 : tickMs;
    }
    if (hasToldAddresses) return remainingMs;
    hasToldAddresses = true;
    if (run.verb.isForUse) for (const text of describeAddresses(addresses)) run.onEvent({ type: 'note', text });
    run.onEvent({ type: 'step', title: steadyTitle });
    return look();
  };
  try {
    for (let delayMs = await look(); delayMs > 0; delayMs = await look()) {
      if (stop.aborted) cancelRun();
      await watch.next(delayMs, stop);
      if (stop.aborted) cancelRun();
    }
    return addresses ?? [];
  } finally {
    deadline.dispose();
  }
}

/** Gives the moment, on the run's clock, at which the last running container has started or its pod has become ready. */
function createReadyClock({ cluster }: Run): (states: readonly WorkloadState[]) => number {
  const seenAtMs = new Map<string, number>();
  return (states) => {
    const pods = states.flatMap(({ ref, pods }) => (ref.kind === 'Job' ? [] : pods));
    const times = pods.flatMap((pod) =>
      containerStatusesOf(pod).flatMap(({ name, state, restartCount }) => {
        if (state?.running === undefined) return [];
        const stamps = [state.running.startedAt, podCondition(pod, 'Ready')?.lastTransitionTime];
        const key = JSON.stringify([pod.metadata.uid, name, restartCount, stamps]);
        // Kubernetes gives whole seconds.
        const ageMs =
          cluster.kubectl.api.nowMs() - Math.max(...stamps.map((each) => Date.parse(each ?? '') || 0)) - 1000;
        seenAtMs.set(key, seenAtMs.get(key) ?? cluster.clock.elapsedMs() - Math.max(0, ageMs));
        return seenAtMs.get(key) ?? [];
      }),
    );
    return times.reduce((last, each) => Math.max(last, each), Number.NEGATIVE_INFINITY);
  };
}

/** The workloads with a container that has failed since the run's write, as while its database was starting. */
function describeCrashes(states: readonly WorkloadState[], writeMs: number): readonly Message[] {
  const hasCrashed = ({ pods }: WorkloadState): boolean =>
    pods.flatMap(containerStatusesOf).some(({ lastState: { terminated } = {} }) => {
      return terminated?.exitCode && Date.parse(terminated.finishedAt ?? '') + 1000 >= writeMs;
    });
  return states
    .filter(hasCrashed)
    .map(({ ref }) => message('{0} has crashed before it became ready.', titleOfRef(ref)));
}

/** What of the project was not seen to run at all. */
function describeOmissions(plan: RunPlan, states: readonly WorkloadState[]): readonly Message[] {
  const hasRun = states.length > 0 || plan.earlier.size > 0;
  const isUnwatched = ({ ref: { kind }, role, body }: RunItem): boolean =>
    role === 'manifest' &&
    containerImagesOf(body).length > 0 &&
    !awaitedKinds.has(kind) &&
    !(hasRun && kind === 'CronJob');
  const unwatched = plan.items.filter(isUnwatched).map(({ ref }) => ref);
  return [
    ...(unwatched.length > 0 ? [message('Run does not wait for the pods of {0}.', listObjects(unwatched))] : []),
    ...(hasRun || unwatched.length > 0 ? [] : [message('The project has no workload, so nothing runs.')]),
    ...states.filter(isSuspended).map(({ ref }) => message('{0} is suspended, so it has not run.', titleOfRef(ref))),
    ...describeSkipped(plan),
  ];
}

const isSuspended = ({ live }: WorkloadState): boolean =>
  fieldsOf(live, 'spec')['suspend'] === true && fieldsOf(live, 'status')['completionTime'] === undefined;

const describeSkipped = ({ skipped }: RunPlan): readonly Message[] =>
  skipped.length === 0 ? [] : [message('Left out: {0}', listObjects(skipped.map(({ ref }) => ref)))];
