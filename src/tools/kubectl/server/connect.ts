import {
  connectToLab,
  createRejectingClient,
  type HttpClient,
  LabUnreachable,
  type Machine,
  noLabError,
} from '../../shared/index.ts';
import type { ClientConfig } from '../config/client-config.ts';

/** The HTTP client for the configured server. Without a server it dials nothing, and each request says why. */
export function connectToServer(machine: Machine, config: ClientConfig): HttpClient {
  if (config.server.url === '') return createRejectingClient(noServerError(config));
  return config.isLab === true ? connectToLab(machine, config.server) : machine.connect(config.server);
}

/** Says why a configuration has no server: there is no lab, or the current context leads nowhere. */
export function noServerError({ loaded }: Pick<ClientConfig, 'loaded'>): LabUnreachable {
  if (loaded.merged.clusters.length === 0) return noLabError(loaded);
  const paths = loaded.files.flatMap(({ path, config }) => (config === undefined ? [] : [path])).join(', ');
  return new LabUnreachable(
    `The context in use names no server (read from ${paths}).\nList the contexts with "kubectl config get-contexts", and choose one with "kubectl config use-context NAME".`,
  );
}
