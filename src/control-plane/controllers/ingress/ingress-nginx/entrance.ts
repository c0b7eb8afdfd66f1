import {
  type Container,
  oldestFirst,
  selectorOfMap,
  type Service,
  type ServicePort,
} from '../../../../kubernetes/api/index.ts';
import type { OutsidePort } from '../nginx-config.ts';
import type { Selection } from './selection.ts';

/** A controller's pod, or its template. */
interface ControllerPod {
  readonly namespace: string | undefined;
  readonly labels: Readonly<Record<string, string>> | undefined;
  readonly containers: readonly Container[];
}

/** The Service through which clients reach an ingress-nginx. */
export interface Entrance {
  readonly service: Service;
  /** HTTP as 80, and then HTTPS as 443, as redirects need them. */
  readonly ports: readonly OutsidePort[];
  /** The ports of the user's computer that lead there: for HTTP, and then for HTTPS. */
  readonly computerPorts: readonly number[];
}

/** Finds the Service that leads to the pod's HTTP port. One that the user's computer reaches comes first. */
export function findEntrance(
  all: readonly Service[],
  pod: ControllerPod,
  flag: Selection['flag'],
): Entrance | undefined {
  const declared = pod.containers.flatMap(({ ports = [] }) => ports);
  const targetOf = ({ port, targetPort = port }: ServicePort): string =>
    String(declared.find(({ name }) => name === targetPort)?.containerPort ?? targetPort);
  const entrances = all
    .filter(({ metadata }) => metadata.namespace === pod.namespace)
    .filter(({ spec }) => spec.selector !== undefined && selectorOfMap(spec.selector).matches(pod.labels))
    .sort(oldestFirst)
    .flatMap((service) => {
      const [http, https] = [flag('http-port'), flag('https-port')].map((wanted) =>
        service.spec.ports?.find((port) => targetOf(port) === wanted),
      );
      return http === undefined ? [] : describeEntrance(service, https === undefined ? [http] : [http, https]);
    });
  return entrances.find(({ computerPorts }) => computerPorts.length > 0) ?? entrances[0];
}

function describeEntrance(service: Service, ports: readonly ServicePort[]): Entrance {
  const balanced = service.status?.loadBalancer?.ingress?.[0]?.ports ?? [];
  const isOpen = (port: number): boolean => balanced.some((each) => each.port === port && each.error === undefined);
  return {
    service,
    ports: ports.map(({ port, nodePort = port }, index) => {
      const usual = index === 0 ? 80 : 443;
      const isMoved = isOpen(port) && port !== usual;
      return { port: usual, nodePort: isMoved ? port : nodePort, isOpen: isOpen(port) && !isMoved };
    }),
    computerPorts: ports.flatMap(({ port, nodePort }) => (isOpen(port) ? port : nodePort || [])),
  };
}
