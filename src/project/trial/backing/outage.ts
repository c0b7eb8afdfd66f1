import { fieldsOf, type Message, message } from '../../../base/index.ts';
import { type AppliedObject, isSameObject, type ScenarioRecord } from '../../../formats/messages/index.ts';
import { type KubernetesObject, type ResourceRef, resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import { describeSeconds } from '../../../why/index.ts';
import { isServing, trialLabel } from '../disruptions/index.ts';
import type { Scenario, ScenarioOutcome, ScenarioRun } from '../scenarios/scenario.ts';
import { deleteQuickly } from '../scenarios/traffic-run.ts';
import { type BackingService, findCallers } from './backing-services.ts';
import { awayMs, Callers } from './callers.ts';

/** A caller may connect only now and then, or only in an init container. */
const connectMsMax = 15_000;

/** What an outage must know of the rest of the trial. */
export interface OutageSurroundings {
  readonly services: readonly BackingService[];
  /** True if the workload is a database that has been seen to lose its data. */
  hasLostData(workload: AppliedObject): boolean;
}

/** Takes a backing service away, and looks whether its callers live through that and recover. */
export function outageScenario(service: BackingService, surroundings: OutageSurroundings): Scenario {
  return { key: { kind: 'outage', workload: service.workload }, run: (context) => run(context, service, surroundings) };
}

/** Why a backing service can't be disturbed, if so. */
export function findObstacle({ workload, placeholder }: BackingService): ScenarioOutcome | undefined {
  if (placeholder !== undefined)
    return notTried(message('{0} is only a placeholder for {1}, and stores nothing.', workload.name, placeholder));
  if (workload.kind === 'Pod')
    return notTried(message('{0} is a pod without a controller, so nothing would bring it back.', workload.name));
  return undefined;
}

/** The outcome of a scenario that can show nothing. */
export const notTried = (reason: Message): ScenarioOutcome => ({ weaknesses: [], notes: [reason], isUntried: true });

/** Gives these workloads new pods once the scenario is explained. A program may create its tables when it starts. */
export function restartAfterwards(context: ScenarioRun, workloads: readonly AppliedObject[]): void {
  const pods = workloads.flatMap((workload) => (workload.kind === 'Pod' ? [] : context.podsOf(workload)));
  context.onCleanUp(() => Promise.all(pods.map((pod) => deleteQuickly(context.client, pod))));
}

async function run(
  context: ScenarioRun,
  service: BackingService,
  { services, hasLostData }: OutageSurroundings,
): Promise<ScenarioOutcome> {
  const { workload } = service;
  const { name } = workload;
  const obstacle = findObstacle(service);
  if (obstacle !== undefined) return obstacle;
  const exempt = [workload, ...services.flatMap((each) => (each.isDatabase ? each.workload : []))];
  const callers = new Callers(context, exempt);
  if (callers.workloads.length === 0)
    return notTried(message('No program of the project could show how it does without {0}.', name));
  await awaitConnections(context, service);
  await callers.awaitLivenessProbes();

  const { length: podCount } = context.podsOf(workload);
  const goneMs = context.act(message('Take {0} away', name));
  const bringBack = await takeAway(context.client, workload);
  await context.waitUntil(() => context.podsOf(workload).length === 0, message('{0} has not stopped.', name));
  await context.clock.sleep(awayMs, context.signal);
  const notes = [...(await callers.awaitFailingProbes(name))];

  const backMs = context.act(message('Bring {0} back', name));
  await bringBack();
  const isBack = (): boolean => context.podsOf(workload).filter(isServing).length >= podCount;
  await context.waitUntil(isBack, message('{0} has not come back.', name));
  await awaitPorts(context, workload);
  const servedMs = context.nowMs;
  const stragglers = await callers.awaitRecovery(workload);

  const record = await context.finish();
  const direct = await findCallers(context.client, record.pods, workload);
  // A program that finds its tables gone can't show whether it would have recovered.
  const isEmpty = hasLostData(workload);
  const isExcused = isEmpty && (stragglers.length > 0 || callers.hasCrashed(record));
  const outcome = await callers.judge(record, isEmpty ? [] : stragglers, direct, isEmpty ? backMs : Infinity);
  restartAfterwards(context, isEmpty ? service.callers : stragglers.map((each) => each.workload));
  notes.push(...describeGap(name, record, goneMs, servedMs), ...outcome.notes);
  if (isExcused) notes.push(message('{0} came back without its data, so the recovery was not judged.', name));

  const hasLostNothing = !record.requests.some(({ isLost }) => isLost);
  const isUnused = direct.length + service.callers.length === 0 && hasLostNothing;
  const isUnnoticed = hasLostNothing && record.requests.length > 0 && outcome.weaknesses.length === 0;
  if (isUnused) notes.push(message('No pod was seen to call {0}. Name a path that needs it with {1}.', name, '--url'));
  else if (isUnnoticed) notes.push(describeUnnoticed(name));
  return { ...outcome, notes, isUntried: isUnused || isExcused };
}

/** A service without a probe is ready before it listens. */
function awaitPorts(context: ScenarioRun, service: AppliedObject): Promise<void> {
  const isServed = (): boolean => {
    const events = context
      .read()
      .pods.flatMap(({ workload, events }) => (isSameObject(workload, service) ? events : []));
    const opened = events.filter(({ type }) => type === 'listening');
    const openCount = opened.length - events.filter(({ type }) => type === 'closed').length;
    return openCount >= opened.filter(({ atMs }) => atMs === 0).length;
  };
  return context.waitUntil(isServed, message('{0} has not come back.', service.name));
}

/** An earlier scenario may have replaced pods. A caller that has not connected again would not notice the outage. */
async function awaitConnections(context: ScenarioRun, { workload, callers }: BackingService): Promise<void> {
  const endMs = context.awakeMs + connectMsMax;
  const [since] = context
    .podsOf(workload)
    .map(({ metadata }) => metadata.creationTimestamp)
    .sort();
  await context.waitUntil(
    async () => {
      const connected = await findCallers(context.client, context.read().pods, workload, since);
      return callers.every((caller) => connected.includes(caller)) || context.awakeMs >= endMs;
    },
    message('The callers of {0} have not come to rest.', workload.name),
  );
}

/**
 * Leaves a workload without pods, and resolves with what restores it. A budget guards only evictions, and an autoscaler
 * leaves 0 replicas alone.
 */
async function takeAway(client: Client, workload: AppliedObject): Promise<() => Promise<unknown>> {
  const ref = resourceRefs[workload.kind as keyof typeof resourceRefs] as ResourceRef<KubernetesObject>;
  const resource = client.resource(ref);
  const patch = (spec: object): Promise<unknown> => resource.patch(workload, { spec });
  const spec = fieldsOf(await resource.get(workload), 'spec');
  if (workload.kind === 'DaemonSet') {
    const { nodeSelector } = fieldsOf(spec, 'template', 'spec');
    await patch({ template: { spec: { nodeSelector: { [trialLabel]: 'away' } } } });
    return () => patch({ template: { spec: { nodeSelector: nodeSelector ? { [trialLabel]: null } : null } } });
  }

  // An outage deletes no claim.
  const { replicas, persistentVolumeClaimRetentionPolicy: policy } = spec;
  await patch({ replicas: 0, ...(policy ? { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain' } } : {}) });
  return () => patch({ replicas, persistentVolumeClaimRetentionPolicy: policy });
}

/** Only the losses until the service listens again are expected. */
function describeGap(name: string, { requests }: ScenarioRecord, goneMs: number, backMs: number): readonly Message[] {
  const during = requests.filter(({ atMs }) => atMs < backMs);
  const expected = during.filter(({ isLost }) => isLost).length;
  const later = requests.filter(({ isLost }) => isLost).length - expected;
  const gap = message(
    '{0} was away for {1}, and {2} of {3} requests were lost. That is expected.',
    name,
    describeSeconds(backMs - goneMs),
    expected,
    during.length,
  );
  const rest = message('Requests that were lost after {0} was back: {1}.', name, later);
  return [...(expected > 0 ? [gap] : []), ...(later > 0 ? [rest] : [])];
}

const describeUnnoticed = (name: string): Message =>
  message(
    'No request was lost while {0} was away. If the requested paths do not use it, name one that does with {1}.',
    name,
    '--url',
  );
