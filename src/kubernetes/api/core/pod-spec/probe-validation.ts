import { between, byRule, oneOf, validateAboveZero, validateNonNegative } from '../../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../../field-error.ts';
import { httpHeaderNameErrors } from '../../names.ts';
import type { HTTPGetAction, Lifecycle, LifecycleHandler, Probe } from '../../types.ts';
import { validatePortNumberOrName } from './ports.ts';

const onlyOneHandler = 'may not specify more than 1 handler type';

/** Kubernetes: core validation, validateLivenessProbe and validateStartupProbe. */
export function validateLivenessProbe(probe: Probe, path: string, errors: FieldError[]): void {
  validateProbe(probe, path, errors);
  if (probe.successThreshold !== 1)
    errors.push(invalid(`${path}.successThreshold`, probe.successThreshold ?? 0, 'must be 1'));
}

/** Kubernetes: core validation, validateReadinessProbe. */
export function validateReadinessProbe(probe: Probe, path: string, errors: FieldError[]): void {
  validateProbe(probe, path, errors);
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined)
    errors.push(invalid(`${path}.terminationGracePeriodSeconds`, grace, 'must not be set for readinessProbes'));
}

function validateProbe(probe: Probe, path: string, errors: FieldError[]): void {
  validateHandler(probe, undefined, path, errors);
  validateNonNegative(probe.initialDelaySeconds, `${path}.initialDelaySeconds`, errors);
  validateNonNegative(probe.timeoutSeconds, `${path}.timeoutSeconds`, errors);
  validateNonNegative(probe.periodSeconds, `${path}.periodSeconds`, errors);
  validateNonNegative(probe.successThreshold, `${path}.successThreshold`, errors);
  validateNonNegative(probe.failureThreshold, `${path}.failureThreshold`, errors);
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined) validateAboveZero(grace, `${path}.terminationGracePeriodSeconds`, errors);
}

/** Kubernetes: core validation, validateLifecycle. */
export function validateLifecycle(
  lifecycle: Lifecycle,
  graceSeconds: number | undefined,
  path: string,
  errors: FieldError[],
): void {
  if (lifecycle.postStart) validateHandler(lifecycle.postStart, graceSeconds, `${path}.postStart`, errors);
  if (lifecycle.preStop) validateHandler(lifecycle.preStop, graceSeconds, `${path}.preStop`, errors);
}

type Handler = Pick<Probe, 'exec' | 'httpGet' | 'tcpSocket' | 'grpc'> & Pick<LifecycleHandler, 'sleep'>;

/** Checks that a probe or hook has exactly one action. Kubernetes: core validation, validateHandler. */
function validateHandler(handler: Handler, graceSeconds: number | undefined, path: string, errors: FieldError[]): void {
  let count = 0;
  const isFirst = (name: string): boolean => {
    count += 1;
    if (count > 1) errors.push(forbidden(`${path}.${name}`, onlyOneHandler));
    return count === 1;
  };
  const { exec, httpGet, tcpSocket, grpc, sleep } = handler;
  if (exec && isFirst('exec') && (exec.command ?? []).length === 0) errors.push(required(`${path}.exec.command`));
  if (httpGet && isFirst('httpGet')) validateHttpGet(httpGet, `${path}.httpGet`, errors);
  if (tcpSocket && isFirst('tcpSocket')) validatePortNumberOrName(tcpSocket.port, `${path}.tcpSocket.port`, errors);
  if (grpc && isFirst('grpc')) validatePortNumberOrName(grpc.port, `${path}.grpc.port`, errors);
  if (sleep && isFirst('sleep') && graceSeconds !== undefined) {
    const text = `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`;
    between(0, graceSeconds, text)(sleep.seconds, `${path}.sleep`, errors);
  }
  if (count === 0) errors.push(required(path, 'must specify a handler type'));
}

const validateHeaderName = byRule(httpHeaderNameErrors, '');
const validateScheme = oneOf(['HTTP', 'HTTPS']);

function validateHttpGet(action: HTTPGetAction, path: string, errors: FieldError[]): void {
  if (!action.path) errors.push(required(`${path}.path`));
  validatePortNumberOrName(action.port, `${path}.port`, errors);
  validateScheme(action.scheme, `${path}.scheme`, errors);
  for (const { name } of action.httpHeaders ?? []) validateHeaderName(name, `${path}.httpHeaders`, errors);
}
