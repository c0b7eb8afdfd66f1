import { needed, oneOf, validatePortName, validatePortNumber } from '../../field-checks.ts';
import { duplicate, type FieldError, invalid, required } from '../../field-error.ts';
import { portNameErrors } from '../../names.ts';
import type { Container, ContainerPort, PodSpec } from '../../types.ts';

export const portProtocols: readonly string[] = ['SCTP', 'TCP', 'UDP'];
export const validateProtocol = needed(oneOf(portProtocols));

/** Fills in the default protocol of a port. */
export function withProtocol<T extends { readonly protocol?: string }>(port: T): T {
  return port.protocol ? port : { ...port, protocol: 'TCP' };
}

/** Kubernetes: core validation, ValidatePortNumOrName. */
export function validatePortNumberOrName(port: number | string | undefined, path: string, errors: FieldError[]): void {
  if (typeof port === 'string') validatePortName(port, path, errors);
  else validatePortNumber(port, path, errors);
}

/** Kubernetes: core validation, validateContainerPorts. */
export function validateContainerPorts(ports: readonly ContainerPort[], path: string, errors: FieldError[]): void {
  const names = new Set<string>();
  ports.forEach((port, index) => {
    const at = `${path}[${index}]`;
    if (port.name) {
      const texts = portNameErrors(port.name);
      for (const text of texts) errors.push(invalid(`${at}.name`, port.name, text));
      if (texts.length === 0 && names.has(port.name)) errors.push(duplicate(`${at}.name`, port.name));
      names.add(port.name);
    }
    if (!port.containerPort) errors.push(required(`${at}.containerPort`));
    else validatePortNumber(port.containerPort, `${at}.containerPort`, errors);
    if (port.hostPort) validatePortNumber(port.hostPort, `${at}.hostPort`, errors);
    validateProtocol(port.protocol, `${at}.protocol`, errors);
  });
}

/** Reports host ports that two containers use. Kubernetes: core validation, AccumulateUniqueHostPorts. */
export function validateHostPorts(containers: readonly Container[], path: string, errors: FieldError[]): void {
  const seen = new Set<string>();
  for (let index = 0; index < containers.length; index += 1) {
    const ports = containers[index]?.ports ?? [];
    for (let portIndex = 0; portIndex < ports.length; portIndex += 1) {
      const port = ports[portIndex];
      if (!port?.hostPort) continue;
      const key = `${port.protocol ?? ''}/${port.hostIP ?? ''}/${port.hostPort}`;
      if (seen.has(key)) errors.push(duplicate(`${path}[${index}].ports[${portIndex}].hostPort`, key));
      seen.add(key);
    }
  }
}

/** Kubernetes: core validation, validatePodHostNetworkDeps. */
export function validateHostNetworkPorts(spec: PodSpec, path: string, errors: FieldError[], isPod: boolean): void {
  spec.containers?.forEach((container, index) => {
    container.ports?.forEach((port, portIndex) => {
      const hostPort = port.hostPort ?? 0;
      if ((!isPod && hostPort === 0) || hostPort === port.containerPort) return;
      const at = `${path}.containers[${index}].ports[${portIndex}].hostPort`;
      errors.push(invalid(at, hostPort, 'must match `containerPort` when `hostNetwork` is true'));
    });
  });
}
