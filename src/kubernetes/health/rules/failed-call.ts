// What the lab has seen fail. The caller may try such things on purpose, so a failed call is only advice.
import type { FailedCall, Pod } from '../../api/index.ts';
import { openManifest, openSource } from '../fixes.ts';
import { isIngressController } from '../ingress-rule.ts';
import { message } from '../message.ts';
import { sourceOf } from '../pod-source.ts';
import { quote, wrongField } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { explainRequest } from './forbidden-request.ts';
import { responseAdvice } from './ingress-response.ts';
import { localhostAdvice } from './localhost-call.ts';
import { loopbackReason } from './pod-mistake.ts';
import { serviceReason } from './service.ts';
import { wasOtherApp } from './service-selector.ts';
import { explainName } from './unknown-name.ts';
import { unroutedAdvice } from './unrouted-request.ts';

type Spec = Required<FailedCall['spec']>;

/** Why a call has failed, if its pod is still there and the cause still holds. */
export function failedCallAdvice({ spec }: Pick<FailedCall, 'spec'>, view: HealthView): Reason | undefined {
  const { lookup, connection, refusal, request, route, loopback, attempt, response } = spec;
  const pod = view.get('Pod', spec.pod.namespace, spec.pod.name);
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return undefined;
  if (spec.pod.uid !== undefined && spec.pod.uid !== pod.metadata.uid) return undefined;
  if (loopback !== undefined) return loopbackReason(pod, loopback.port, view);
  if (route !== undefined) return unroutedAdvice(spec.pod, route, view);
  if (response !== undefined) return isIngressController(spec.pod) ? responseAdvice(response, view) : undefined;
  if (attempt?.protocol === 'TCP' && /^(127\.|::1$)/.test(attempt.address))
    return localhostAdvice(pod, attempt.port, view);
  if (connection !== undefined) return portAdvice(pod, connection, view);
  if (refusal !== undefined) return targetPortAdvice(refusal, view);
  const said =
    lookup === undefined ? request && explainRequest(pod, request, view) : explainName(pod, lookup.name, view);
  if (said === undefined) return undefined;
  const source = sourceOf(pod, view);
  return {
    ...said,
    health: 'none',
    advice: 'observation',
    object: refOf(pod, 'Pod'),
    ...(source === undefined || source.object === pod ? {} : { writtenAs: source.ref }),
    fixes: said.fixes ?? openSource(source),
  };
}

/** A call to the address of a Service, on a port that the Service does not have. */
function portAdvice(pod: Pod, { address, port, protocol }: Spec['connection'], view: HealthView): Reason | undefined {
  const [service] = view.servicesBy(address);
  const ports = (service?.spec.ports ?? []).map((each) => `${each.port}/${each.protocol ?? 'TCP'}`);
  const called = `${port}/${protocol}`;
  if (service === undefined || ports.includes(called)) return undefined;
  const object = refOf(service, 'Service');
  return {
    id: 'call-wrong-port',
    health: 'none',
    advice: 'observation',
    object,
    sentence: message('This Service is called on the port {0}, which it does not have.', called),
    more: message('Either the client or the Service has the wrong port.'),
    short: message('called on another port'),
    proof: {
      ...quote(message('{0} calls', pod.metadata.name), `${object.name}:${called}`),
      but: quote(message('but the Service has'), ports.join(', ')),
    },
    fixes: [openManifest(object)],
  };
}

/** A Service whose pod has refused a call, because it listens on other ports than the targetPort. */
export function targetPortAdvice(
  { address, targetPort, openPorts }: Spec['refusal'],
  view: HealthView,
): Reason | undefined {
  const [service] = view.servicesBy(address);
  const isUnchanged = service?.spec.ports?.some((port) => port.targetPort === targetPort) === true;
  if (service === undefined || !isUnchanged || serviceReason(service, view) !== undefined) return undefined;
  if (wasOtherApp(service, openPorts, view)) return undefined;
  const object = refOf(service, 'Service');
  return {
    id: 'call-refused',
    health: 'none',
    advice: 'observation',
    object,
    sentence: message('A pod of this Service refuses connections.'),
    more: message('It sends requests to port {0}; the program listens on {1}.', targetPort, openPorts.join(', ')),
    short: message('wrong port'),
    proof: wrongField('targetPort', String(targetPort)),
    fixes: [openManifest(object)],
  };
}
