import { messageOf } from '../../base/index.ts';
import {
  type Client,
  createClient,
  createInformerFactory,
  type InformerFactory,
} from '../../kubernetes/client/index.ts';
import type { AddOnContext } from './define-add-on.ts';
import { createPodTransport, type PodTransport, readAccountFile } from './pod-transport.ts';

/** A pod's connection to its cluster. */
export interface InCluster {
  /** The pod's namespace. */
  readonly namespace: string;
  readonly transport: PodTransport;
  readonly client: Client;
  /** They are started, log their errors, and end with the process. */
  readonly informers: InformerFactory;
}

/** Connects as the pod's ServiceAccount. Throws outside a pod, or without a token. Kubernetes: rest.InClusterConfig. */
export function connectInCluster({ process, disposables, log }: AddOnContext): InCluster {
  const transport = createPodTransport(process);
  const client = createClient(transport);
  const informers = disposables.add(
    createInformerFactory({
      client,
      clock: process.system.clock,
      onError: ({ resource }, error) => log(`Failed to watch ${resource}: ${messageOf(error)}`),
    }),
  );
  informers.start();
  return { namespace: readAccountFile(process, 'namespace'), transport, client, informers };
}
