import { decodeText } from '../../../../src/base/index.ts';
import { reviveStoredValue } from '../../../../src/control-plane/apiserver/index.ts';
import { openDiskStore, type Store } from '../../../../src/control-plane/etcd/index.ts';
import { type NodeConfig, nodeConfigs } from '../../../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../../../src/kubernetes/client/index.ts';
import type { ClusterSpec } from '../../../../src/lab/cluster/cluster-spec.ts';
import type { Cluster } from '../../../../src/lab/cluster/index.ts';
import { subDisk } from '../../../../src/platform/index.ts';
import { createSimulatedWorld, type SimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { bootSimulatedLab } from '../../../support/simulated-lab.ts';
import { passUntil } from '../../../support/pass-until.ts';

/** A cluster in virtual time, on a disk that outlives it. */
export class NodeLab {
  readonly world: SimulatedWorld = createSimulatedWorld(1);
  /** What `drydock up` would print. */
  readonly log: string[] = [];
  cluster!: Cluster;
  /** The administrator's. */
  client!: Client;
  private store!: Store;
  private readonly spec: Partial<ClusterSpec>;

  constructor(spec: Partial<ClusterSpec>) {
    this.spec = spec;
  }

  advance(ms: number): Promise<void> {
    return this.world.clock.advance(ms);
  }

  /** Lets time pass until the promise settles. */
  passUntil<T>(promise: Promise<T>): Promise<T> {
    return passUntil(this.world.clock, promise, 600_000);
  }

  /** Runs a command line. Resolves with stdout and stderr. */
  async ssh(node: string, commandLine: string): Promise<string> {
    let text = '';
    const write = async (bytes: Uint8Array) => void (text += decodeText(bytes));
    const writer = { write, end: () => undefined, abort: () => undefined };
    const streams = { tty: false, stdout: writer, stderr: writer };
    const request = { commandLine, streams, signal: new AbortController().signal, language: undefined };
    await this.passUntil(Promise.resolve(this.cluster.kubelets.connectShell?.(node)(request)));
    return text;
  }

  async status(name: string): Promise<NodeConfig['status']> {
    return (await this.passUntil(this.client.resource(nodeConfigs).get({ name }))).status;
  }

  async repair(name: string): Promise<void> {
    await this.passUntil(this.client.resource(nodeConfigs).delete({ name }));
  }

  async start(): Promise<void> {
    const { world } = this;
    const log = (line: string) => void this.log.push(line);
    const disks = { volumesDisk: subDisk(world.disk, 'volumes'), undoDisk: subDisk(world.disk, 'before-restore') };
    const spec = { systemPods: true, ...disks, log, ...this.spec };
    this.store = await this.passUntil(openDiskStore({ disk: world.disk, revive: reviveStoredValue }));
    this.cluster = (await bootSimulatedLab(spec, { world, store: this.store })).cluster;
    this.client = createClient(this.cluster.adminTransport);
  }

  async stop(): Promise<void> {
    await this.passUntil(this.cluster.stop());
    await this.passUntil(this.store.close());
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }
}

/** Starts a lab, by default with two nodes. */
export async function startNodeLab(spec: Partial<ClusterSpec> = {}): Promise<NodeLab> {
  const lab = new NodeLab(spec);
  await lab.start();
  return lab;
}
