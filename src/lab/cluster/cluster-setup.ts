import { createDeferred, type Deferred, type Disposable } from '../../base/index.ts';
import { createClient, RetriedWrites, type Transport } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { adminBinding } from './admin-binding.ts';
import type { BuiltInObject } from './built-in-object.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { markControlPlane } from './mark-control-plane.ts';
import { networkObjects, networkWorkloads } from './network-addon.ts';
import { controlPlaneNode } from './node-settings.ts';
import { installStorage } from './storage-addon.ts';

/**
 * Installs what kubeadm and the add-ons would, at each start and after a restore. Users' admission rules apply to it.
 * They can delay an object, but never the start.
 */
export class ClusterSetup implements Disposable {
  readonly writes: RetriedWrites;
  private readonly spec: ClusterSpec;
  private webhookCalled: Deferred<void> = createDeferred();
  private marking: Disposable | undefined;

  constructor(clock: Clock, spec: ClusterSpec) {
    this.spec = spec;
    this.writes = new RetriedWrites(clock, (line) => spec.log?.(line));
  }

  readonly onWebhookCall = (): void => this.webhookCalled.resolve();

  /** Waits for a step, unless a webhook has been called. That may hang, so the step then goes on in the background. */
  async unlessWebhook(step: Promise<unknown>): Promise<void> {
    await Promise.race([step, this.webhookCalled.promise]);
  }

  /** The first step of a start or a restore. Earlier calls of webhooks no longer count. */
  installStorage(transport: Transport): Promise<void> {
    this.webhookCalled.resolve();
    this.webhookCalled = createDeferred();
    return this.unlessWebhook(this.writes.run("The lab's CSI driver", () => installStorage(createClient(transport))));
  }

  async installSystemObjects(transport: Transport, dnsIp: string): Promise<void> {
    this.marking?.dispose();
    this.marking = markControlPlane(transport, controlPlaneNode, this.writes);
    await this.install(transport, [...networkObjects(dnsIp, this.spec), adminBinding()]);
  }

  /** Call this when the nodes are ready, so that CoreDNS's pods find the node that they prefer. */
  installWorkloads(transport: Transport): Promise<void> {
    return this.install(transport, networkWorkloads());
  }

  private async install(transport: Transport, objects: readonly BuiltInObject[]): Promise<void> {
    if (this.spec.systemPods === false) return;
    const client = createClient(transport);
    await this.unlessWebhook(
      Promise.all(objects.map((object) => this.writes.run(object.title, () => object.createIfMissing(client)))),
    );
  }

  /** For a store whose content was replaced. */
  async reinstall(transport: Transport, dnsIp: string): Promise<void> {
    await this.installStorage(transport);
    await this.installSystemObjects(transport, dnsIp);
    await this.installWorkloads(transport);
  }

  dispose(): void {
    this.marking?.dispose();
    this.writes.dispose();
  }
}
