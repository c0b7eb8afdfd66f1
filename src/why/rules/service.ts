import { message } from '../../base/index.ts';
import {
  type ContainerAccess,
  controllerOf,
  type Endpoint,
  type Pod,
  selectorOfMap,
  type Service,
} from '../../kubernetes/api/index.ts';
import { accessOf } from '../access/pod-access.ts';
import { changeTo, openManifest } from '../fixes.ts';
import { listeningPortsOf } from '../listening-port.ts';
import { firstReason } from '../pod-reason.ts';
import { mayBeDefault, wrongField } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { everyObject, type Rule } from '../rule.ts';
import { type HealthView, isOlderThan, refOf } from '../viewed-objects.ts';
import { isWanted } from '../wanted-pods.ts';
import { scaledDownAdvice } from './held-workload.ts';
import { noAddressReason } from './service-address.ts';
import { selectsNothing, selectsTooMuch, serves, selectsOtherApp } from './service-selector.ts';
import { nearName, soleItem } from '../near-miss/search.ts';

/** So long after it was made, a Service may be without pods: they are often applied after it. */
const quietMs = 5_000;

/** Looks at every Service, because its own status never shows that it leads nowhere. */
export const serviceRule: Rule<'Service'> = {
  kinds: ['Service'],
  inputs: 'state',
  looksAt: everyObject,
  find: (service, view) => serviceReason(service, view) ?? noAddressReason(service, view),
};

/** A Service that has a selector, but leads to no pod that answers. */
export function serviceReason(service: Service, view: HealthView): Reason | undefined {
  const { selector, type } = service.spec;
  if (selector === undefined || Object.keys(selector).length === 0 || type === 'ExternalName') return undefined;
  const slices = [...(view.slicesOf(service) ?? [])];
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
  const namespace = service.metadata.namespace ?? '';
  const podOf = ({ targetRef }: Endpoint) => view.get('Pod', namespace, targetRef?.name ?? '');
  if (ready.length > 0) {
    const pods = oneOfEachController(ready.map(podOf));
    const tooMuch = selectsTooMuch(service, pods, view);
    if (tooMuch !== undefined) return tooMuch;
    const wrongPort = portReason(service, pods, view);
    return wrongPort && (selectsOtherApp(service, view) ?? wrongPort);
  }
  if (view.slicesOf(service) === undefined) return undefined;
  if (!isOlderThan(service, quietMs, view)) return undefined;

  const matches = selectorOfMap(selector);
  const groups = [...view.podGroups(namespace)];
  const own = groups.filter(({ first }) => matches.matches(first.metadata.labels)).map(({ first }) => first);
  if (own.length > 0 || endpoints.length > 0) {
    const pods = endpoints.slice(0, podsMax).map(podOf);
    const cause = firstReason([...pods.filter((pod) => pod !== undefined), ...own], view);
    // A pod may fail just because this Service leads back to it.
    const lacksPort = cause !== undefined && portReason(service, own.slice(0, controllersMax), view) !== undefined;
    return (lacksPort ? selectsOtherApp(service, view) : undefined) ?? notReady(service, cause);
  }
  return isWanted(matches, namespace, view)
    ? scaledDownAdvice(service, matches, view)
    : selectsNothing(service, groups, view);
}

const podsMax = 5;
const controllersMax = 20;

function oneOfEachController(pods: readonly (Pod | undefined)[]): readonly Pod[] {
  const byController = new Map<string | undefined, Pod>();
  for (const pod of pods) {
    const uid = pod && (controllerOf(pod) ?? pod.metadata).uid;
    if (pod !== undefined && !byController.has(uid) && byController.size < controllersMax) byController.set(uid, pod);
  }
  return [...byController.values()];
}

/** The pods are there, but none is ready. While they start, nothing is wrong. */
function notReady(service: Service, cause: Reason | undefined): Reason | undefined {
  if (cause === undefined) return undefined;
  return {
    id: 'service-not-ready',
    health: 'warning',
    object: refOf(service, 'Service'),
    sentence: message('No pod behind this Service is ready.'),
    more: cause.sentence,
    short: message('no pod is ready'),
    ...(cause.proof === undefined ? {} : { proof: cause.proof }),
    ...(cause.missingImage && { missingImage: cause.missingImage }),
    fixes: cause.fixes,
    cause: cause.object,
  };
}

/** A Service whose pods are ready, but do not listen where it sends its requests. */
function portReason(service: Service, pods: readonly Pod[], view: HealthView): Reason | undefined {
  const [pod, ...others] = pods;
  if (pod === undefined) return undefined;
  const declared = pod.spec.containers.flatMap(({ ports }) => ports ?? []);
  const object = refOf(service, 'Service');
  for (const [index, { port, targetPort = port, protocol = 'TCP' }] of (service.spec.ports ?? []).entries()) {
    if (
      (protocol !== 'TCP' && typeof targetPort !== 'string') ||
      others.some((other) => serves([targetPort], other, view))
    )
      continue;
    const about = {
      health: 'warning' as const,
      object,
      sentence: message('This Service reaches no pod.'),
      short: message('wrong port'),
    };
    const path = ['spec', 'ports', index, 'targetPort'];
    if (typeof targetPort === 'string') {
      const names = declared.map(({ name }) => name).filter((name) => name !== undefined);
      const named = declared.filter(({ name }) => name === targetPort).map((each) => each.protocol ?? 'TCP');
      if (named.includes(protocol)) continue;
      if (named[0] !== undefined)
        return {
          ...about,
          id: 'service-port-name',
          more: message(
            'Its port has protocol: {0}, but the pods’ port “{1}” has {2}.',
            protocol,
            targetPort,
            named[0],
          ),
          fixes: [openManifest(object, ['spec', 'ports', index, 'protocol'])],
        };
      const right = nearName(targetPort, names) ?? soleItem(declared)?.containerPort;
      return {
        ...about,
        id: 'service-port-name',
        more: message('Its pods have no port called “{0}”.', targetPort),
        proof: wrongField('targetPort', targetPort, typeof right === 'string' ? right : undefined),
        fixes: [...changeTo(right, object, path), openManifest(object, path)],
      };
    }
    // A port need not be declared. So this is a mistake only if the program is known to listen elsewhere.
    const [container] = pod.spec.containers;
    if (pod.spec.containers.length !== 1 || container === undefined) continue;
    const isDeclared = (number: number): boolean => declared.some(({ containerPort }) => containerPort === number);
    const isCertain = listensElsewhere(service, accessOf(pod, container.name, view));
    if (!isCertain && (declared.length === 0 || isDeclared(targetPort))) continue;
    const ports = listeningPortsOf(pod, container, view);
    const listensOn = ports.includes(targetPort) ? undefined : ports[0];
    if (listensOn === undefined || !(isCertain || isDeclared(listensOn))) continue;
    return {
      ...about,
      id: 'service-port',
      more: message('It sends requests to port {0}; the program listens on {1}.', targetPort, listensOn),
      proof: mayBeDefault(
        wrongField('targetPort', String(targetPort)),
        targetPort === service.spec.ports?.[index]?.port,
      ),
      fixes: [...changeTo(listensOn, object, path), openManifest(object, path)],
    };
  }
  return undefined;
}

/** True if a built image has opened ports, but no target of the Service. A catalog image may lack ports of its original. */
function listensElsewhere({ spec }: Service, access: ContainerAccess | undefined): boolean {
  const open = access?.built === undefined ? [] : (access.ports ?? []);
  const targets = (spec.ports ?? []).map(({ port, targetPort = port }) => targetPort);
  return open.length > 0 && targets.every((target) => typeof target === 'number' && !open.includes(target));
}
