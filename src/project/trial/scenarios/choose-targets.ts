import { type Message, message, MessageError } from '../../../base/index.ts';
import { type KubernetesObject, resourceRefs, type Service } from '../../../kubernetes/api/index.ts';
import { ignoring } from '../../../kubernetes/client/index.ts';
import { describeResult, type SentRequest, sendRequests } from '../traffic/index.ts';
import { type DeadEnd, findDeadEnds } from './dead-ends.ts';
import { type Address, addressOfUrl, findAddresses, type Surroundings, workloadsBehind } from './find-addresses.ts';
import { openPortsAt } from './pod-history.ts';
import type { TrialApp } from './trial-app.ts';

/** An address that has answered while all was calm. */
export interface Target extends Address {
  /** The 5xx that it always gives. That one is no loss. */
  readonly steadyError?: number | undefined;
}

/** Where the trial sends its requests. */
interface TargetChoice {
  readonly targets: readonly Target[];
  readonly notes: readonly Message[];
  /** With one, the app can't be tried. */
  readonly deadEnd?: DeadEnd | undefined;
}

/** Requests come from a namespace of their own, as those of a stranger do. */
export const senderNamespace: string = 'drydock-trial';

const targetsMax = 50;
/** A pod behind a Service gets so long to open a port. A run has waited longer for the project's own images. */
const silentMsMax = 30_000;
/** An error is steady once it has lasted so long. Before that, a pod may be warming up, or a route on its way. */
const steadyMs = 10_000;

/** Tries each address of the project, or the given URLs, and keeps those that answer. Rejects if a given one does not, or all refuse. */
export async function chooseTargets(
  app: TrialApp,
  objects: readonly KubernetesObject[],
  urls: readonly string[],
): Promise<TargetChoice> {
  const { client } = app.lab;
  await ignoring(
    ['AlreadyExists'],
    client.resource(resourceRefs.Namespace).create({ metadata: { name: senderNamespace }, spec: {} }),
  );
  const { items: services } = await client.resource(resourceRefs.Service).list();
  const pods = new Map(
    app.workloads.flatMap((each) =>
      app
        .podsOf(each)
        .slice(0, 1)
        .map((pod) => [each, pod] as const),
    ),
  );
  const around: Surroundings = { objects, services, pods };
  await awaitPorts(app, around);

  const isGiven = urls.length > 0;
  const isReal = ({ workloads }: Address): boolean => workloads.every((each) => !app.habitsOf(each).placeholder);
  const addresses = isGiven ? urls.map((url) => addressOfUrl(url, around)) : findAddresses(around).filter(isReal);
  const targets: Target[] = [];
  const notes: Message[] = [];
  const tries = [...(await tryAddresses(app, addresses.slice(0, targetsMax)))];
  for (const [address, request] of tries) {
    const { url, workloads } = address;
    const obstacle = describeObstacle(address, request);
    if (obstacle !== undefined && isGiven) throw new MessageError(obstacle);
    if (obstacle !== undefined) {
      notes.push(message('{0} It is left out.', obstacle));
      continue;
    }

    const steadyError = Number(request.result) >= 500 ? Number(request.result) : undefined;
    const answering = app.history.flatMap(({ uid, workload }) => (uid === request.pod ? workload : []));
    targets.push({ ...address, steadyError, workloads: workloads.length > 0 ? workloads : answering });
    if (steadyError)
      notes.push(message('{0} always answers with {1}, so that status counts as no loss.', url, steadyError));
  }

  const deadEnds = isGiven ? [] : await findDeadEnds(app, around);
  const deadEnd = deadEnds.find(({ isCertain }) => isCertain);
  notes.push(...deadEnds.flatMap((each) => (each === deadEnd ? [] : each.text)));
  if (deadEnd !== undefined) return { targets, notes, deadEnd };

  // A pass would mislead if the app's only way in is broken. A stand-in may lack a port of its original.
  const isBroken = ([{ workloads, isHeadless }, { result }]: (typeof tries)[number]): boolean =>
    result === 'refused' && !isHeadless && workloads.every((each) => app.habitsOf(each).standIns.length === 0);
  const broken = targets.length === 0 ? tries.find(isBroken) : undefined;
  if (broken !== undefined) throw new MessageError(describeObstacle(...broken) as Message);
  if (addresses.length > targetsMax) notes.push(message('Only the first {0} addresses get requests.', targetsMax));
  return { targets, notes };
}

/** A pod without a probe is ready before it listens. */
async function awaitPorts(app: TrialApp, around: Surroundings): Promise<void> {
  const hasTcpPort = ({ spec }: Service): boolean => spec.ports?.some(({ protocol }) => protocol === 'TCP') === true;
  const served = around.services.filter(hasTcpPort).flatMap((service) => workloadsBehind(service, around));
  const beginMs = app.awakeMs;
  app.learnHabits();
  await app.waitUntil(() => {
    const pods = served.flatMap((workload) => (app.habitsOf(workload).placeholder ? [] : app.podsOf(workload)));
    const records = pods.map((pod) => app.recordOf(pod));
    return records.every((pod) => pod && openPortsAt(pod).length > 0) || app.awakeMs - beginMs >= silentMsMax;
  }, message('The app has not come to rest.'));
}

/** Repeats each request until its result is final. The keys are the addresses as they were last tried, in their order. */
async function tryAddresses(app: TrialApp, all: readonly Address[]): Promise<ReadonlyMap<Address, SentRequest>> {
  const tries = all.map((address) => ({ address, request: undefined as SentRequest | undefined, isFinal: false }));
  const beginMs = app.lab.clock.elapsedMs();
  await app.waitUntil(async () => {
    const open = tries.filter(({ isFinal }) => !isFinal);
    if (open.length === 0) return true;
    const isLast = app.lab.clock.elapsedMs() - beginMs >= steadyMs;
    const urls = open.map(({ address: { url, via } }) => ({ url, via }));
    const requests = await sendRequests(app.lab.client, { namespace: senderNamespace, urls });
    for (const [at, attempt] of open.entries()) {
      const { address, request: earlier } = attempt;
      const request = requests[at] as SentRequest;
      const isMute = !request.isDenied && (request.result === 'timeout' || [request, earlier].every(isCut));
      const isAnswered = Number(request.result) < 500 && describeObstacle(address, request) === undefined;
      attempt.request = request;
      if (isMute && address.otherPath !== undefined)
        attempt.address = { ...address, url: new URL(address.otherPath, address.url).href, otherPath: undefined };
      else attempt.isFinal = isLast || isMute || isAnswered || request.isDenied === true;
    }
    return tries.every(({ isFinal }) => isFinal);
  }, message('The app has not come to rest.'));
  return new Map(tries.map(({ address, request }) => [address, request as SentRequest]));
}

const isCut = (request: SentRequest | undefined): boolean => request?.result === 'cut';

/** Undefined if a pod has answered. */
function describeObstacle({ url, via }: Address, { result, isDenied, pod }: SentRequest): Message | undefined {
  if (isDenied) return message('A NetworkPolicy drops requests from another namespace to {0}.', url);
  if (typeof result !== 'number') return message('{0} gives no HTTP response ({1}).', url, describeResult(result));
  const isOfProxy = via !== undefined && pod === undefined;
  return isOfProxy ? message('{0} reaches no pod: the proxy answers with {1}.', url, result) : undefined;
}
