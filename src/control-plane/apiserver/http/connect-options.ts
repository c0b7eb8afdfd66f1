import type { HttpCall } from './http-call.ts';
import { booleanParameter, type QueryParameters, textParameter } from './query.ts';

const proxyKinds: Readonly<Record<string, string>> = {
  pods: 'PodProxyOptions',
  services: 'ServiceProxyOptions',
  nodes: 'NodeProxyOptions',
};
const runKinds: Readonly<Record<string, string>> = { exec: 'PodExecOptions', attach: 'PodAttachOptions' };

/** The object that admission gets, or undefined for logs. Kubernetes: rest.Connecter.NewConnectOptions. */
export function connectOptions({ resource, subresource, rest, parameters }: HttpCall): object | undefined {
  switch (subresource) {
    case 'proxy':
      return { kind: proxyKinds[resource], apiVersion: 'v1', ...(rest === '' ? {} : { path: rest }) };
    case 'portforward': {
      const ports = (parameters.get('ports') ?? [])
        .flatMap((text) => text.split(','))
        .map(Number)
        .filter((port) => Number.isInteger(port));
      return { kind: 'PodPortForwardOptions', apiVersion: 'v1', ...(ports.length === 0 ? {} : { ports }) };
    }
    case 'exec':
    case 'attach': {
      const container = textParameter(parameters, 'container') ?? '';
      const command = parameters.get('command') ?? [];
      return {
        kind: runKinds[subresource],
        apiVersion: 'v1',
        ...flag(parameters, 'stdin'),
        ...flag(parameters, 'stdout'),
        ...flag(parameters, 'stderr'),
        ...flag(parameters, 'tty'),
        ...(container === '' ? {} : { container }),
        ...(command.length === 0 || subresource === 'attach' ? {} : { command }),
      };
    }
    default:
      return undefined;
  }
}

function flag(parameters: QueryParameters, name: string): object {
  return booleanParameter(parameters, name) === true ? { [name]: true } : {};
}
