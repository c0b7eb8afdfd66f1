import { isPortClosed, message, type PortProblem, portProblemMessage } from '../../base/index.ts';
import type { RequestResult, RequestUrl } from '../api/index.ts';
import type { RequestPath } from './paths/hop.ts';
import type { Reason } from './reason.ts';
import { type HealthView, refOf } from './viewed-objects.ts';

/** Says who has a port of the computer that a Service or a container wants. */
export function computerPortFinding(problem: PortProblem): Omit<Reason, 'object' | 'fixes'> {
  const isTaken = problem.cause === 'Lab' || problem.cause === 'SameLab' || problem.cause === 'Program';
  return {
    id: 'computer-port',
    lesson: 'service-types/load-balancer',
    health: 'warning',
    ...(problem.cause === 'SharedIpv4' && { health: 'none', advice: 'observation' }),
    sentence: portProblemMessage(problem),
    ...(isTaken && { more: message('The lab opens the port as soon as it is free. Or use another port.') }),
    short: message('port not available'),
  };
}

/**
 * The path of a request from the computer that does not get into the lab. Undefined if it does. `inLab` is its path
 * behind the port.
 */
export function computerPortPath(
  url: RequestUrl,
  { portProblem: problem, calls }: RequestResult,
  inLab: RequestPath,
  view: HealthView,
): RequestPath | undefined {
  const goesToIpv6 = problem?.cause === 'SharedIpv6' && /(^|\.)localhost$/.test(url.host);
  if (problem === undefined || !(isPortClosed(problem) || goesToIpv6)) return undefined;
  const entry = calls[0]?.attempt?.service;
  const service = entry && view.get('Service', entry.namespace, entry.name);
  const object = service ? refOf(service, 'Service') : inLab.find((hop) => hop.object !== undefined)?.object;
  const nodePort = service?.spec.ports?.find(({ port }) => port === url.port)?.nodePort;
  const failure =
    nodePort === undefined || nodePort === url.port || goesToIpv6
      ? message('The request does not reach the lab.')
      : message('The lab could not open this port on your computer. Use port {0}.', nodePort);
  const isPortForward = object?.kind === 'Pod'; // it does not open its port later
  const cause = object && !isPortForward ? { ...computerPortFinding(problem), object, fixes: [] } : undefined;
  return [
    { type: 'Client' },
    { type: 'Port', detail: String(url.port), failure: cause ? failure : portProblemMessage(problem), cause },
  ];
}
