// New pods that get requests too early.
import { type Message, message } from '../../base/index.ts';
import { isSameObject, type RequestRecord } from '../../formats/messages/index.ts';
import type { IntOrString, Probe, Service } from '../../kubernetes/api/index.ts';
import { refOf } from '../viewed-objects.ts';
import { holdsAt, type TrialEvidence } from './evidence.ts';
import type { Loss } from './losses.ts';
import { describeSeconds } from './measurement.ts';
import { type ProbeTarget, probeTimeoutSeconds, remedy } from './remedies.ts';
import type { TrialCause } from './trial-cause.ts';
import { containerIn, type Workload, type WorkloadContainer } from './workload.ts';

/** Pods that were routed before they listened, or before they answered well. */
export function explainEarlyPods(
  losses: readonly Loss[],
  workload: Workload,
  evidence: TrialEvidence,
): TrialCause | undefined {
  const isWarmingUp = losses.some(({ type }) => type === 'warming-up');
  const gap = describeSeconds(Math.max(...losses.map(({ gapMs }) => gapMs)));
  const isOnePod = new Set(losses.map(({ pod }) => pod)).size === 1;
  const sentence = describeEarlyPods(isOnePod, isWarmingUp, gap);
  if (losses.every(({ pod, request }) => pod && !holdsAt(pod, 'ready', [], request.atMs + request.durationMs)))
    return explainPublishing(workload, sentence);

  const container = containerIn(workload, undefined, losses[0]?.port);
  const { name, readinessProbe: probe } = container.spec;
  const found = findProbeTarget(losses, workload, evidence);
  // An open port says nothing about a program that still answers with errors.
  const target = isWarmingUp && found?.path === undefined ? undefined : found;
  const blamed = { object: workload.ref, field: [...container.path, 'readinessProbe'] };
  if (probe === undefined)
    return {
      id: 'no-readiness-probe',
      sentence,
      more: message(
        'The container {0} has no {1}, so it counts as ready as soon as it starts.',
        name,
        'readinessProbe',
      ),
      blamed,
      remedy: target ? remedy('add-readiness-probe', workload, container, target) : remedy('probe-a-working-path'),
    };
  if (target !== undefined && checks(probe, container, target)) return undefined;
  return {
    id: 'early-readiness-probe',
    sentence,
    more: message('The {0} of {1} passes too early: {2}', 'readinessProbe', name, describeCheck(probe)),
    blamed,
    remedy: target ? remedy('sharpen-readiness-probe', workload, container, target) : remedy('probe-a-working-path'),
  };
}

/** A Service that routes to pods whether they are ready or not. */
export function explainPublishing({ services, ref }: Workload, sentence: Message): TrialCause | undefined {
  const publishing = services.filter(({ spec }) => spec?.publishNotReadyAddresses);
  const service = publishing.find(({ spec }) => spec?.clusterIP !== 'None') ?? publishing[0];
  if (service === undefined) return undefined;
  const field = 'publishNotReadyAddresses';
  const isForPeers = ref.kind === 'StatefulSet' && service.spec?.clusterIP === 'None';
  return {
    id: 'unready-published',
    sentence,
    more: message('The Service {0} has {1}, so it also uses pods that are not ready.', service.metadata.name, field),
    blamed: { object: refOf(service, 'Service'), field: ['spec', field] },
    remedy: isForPeers ? undefined : remedy('publish-only-ready', service),
  };
}

function describeEarlyPods(isOnePod: boolean, isWarmingUp: boolean, gap: Message): Message {
  if (isWarmingUp)
    return isOnePod
      ? message('A new pod got requests {0} before it could answer them.', gap)
      : message('New pods got requests {0} before they could answer them.', gap);
  return isOnePod
    ? message('A new pod got requests {0} before it listened.', gap)
    : message('New pods got requests {0} before they listened.', gap);
}

function describeCheck({ httpGet, tcpSocket, grpc, exec }: Probe): Message {
  if (httpGet) return message('it only asks for {0} on port {1}.', httpGet.path ?? '/', httpGet.port);
  if (exec) return message('it only runs “{0}”.', exec.command?.join(' ') ?? '');
  return message('it only checks port {0}.', tcpSocket?.port ?? grpc?.port ?? '');
}

/** True if a probe already does all that a new one would. */
function checks({ httpGet, tcpSocket }: Probe, { spec }: WorkloadContainer, { port, path }: ProbeTarget): boolean {
  const numberOf = (given: IntOrString | undefined): IntOrString | undefined =>
    spec.ports?.find(({ name }) => name === given)?.containerPort ?? given;
  const isSamePort = numberOf((httpGet ?? tcpSocket)?.port) === numberOf(port);
  return isSamePort && (path === undefined || httpGet?.path === path);
}

/** The port of the lost requests. Only a Service gives a path too, because an Ingress may rewrite it. */
function findProbeTarget(
  losses: readonly Loss[],
  { services }: Workload,
  { record, targets }: TrialEvidence,
): ProbeTarget | undefined {
  const lostTargets = new Set(losses.map(({ request }) => request.target));
  const candidates = targets.flatMap(({ url, object }, index) => {
    const service = services.find(({ metadata }) => object && isSameObject(object, { ...metadata, kind: 'Service' }));
    const { protocol, port, pathname, search } = new URL(url);
    const targetPort = service && targetPortOf(service, Number(port || (protocol === 'http:' ? 80 : 443)));
    if (targetPort === undefined) return [];
    const hasAnswered = record.requests.some((request) => request.target === index && wouldPassProbe(request));
    const path = hasAnswered && protocol === 'http:' ? pathname + search : undefined;
    return [{ port: targetPort, path, hasLost: lostTargets.has(index) }];
  });
  const lost = candidates.find(({ hasLost }) => hasLost);
  if (lost !== undefined) return lost;

  // The requests have come through an Ingress or another app, so only the port is certain.
  const [port, ...others] = new Set(losses.map((loss) => loss.port));
  if (port === undefined || others.length > 0) return undefined;
  return { port };
}

const wouldPassProbe = ({ result, durationMs }: RequestRecord): boolean =>
  typeof result === 'number' && result < 400 && durationMs < probeTimeoutSeconds * 1000;

/** A headless Service has no ports of its own, so its URL has that of the pod. */
function targetPortOf({ spec }: Service, asked: number): IntOrString | undefined {
  if (spec?.clusterIP === 'None') return asked;
  const port = spec?.ports?.find((each) => each.port === asked);
  return port && (port.targetPort ?? port.port);
}
