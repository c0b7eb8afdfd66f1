import {
  type Ingress,
  ingresses,
  isPodReady,
  parseIp,
  type Pod,
  sameValue,
  selectorOfMap,
  type Service,
} from '../../../../kubernetes/api/index.ts';
import { objectReference, unlessGone } from '../../../../kubernetes/client/index.ts';
import type { ControlLoop } from '../../shared/control-loop.ts';
import type { Entrance } from './entrance.ts';
import { type Replica, serviceOfFlag, type Sources } from './sources.ts';

type Status = NonNullable<NonNullable<Ingress['status']>['loadBalancer']>;

/** Two controllers may claim one Ingress. So the same status is written again only after this time, as upstream. */
const rewriteMs = 60_000;
/** The labels in which the replicas of one controller differ during an upgrade. */
const revisionLabels = /(?:-hash|-generation|\/version|\/chart)$/;

/**
 * The status of the served Ingresses. All replicas compute the same, so they need no leader. As with the built-in
 * controller, it has the ports that a browser opens. ingress-nginx: status.runningAddresses.
 */
export function publishedStatus(
  sources: Sources,
  replica: Replica,
  self: Pod | undefined,
  entrance: Entrance | undefined,
): Status {
  const ports = (entrance?.computerPorts ?? []).map((port) => ({ port, protocol: 'TCP' }));
  const ingress = [...new Set(addressesOf(sources, replica, self))].sort().map((address) => ({
    ...(parseIp(address) === undefined ? { hostname: address } : { ip: address }),
    ...(ports.length > 0 && { ports }),
  }));
  return ingress.length === 0 ? {} : { ingress };
}

function addressesOf(sources: Sources, replica: Replica, self: Pod | undefined): readonly string[] {
  const given = replica.flag('publish-status-address');
  if (given !== '') return given.split(/, */);
  if (replica.flag('publish-service') !== '') {
    const service = serviceOfFlag(sources, replica, 'publish-service');
    return service === undefined ? [] : addressesOfService(service);
  }
  const labels = Object.entries(self?.metadata.labels ?? {}).filter(([key]) => !revisionLabels.test(key));
  const selector = selectorOfMap(Object.fromEntries(labels));
  const replicas = sources.pods().filter((pod) => isPodReady(pod) && selector.matches(pod.metadata.labels));
  return replicas.flatMap(({ status }) => status?.hostIP ?? []);
}

function addressesOfService({ spec, status }: Service): readonly string[] {
  const { type, externalIPs = [], externalName, clusterIP } = spec;
  if (type === 'LoadBalancer')
    return [
      ...(status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) => ip ?? hostname ?? []),
      ...externalIPs,
    ];
  if (type === 'NodePort' && externalIPs.length > 0) return externalIPs;
  return clusterIP === 'None' ? [] : [externalName ?? clusterIP ?? ''];
}

/** Returns a function that gives the served Ingresses a status, and takes it from those that have left the class. */
export function createStatusWriter(loop: ControlLoop, sources: Sources): (status: Status) => Promise<void> {
  const { client, clock, recorder } = loop.context;
  const written = new Map<string, { readonly status: Status; readonly atMs: number }>();
  const write = (ingress: Ingress, loadBalancer: Status): Promise<unknown> =>
    unlessGone(client.resource(ingresses).updateStatus({ ...ingress, status: { loadBalancer } }));

  const publish = async (ingress: Ingress, status: Status): Promise<void> => {
    const last = written.get(ingress.metadata.uid);
    const waitMs = last && sameValue(last.status, status) ? last.atMs + rewriteMs - clock.elapsedMs() : 0;
    if (!sameValue(status, ingress.status?.loadBalancer ?? {})) {
      if (waitMs > 0) return loop.queue.addAfter('', waitMs);
      await write(ingress, status);
      const port = status.ingress?.[0]?.ports?.[0]?.port ?? 80;
      const advice = `A browser on this computer reaches the controller at http://localhost:${port}`;
      if (port !== 80) recorder.event(objectReference(ingresses, ingress), 'Normal', 'OtherPorts', advice);
    }
    written.set(ingress.metadata.uid, { status, atMs: clock.elapsedMs() });
  };

  return async (status) => {
    const left = new Set(written.keys());
    for (const ingress of sources.ingresses()) {
      const last = written.get(ingress.metadata.uid);
      if (sources.selects(ingress)) {
        left.delete(ingress.metadata.uid);
        await publish(ingress, status);
      } else if (last && sameValue(last.status, ingress.status?.loadBalancer)) await write(ingress, {});
    }
    for (const uid of left) written.delete(uid);
  };
}
