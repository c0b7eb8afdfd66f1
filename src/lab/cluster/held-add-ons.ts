import { findLeftovers } from '../../add-ons/index.ts';
import {
  heldAddOnsAnnotation,
  messageOf,
  releaseAddOnsCommand,
  serverText,
  workloadsHolding,
} from '../../base/index.ts';
import { controllerOf, namespaces, type Node, nodes, type Pod, replicaSets } from '../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../kubernetes/client/index.ts';
import type { ClusterSetup } from './cluster-setup.ts';

/** A Node's runtime in the releases that had no images of add-ons, such as drydock://0.4.0. */
const runtimeWithoutAddOns = /^drydock:\/\/0\.[0-4]\./;

/** Keeps the add-ons off that an earlier release could not run, until the user asks for them. */
export class HeldAddOns {
  private readonly client: Client;
  private readonly setup: ClusterSetup;
  private readonly log: ((line: string) => void) | undefined;
  /** The namespaces that had held add-ons when the store was opened. */
  private readonly holding: Map<string, Parameters<typeof workloadsHolding>[0]> = new Map();

  constructor(client: Client, setup: ClusterSetup, log: ((line: string) => void) | undefined) {
    this.client = client;
    this.setup = setup;
    this.log = log;
  }

  /** Call this at a start and after a restore, before kubelets overwrite the status of nodes and pods. Never rejects. */
  async load(): Promise<void> {
    try {
      for (const { metadata } of (await this.client.resource(namespaces).list()).items)
        if (metadata.annotations?.[heldAddOnsAnnotation]) this.holding.set(metadata.name, { metadata });
      if (!ranWithoutAddOns((await this.client.resource(nodes).list()).items)) return;
      const leftovers = [...(await findLeftovers(this.client))];
      await this.setup.unlessWebhook(Promise.all(leftovers.map(([name, value]) => this.hold(name, value))));
    } catch (error) {
      this.log?.(`The add-ons of an earlier release can't be checked: ${messageOf(error)}`);
    }
  }

  /** Resolves with the message for a container that must wait. Returns undefined at once for most containers. */
  readonly heldMessage = (pod: Pod, image: string): Promise<string | undefined> | undefined => {
    const { namespace = '' } = pod.metadata;
    if (workloadsHolding(this.holding.get(namespace), image).length === 0) return undefined;
    return this.isHeld(pod, image)
      .catch(() => true) // the kubelet asks again
      .then((isHeld) => (isHeld ? describeHold(namespace) : undefined));
  };

  private hold(name: string, value: string): Promise<void> {
    const patch = { metadata: { annotations: { [heldAddOnsAnnotation]: value } } };
    this.holding.set(name, patch);
    return this.setup.writes.run(`The hold on the add-ons in ${name}`, async () => {
      // Few admission rules match a subresource.
      await unlessGone(this.client.resource(namespaces).patch({ name }, patch, { subresource: 'status' }));
      this.log?.(describeHold(name));
    });
  }

  private async isHeld(pod: Pod, image: string): Promise<boolean> {
    const { namespace = '', uid } = pod.metadata;
    const uids = workloadsHolding(await this.client.resource(namespaces).get({ name: namespace }), image);
    if (uids.length === 0) return false;
    let owner = controllerOf(pod);
    if (owner?.kind === replicaSets.kind) {
      const replicaSet = await unlessGone(this.client.resource(replicaSets).get({ namespace, name: owner.name }));
      if (replicaSet === undefined) return true; // the pod is about to be deleted
      owner = controllerOf(replicaSet);
    }
    return uids.includes(owner?.uid ?? uid);
  }
}

function ranWithoutAddOns(stored: readonly Node[]): boolean {
  const runtimes = stored
    .map(({ status }) => status?.nodeInfo?.containerRuntimeVersion ?? '')
    .filter((runtime) => runtime.startsWith('drydock://'));
  return runtimes.length > 0 && runtimes.every((runtime) => runtimeWithoutAddOns.test(runtime));
}

function describeHold(namespace: string): string {
  return serverText(
    'An earlier Drydock could not run the add-on in {0}. It stays off, so that it replaces nothing that works. To start it: {1}',
    namespace,
    releaseAddOnsCommand(namespace),
  );
}
