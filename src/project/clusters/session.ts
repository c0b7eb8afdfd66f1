import { DisposableStore, MessageError, message, messageOf, unknownKindAdvice } from '../../base/index.ts';
import { createClient, type InformerFactory, type Transport } from '../../kubernetes/client/index.ts';
import { type Cluster, clusterOf, fail } from '../../tools/helm/index.ts';
import { CommandError, type Kubectl, otherVersionAdvice } from '../../tools/kubectl/index.ts';
import type { ApplyCluster } from '../apply/send/index.ts';
import type { Connection } from './connection.ts';

/** An API server, as one run uses it. */
export interface Session extends ApplyCluster {
  /** For reading. Its requests have no command. */
  readonly kubectl: Kubectl;
  informers(): InformerFactory;
  /** For a release. An aborted signal ends Helm's next wait, as Ctrl-C does. */
  helm(namespace: string, command?: string, signal?: AbortSignal): Cluster;
}

const helmRequestsMax = 4;

/** `write` gets the server's warnings, each once. */
export function openSession(connection: Connection, write: (text: string) => void): Session {
  const kubectls = new Map<string, Kubectl>();
  const kubectlOf = (command = ''): Kubectl => {
    // A dry run gets the same warnings as the write.
    const found = kubectls.get(command) ?? connection.kubectl(command, command === '' ? () => undefined : write);
    kubectls.set(command, found);
    return found;
  };
  const kubectl = kubectlOf();
  const { machine, mapper } = kubectl;
  const transport: Transport = {
    request: (request) => kubectlOf(request.command).api.transport.request(request),
    watch: connection.transport.watch,
  };
  const client = createClient(transport);

  const resourceOf: Session['resourceOf'] = ({ apiVersion, kind }) =>
    mapper.ofKind(apiVersion, kind).catch(() => {
      mapper.forget();
      return mapper.ofKind(apiVersion, kind).catch(async (error: unknown) => {
        if (!(error instanceof CommandError)) throw error;
        const advice = unknownKindAdvice(apiVersion, kind) ?? (await otherVersionAdvice(mapper, apiVersion, kind));
        throw advice === undefined ? error : new MessageError(message('{0}\n{1}', messageOf(error), advice));
      });
    });
  return {
    kubectl,
    transport,
    client,
    clock: machine.clock,
    credentials: { namespace: connection.config.namespace },
    resourceOf,
    async get(ref) {
      return client.resource(await resourceOf(ref)).get(ref);
    },
    informers: () => connection.informers(),
    helm(namespace, command, signal) {
      const own = { ...machine, errors: kubectlOf(command).machine.errors, onInterrupt: () => new DisposableStore() };
      const cluster = clusterOf(
        { ...kubectlOf(command), machine: own, namespace },
        new DisposableStore(),
        helmRequestsMax,
      );
      // It rejects only once, because Helm then cleans up.
      let pending = signal;
      const pause = async (delayMs: number): Promise<void> => {
        if (delayMs > 0) await machine.clock.sleep(delayMs, pending);
        if (!pending?.aborted) return;
        pending = undefined;
        fail('context canceled');
      };
      return { ...cluster, pause };
    },
  };
}
