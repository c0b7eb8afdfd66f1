import {
  type ByteDuplex,
  type Disposable,
  Emitter,
  isPortClosed,
  type Listen,
  type PortProblem,
  portProblemText,
  serverText,
  type TrustHold,
  trustHoldText,
} from '../../base/index.ts';
import { type Ipv4Range, rangesContain } from '../../formats/index.ts';
import type { Service } from '../../kubernetes/api/index.ts';
import type { PortClaim, World } from '../../platform/index.ts';
import { connectError, rangeContains } from '../../linux/kernel/net/index.ts';
import type { Network } from './network.ts';
import { forwardConnection } from './forward-connection.ts';
import { sourceRangesOf } from './proxy/service-ports.ts';

/** Each port is a socket of the real machine, which has only so many. */
const loadBalancerPortsMax = 256;

/** Why a load balancer does not serve a port. The reason is one word, for the Service's status. */
interface BalancerProblem {
  /** Undefined if the port is open nevertheless. */
  readonly reason: string | undefined;
  readonly message: string;
}

type SavePools = (ranges: readonly Ipv4Range[]) => Promise<void>;

interface Balancer {
  service: Service;
  readonly claims: Map<number, PortClaim>;
}

/**
 * The lab's cloud: for each Service of type LoadBalancer, it opens the Service's ports on the real machine's loopback,
 * and passes connections on to the node ports. Calls for one key must not overlap.
 */
export class LoadBalancers implements Disposable {
  readonly address = '127.0.0.1';
  private readonly changes = new Emitter<string>();
  /** Fires with the key of a Service when one of its ports has opened late, or has got another problem. */
  readonly onDidChange: Listen<string> = this.changes.event;
  private readonly world: Pick<World, 'clock'>;
  private readonly network: Network;
  private readonly balancers = new Map<string, Balancer>();
  /** The key of the Service that has each port, or waits for it. */
  private readonly owners = new Map<number, string>();
  private readonly savePools: SavePools | undefined;
  private readonly trustHold: TrustHold | undefined;
  /** The keys of the Services that wait for trust. */
  private readonly held = new Set<string>();
  private pools: readonly Ipv4Range[] = [];
  private announced: readonly Ipv4Range[] = [];
  private saving: Promise<void> = Promise.resolve();
  private isDisposed = false;

  constructor(world: LoadBalancers['world'], network: Network, savePools?: SavePools, trustHold?: TrustHold) {
    this.trustHold = trustHold;
    this.savePools = savePools;
    this.world = world;
    this.network = network;
  }

  /** Opens and closes ports until they are the Service's. Resolves with a problem or undefined for each of its ports. */
  async ensure(key: string, service: Service): Promise<readonly (BalancerProblem | undefined)[]> {
    if (this.trustHold?.isOn) return this.holdBack(key, service, this.trustHold);
    const balancer = this.balancers.get(key) ?? { service, claims: new Map<number, PortClaim>() };
    balancer.service = service;
    this.balancers.set(key, balancer);
    for (const port of balancer.claims.keys()) if (tcpPort(service, port) === undefined) this.close(balancer, port);
    const problems: (BalancerProblem | undefined)[] = [];
    for (const { port, protocol = 'TCP' } of service.spec.ports ?? [])
      problems.push(
        protocol === 'TCP'
          ? await this.open(key, balancer, port)
          : { reason: 'ProtocolNotSupported', message: 'it carries only TCP.' },
      );
    return problems;
  }

  /**
   * Connects to a load balancer, even if the real machine has refused to open its port. Without a key, it is the oldest
   * one with this port. Returns undefined if there is none.
   */
  dial(port: number, key: string | undefined = this.owners.get(port)): Promise<ByteDuplex> | undefined {
    const found = [...this.balancers].find(([name, { service }]) => name === (key ?? name) && tcpPort(service, port));
    return found && this.connect(found[1].service, port);
  }

  /** Why the computer does not give a load balancer this port for itself. */
  problemOf(port: number): PortProblem | undefined {
    return this.balancers.get(this.owners.get(port) ?? '')?.claims.get(port)?.problem;
  }

  /** Takes the ranges of MetalLB's pools, and those of them that are announced. Resolves when they are saved. */
  setPools(all: readonly Ipv4Range[], announced: readonly Ipv4Range[]): Promise<void> {
    this.pools = all;
    this.announced = announced;
    const save = (): Promise<void> | undefined => this.savePools?.(all);
    this.saving = this.saving.then(save, save);
    return this.saving;
  }

  /** True for an address of a pool, whether a Service has it or not. */
  isInPool(ip: string): boolean {
    return rangesContain(this.pools, ip);
  }

  /** Connects to an address of a pool from outside. No socket is opened for it. Rejects unless it is announced and in use. */
  dialPoolAddress(ip: string, port: number): Promise<ByteDuplex> {
    if (this.trustHold?.isOn || !rangesContain(this.announced, ip))
      return Promise.reject(connectError('EHOSTUNREACH', ip, port));
    return this.network.dialLoadBalancerIp(ip, port);
  }

  /** Closes the ports of a Service. Open connections go on. */
  remove(key: string): void {
    const balancer = this.balancers.get(key);
    if (balancer === undefined) return;
    for (const port of balancer.claims.keys()) this.close(balancer, port);
    this.balancers.delete(key);
  }

  dispose(): void {
    this.isDisposed = true;
    for (const key of this.balancers.keys()) this.remove(key);
  }

  /** A Service from an untrusted folder may not choose a port of the computer: it could pose as a database there. */
  private holdBack(key: string, service: Service, hold: TrustHold): readonly BalancerProblem[] {
    this.remove(key);
    if (!this.held.has(key)) void hold.released().then(() => this.held.delete(key) && this.changes.fire(key));
    this.held.add(key);
    return (service.spec.ports ?? []).map(() => ({ reason: 'WaitingForTrust', message: `${trustHoldText}.` }));
  }

  private async open(key: string, balancer: Balancer, port: number): Promise<BalancerProblem | undefined> {
    if (!this.owners.has(port)) {
      if (this.owners.size >= loadBalancerPortsMax) {
        const message = `${serverText('the lab opens at most {0} ports', loadBalancerPortsMax)}.`;
        return { reason: 'TooManyPorts', message };
      }
      const forward = (outside: ByteDuplex): void =>
        void forwardConnection(outside, this.world.clock, (isCheck) => this.connect(balancer.service, port, isCheck));
      balancer.claims.set(port, await this.network.computerPorts.claim(port, forward, () => this.changes.fire(key)));
      this.owners.set(port, key);
      if (this.isDisposed) this.close(balancer, port);
    }
    const problem = this.problemOf(port);
    const owner = this.owners.get(port) ?? key;
    if (owner !== key && !isPortClosed(problem))
      return { reason: 'PortInUse', message: `the Service ${owner} has it.` };
    if (problem === undefined) return undefined;
    const isForbidden = problem.cause === 'Reserved' || problem.cause === 'Privileged';
    const reason = isForbidden ? 'PortNotAllowed' : 'PortInUse';
    return { reason: isPortClosed(problem) ? reason : undefined, message: portProblemText(problem) };
  }

  private close({ claims }: Balancer, port: number): void {
    claims.get(port)?.dispose();
    claims.delete(port);
    this.owners.delete(port);
  }

  /** A Service with allocateLoadBalancerNodePorts: false has no node ports. */
  private connect(service: Service, port: number, isCheck = false): Promise<ByteDuplex> {
    const ranges = sourceRangesOf(service);
    const isAllowed = [this.address, this.network.machineIp].some((ip) =>
      ranges.some((each) => rangeContains(each, ip)),
    );
    if (ranges.length > 0 && !isAllowed) return Promise.reject(new Error('not in loadBalancerSourceRanges'));
    const nodePort = tcpPort(service, port)?.nodePort;
    if (nodePort) return this.network.dialNodePort(nodePort, isCheck);
    return this.network.dial(service.spec.clusterIP ?? '', port, isCheck ? 'check' : undefined);
  }
}

/**
 * Connects to a port of the ingress-nginx that has replaced the built-in controller, whose Service is then an alias
 * for it. Returns undefined if there is none, or if it has no node port.
 */
export function dialInstalledIngress(network: Network, port: number): Promise<ByteDuplex> | undefined {
  const [alias, target] = network.query(`lab-ingress.kube-system.svc.${network.clusterDomain}`, 'A').answers;
  if (alias?.type !== 'CNAME' || target?.type !== 'A') return undefined;
  const rules = network.nodes.flatMap((node) => node.rules.byIp.get(target.address) ?? []);
  const nodePort = rules.find((rule) => rule.port === port)?.nodePort;
  return nodePort === undefined ? undefined : network.dialNodePort(nodePort);
}

function tcpPort({ spec }: Service, number: number) {
  return spec.ports?.find(({ port, protocol = 'TCP' }) => port === number && protocol === 'TCP');
}
