import { jsonEqual } from '../../../base/index.ts';
import { type Node, type Pod, quantityMilliValue, quantityValue } from '../../../kubernetes/api/index.ts';
import type { AffinityTerm } from './affinity-terms.ts';
import type { HostPort, PlacedPod, PodInfo } from './pod-info.ts';
import { PodCounters } from './pod-counters.ts';
import { divide, type Domains, Tally } from './domain-counts.ts';
import { withRoomFor } from './columns.ts';
import { LoadScores } from './load-scores.ts';
import type { Numbers } from './number-pool.ts';

/**
 * The cluster as the scheduler sees it. Each node has a row, and each pod updates it. Each column is a plain array,
 * which makes a pass over all nodes fast. A pod counts as soon as the scheduler has chosen its node ("assumed").
 * Kubernetes: scheduler/backend/cache and its snapshot.
 */
export class NodeTable {
  private readonly usedRows: number[] = [];
  private rowNumbers: Numbers | undefined;
  readonly nodes: Node[] = [];
  readonly allocatableCpuMilli: number[] = [];
  readonly allocatableMemoryBytes: number[] = [];
  readonly allocatableEphemeralBytes: number[] = [];
  readonly allocatablePods: number[] = [];
  readonly requestedCpuMilli: number[] = [];
  readonly requestedMemoryBytes: number[] = [];
  readonly requestedEphemeralBytes: number[] = [];
  readonly nonZeroCpuMilli: number[] = [];
  readonly nonZeroMemoryBytes: number[] = [];
  /** What is allocatable and not requested, rounded down and cut to 32 bits. A new node may replace these arrays. */
  freeCpuMilli: Int32Array = new Int32Array(0);
  freeMebibytes: Int32Array = new Int32Array(0);
  freePods: Int32Array = new Int32Array(0);
  readonly allocatableOther: (ReadonlyMap<string, number> | undefined)[] = [];
  readonly requestedOther: (Map<string, number> | undefined)[] = [];
  readonly hostPorts: (HostPort[] | undefined)[] = [];
  private readonly pods: PlacedPod[][] = [];
  /** The different affinity terms of the placed pods, and where the pods with each term are. By the term's key. */
  readonly terms = new Map<string, { readonly term: AffinityTerm; readonly owners: Tally }>();
  readonly counters: PodCounters;
  readonly loadScores = new LoadScores();
  /** How many nodes have taints, and how many are cordoned. At 0 the plugins can skip their checks. */
  taintedCount = 0;
  unschedulableCount = 0;
  /** The names of the nodes by row. A name in this list never changes: when a row is reused, there is a new list. */
  names: string[] = [];
  private readonly imageColumns = new Map<string, ImageColumn>();
  private readonly knownDomains = new Map<string, Domains>();
  private readonly rowByName = new Map<string, number>();
  private readonly placed = new Map<string, PlacedPod>();
  /** Pods whose node does not exist (yet), by node name. */
  private readonly homeless = new Map<string, Map<string, PodInfo>>();
  /** How many placed pods have each priority. */
  private readonly priorities = new Map<number, number>();
  private readonly freeRows: number[] = [];

  constructor() {
    this.counters = new PodCounters(() => this.placed.values());
  }

  /** The rows in use, from the lowest to the highest, as `valuesAt` needs them. */
  get rows(): Numbers {
    return (this.rowNumbers ??= Int32Array.from(this.usedRows).sort());
  }

  get nodeCount(): number {
    return this.usedRows.length;
  }

  /** How many pods have a node. */
  get placedCount(): number {
    return this.placed.size;
  }

  rowOf(nodeName: string): number | undefined {
    return this.rowByName.get(nodeName);
  }

  node(row: number): Node {
    return this.nodes[row] as Node;
  }

  podsOn(row: number): readonly PodInfo[] {
    return this.pods[row]?.map(({ info }) => info) ?? [];
  }

  podCountOn(row: number): number {
    return this.pods[row]?.length ?? 0;
  }

  label(row: number, key: string): string | undefined {
    return this.nodes[row]?.metadata.labels?.[key];
  }

  /**
   * The nodes, divided by a label or by another value. Use a different key for each function: the result is kept until
   * a node is added or removed, or its labels or taints change.
   */
  domains(key: string, valueAt = (row: number) => this.label(row, key)): Domains {
    let domains = this.knownDomains.get(key);
    if (domains === undefined) {
      if (this.knownDomains.size >= columnsMax) this.forgetDomains();
      domains = divide(this.usedRows, this.nodes.length, valueAt);
      this.knownDomains.set(key, domains);
    }
    return domains;
  }

  /** Which nodes have an image. It is kept up to date from now on. */
  imageColumn(image: string): Readonly<ImageColumn> {
    let column = this.imageColumns.get(image);
    if (column === undefined) {
      if (this.imageColumns.size >= columnsMax) this.imageColumns.clear();
      column = { bytes: this.nodes.map(() => 0), holders: 0 };
      for (const row of this.rows) setImage(column, image, row, this.nodes[row]);
      this.imageColumns.set(image, column);
    }
    return column;
  }

  /** Adds or updates a node. */
  setNode(node: Node): void {
    let row = this.rowByName.get(node.metadata.name);
    const isNew = row === undefined;
    if (row === undefined) {
      row = this.freeRows.pop() ?? this.nodes.length;
      this.rowByName.set(node.metadata.name, row);
      if (row < this.names.length) this.names = [...this.names];
      this.names[row] = node.metadata.name;
      this.usedRows.push(row);
      this.rowNumbers = undefined;
      this.requestedCpuMilli[row] = this.requestedMemoryBytes[row] = this.requestedEphemeralBytes[row] = 0;
      this.nonZeroCpuMilli[row] = this.nonZeroMemoryBytes[row] = 0;
      for (const name of ['freeCpuMilli', 'freeMebibytes', 'freePods'] as const)
        this[name] = withRoomFor(this[name], row);
      this.requestedOther[row] = this.hostPorts[row] = undefined;
      this.pods[row] = [];
    }
    const allocatable = node.status?.allocatable ?? node.status?.capacity ?? {};
    const before = isNew ? undefined : this.nodes[row];
    this.taintedCount += Number(isTainted(node)) - Number(isTainted(before));
    this.unschedulableCount += Number(node.spec.unschedulable === true) - Number(before?.spec.unschedulable === true);
    if (
      isNew ||
      !jsonEqual(before?.metadata.labels, node.metadata.labels) ||
      !jsonEqual(before?.spec.taints, node.spec.taints)
    )
      this.forgetDomains();
    if (isNew || before?.status?.images !== node.status?.images)
      for (const [image, column] of this.imageColumns) setImage(column, image, row, node);
    this.nodes[row] = node;
    this.allocatableCpuMilli[row] = milli(allocatable['cpu']);
    this.allocatableMemoryBytes[row] = whole(allocatable['memory']);
    this.allocatableEphemeralBytes[row] = whole(allocatable['ephemeral-storage']);
    this.allocatablePods[row] = whole(allocatable['pods']);
    this.allocatableOther[row] = otherOf(allocatable);
    this.countFree(row);
    const waiting = this.homeless.get(node.metadata.name);
    if (waiting === undefined) return;
    this.homeless.delete(node.metadata.name);
    for (const info of waiting.values()) this.addPod(info, node.metadata.name);
  }

  removeNode(name: string): void {
    const row = this.rowByName.get(name);
    if (row === undefined) return;
    const pods = this.podsOn(row);
    for (const info of pods) this.removePod(info.key);
    this.rowByName.delete(name);
    this.usedRows.splice(this.usedRows.indexOf(row), 1);
    this.rowNumbers = undefined;
    this.freeRows.push(row);
    this.forgetDomains();
    for (const [image, column] of this.imageColumns) setImage(column, image, row, undefined);
    this.taintedCount -= Number(isTainted(this.nodes[row]));
    this.unschedulableCount -= Number(this.nodes[row]?.spec.unschedulable === true);
    for (const info of pods) this.addPod(info, name);
  }

  /** Adds a pod to a node. Removes its older version first, on whichever node that is. */
  addPod(info: PodInfo, nodeName: string): void {
    this.removePod(info.key);
    const row = this.rowByName.get(nodeName);
    if (row === undefined) {
      const waiting = this.homeless.get(nodeName);
      if (waiting === undefined) this.homeless.set(nodeName, new Map([[info.key, info]]));
      else waiting.set(info.key, info);
      return;
    }
    const placed = { info, row };
    this.placed.set(info.key, placed);
    this.pods[row]?.push(placed);
    this.account(row, info, 1);
    for (const port of info.hostPorts) (this.hostPorts[row] ??= []).push(port);
    this.count(placed, 1);
  }

  removePod(key: string): void {
    const placed = this.placed.get(key);
    if (placed === undefined) {
      for (const waiting of this.homeless.values()) if (waiting.delete(key)) return;
      return;
    }
    const { row, info } = placed;
    this.placed.delete(key);
    this.pods[row]?.splice(this.pods[row].lastIndexOf(placed), 1);
    this.account(row, info, -1);
    for (const port of info.hostPorts) {
      const ports = this.hostPorts[row] ?? [];
      ports.splice(
        ports.findIndex((other) => samePort(other, port)),
        1,
      );
    }
    this.count(placed, -1);
  }

  /** Replaces a pod by a newer version that needs the same room. */
  replacePod(placed: PlacedPod, pod: Pod, selectorsMayDiffer: boolean): void {
    const old = placed.info;
    placed.info = { ...old, pod };
    if (selectorsMayDiffer) this.counters.recount(placed, old);
  }

  /** The row of a pod. Returns undefined if the pod is not on a known node. */
  placeOf(key: string): PlacedPod | undefined {
    return this.placed.get(key);
  }

  /** False if a pod of this priority can't find a victim on any node. */
  hasPriorityBelow(priority: number): boolean {
    for (const other of this.priorities.keys()) if (other < priority) return true;
    return false;
  }

  private forgetDomains(): void {
    for (const domains of this.knownDomains.values()) domains.isStale = true;
    this.knownDomains.clear();
  }

  private count(placed: PlacedPod, by: 1 | -1): void {
    this.counters.change(placed, by);
    for (const term of placed.info.affinityTerms) {
      const known = this.terms.get(term.key) ?? { term, owners: new Tally() };
      known.owners.add(placed.row, by);
      if (known.owners.total === 0) this.terms.delete(term.key);
      else this.terms.set(term.key, known);
    }
  }

  private countFree(row: number): void {
    this.loadScores.forget(row);
    this.freeCpuMilli[row] = freeOf(this.allocatableCpuMilli[row], this.requestedCpuMilli[row]);
    this.freeMebibytes[row] = freeOf(this.allocatableMemoryBytes[row], this.requestedMemoryBytes[row], 2 ** 20);
    this.freePods[row] = freeOf(this.allocatablePods[row], this.podCountOn(row));
  }

  private account(row: number, info: PodInfo, sign: 1 | -1): void {
    const { requests, priority } = info;
    const peers = (this.priorities.get(priority) ?? 0) + sign;
    if (peers === 0) this.priorities.delete(priority);
    else this.priorities.set(priority, peers);
    const add = (column: number[], amount: number) => (column[row] = changed(column[row], sign, amount));
    add(this.requestedCpuMilli, requests.cpuMilli);
    add(this.requestedMemoryBytes, requests.memoryBytes);
    add(this.requestedEphemeralBytes, requests.ephemeralBytes);
    add(this.nonZeroCpuMilli, info.nonZeroCpuMilli);
    add(this.nonZeroMemoryBytes, info.nonZeroMemoryBytes);
    this.countFree(row);
    if (requests.other === undefined) return;
    const other = (this.requestedOther[row] ??= new Map());
    for (const [name, value] of requests.other) other.set(name, changed(other.get(name), sign, value));
  }
}

/** One image on all nodes. */
export interface ImageColumn {
  /** Its size by row, 0 if the node lacks it. */
  readonly bytes: number[];
  /** How many nodes have it. */
  holders: number;
}

function setImage(column: ImageColumn, image: string, row: number, node: Node | undefined): void {
  const bytes = node?.status?.images?.find(({ names }) => names?.includes(image) === true)?.sizeBytes ?? 0;
  column.holders += Number(bytes > 0) - Number((column.bytes[row] ?? 0) > 0);
  column.bytes[row] = bytes;
}

/** How many images, and how many ways to divide the nodes, are kept. */
const columnsMax = 256;

/** A larger request counts as this one, 64 TiB. Otherwise a sum would be rounded, and stay wrong after the pod has left. */
const amountMax = 2 ** 46;

const changed = (sum: number | undefined, sign: 1 | -1, amount: number) =>
  (sum ?? 0) + sign * Math.min(amount, amountMax);
const freeOf = (allocatable = 0, requested = 0, unit = 1) =>
  Math.max(-(2 ** 31), Math.min(2 ** 31 - 1, Math.floor((allocatable - requested) / unit)));
const isTainted = (node: Node | undefined) => (node?.spec.taints?.length ?? 0) > 0;
const milli = (text: string | undefined) => (text === undefined ? 0 : quantityMilliValue(text));
const whole = (text: string | undefined) => (text === undefined ? 0 : quantityValue(text));
const plain: ReadonlySet<string> = new Set(['cpu', 'memory', 'ephemeral-storage', 'pods']);
const samePort = (a: HostPort, b: HostPort) => a.port === b.port && a.protocol === b.protocol && a.ip === b.ip;

function otherOf(allocatable: Readonly<Record<string, string>>): ReadonlyMap<string, number> | undefined {
  let other: Map<string, number> | undefined;
  for (const name in allocatable) if (!plain.has(name)) (other ??= new Map()).set(name, whole(allocatable[name]));
  return other;
}
