import { parseDuration } from '../../formats/index.ts';
import type { Fault, StoppableComponent } from '../../kubernetes/api/index.ts';
import { type Pressure, pressures } from '../../nodes/kubelet/index.ts';
import type { Trouble } from '../../nodes/network/index.ts';

/** Something never arrives. */
export const lost = Number.POSITIVE_INFINITY;
/** How much later a pod answers if it requests no CPU and its node has none left. Most probes wait for 1 s. */
const starvedMs = 5_000;

/** A fault that is active now, and the pods that it slows down. */
export interface ActiveFault {
  readonly spec: Fault['spec'];
  /** Addresses of pods. For PodStuck: of that pod. For CPUPressure: of the pods that get no CPU. */
  readonly podIps: ReadonlySet<string>;
}

/** Everything that is broken now: the sum of all active faults. */
export interface Damage {
  /** Stopped components of the control plane. */
  readonly components: ReadonlySet<string>;
  isStopped(node: string): boolean;
  isKubeletStopped(node: string): boolean;
  isProxyStopped(node: string): boolean;
  pressuresOf(node: string): readonly Pressure[];
  /** How much longer the way between a node and the control plane is, in milliseconds. lost: it is cut. */
  controlDelayMs(node: string): number;
  /** Undefined if the network is whole. */
  readonly network: Trouble | undefined;
}

/** Adds up faults. Pure. Returns noDamage if there are none. */
export function damageOf(faults: readonly ActiveFault[]): Damage {
  return faults.length === 0 ? noDamage : sumOf(faults);
}

function sumOf(faults: readonly ActiveFault[]): Damage {
  const has = (node: string, type: Fault['spec']['type'], component?: StoppableComponent) =>
    faults.some(({ spec }) => spec.type === type && spec.node === node && spec.component === component);
  const wires = faults.filter(({ spec: { type } }) => type === 'NetworkCut' || type === 'NetworkSlow');
  const wiresOf = (from: string, to: string | undefined) =>
    wires.filter(({ spec: { node, peer } }) => (node === from && peer === to) || (node === to && peer === from));
  const delayMs = (from: string, to: string | undefined) =>
    wiresOf(from, to).reduce(
      (sumMs, { spec }) => sumMs + (spec.type === 'NetworkCut' ? lost : parseDuration(spec.latency ?? '0s')),
      0,
    );
  const slowPods = faults.filter(({ podIps }) => podIps.size > 0);
  const network: Trouble = {
    linkDelayMs: delayMs,
    linkLoss: (from, to) =>
      1 - wiresOf(from, to).reduce((kept, { spec }) => kept * (1 - (spec.lossPercent ?? 0) / 100), 1),
    readDelayMs(ip) {
      const found = slowPods.filter(({ podIps }) => podIps.has(ip));
      return found.length === 0 ? 0 : found.some(({ spec }) => spec.type === 'PodStuck') ? lost : starvedMs;
    },
  };
  return {
    components: new Set(
      faults.flatMap(({ spec }) => (spec.component === undefined || spec.node !== undefined ? [] : spec.component)),
    ),
    isStopped: (node) => has(node, 'NodeStopped'),
    isKubeletStopped: (node) => has(node, 'ComponentStopped', 'kubelet'),
    isProxyStopped: (node) => has(node, 'ComponentStopped', 'kube-proxy'),
    pressuresOf: (node) => pressures.filter((type) => has(node, type)),
    controlDelayMs: (node) => delayMs(node, undefined),
    network: wires.some(({ spec }) => spec.peer !== undefined) || slowPods.length > 0 ? network : undefined,
  };
}

/** Nothing is broken. */
export const noDamage: Damage = sumOf([]);
