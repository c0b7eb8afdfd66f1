import {
  addAmounts,
  ageText,
  type Amounts,
  amountsOf,
  formatQuantity,
  type Node,
  type Pod,
  podLimits,
  podRequests,
  quantityMilliValue,
  quantityValue,
} from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';

/** The sums of requests and of limits. */
type RequestsAndLimits = readonly [requests: Amounts, limits: Amounts];

/** Writes the requests and limits of the node's pods: for each pod, and in total. Kubernetes: describeNodeResource. */
export function writeNodeResources(out: Description, { status }: Node, pods: readonly Pod[], nowMs: number): void {
  const own = amountsOf(status?.allocatable);
  const whole = own.size > 0 ? own : amountsOf(status?.capacity);
  const shares = (name: string, amounts: RequestsAndLimits) => amounts.map((each) => shareText(name, each, whole));
  let total: RequestsAndLimits = [new Map(), new Map()];
  const rows: (readonly string[])[] = [];
  for (const pod of pods) {
    const amounts: RequestsAndLimits = [podRequests(pod), podLimits(pod)];
    total = [addAmounts(total[0], amounts[0]), addAmounts(total[1], amounts[1])];
    const { namespace = '', name, creationTimestamp } = pod.metadata;
    // The empty column is upstream's.
    const start = [namespace, name, ''];
    rows.push([...start, ...shares('cpu', amounts), ...shares('memory', amounts), ageText(creationTimestamp, nowMs)]);
  }
  out.field(0, 'Non-terminated Pods', `(${pods.length} in total)`);
  const heads = ['CPU Requests', 'CPU Limits', 'Memory Requests', 'Memory Limits', 'Age'];
  out.table(1, ['Namespace', 'Name', '', ...heads], rows);
  out.line(0, 'Allocated resources:');
  out.line(1, '(Total limits may be over 100 percent, i.e., overcommitted.)');
  const names = [...whole.keys()].filter((name) => !/^(cpu|memory|ephemeral-storage|pods)$/.test(name)).sort();
  const isHuge = (name: string) => name.startsWith('hugepages-');
  const inShares = ['cpu', 'memory', 'ephemeral-storage', ...names.filter(isHuge)];
  const inNumbers = names.filter((name) => !isHuge(name));
  const totals = [
    ...inShares.map((name) => [name, ...shares(name, total)]),
    ...inNumbers.map((name) => [name, ...total.map((amounts) => amountText(name, amounts))]),
  ];
  out.table(1, ['Resource', 'Requests', 'Limits'], totals);
}

function amountText(name: string, amounts: Amounts): string {
  const quantity = amounts.get(name);
  return quantity === undefined ? '0' : formatQuantity(quantity);
}

/** An amount with its share of the whole, e.g. `100m (5%)`. */
function shareText(name: string, amounts: Amounts, whole: Amounts): string {
  const measure = name === 'cpu' ? quantityMilliValue : quantityValue;
  const text = amountText(name, amounts);
  const total = measure(amountText(name, whole));
  return `${text} (${total === 0 ? 0 : Math.trunc((measure(text) / total) * 100)}%)`;
}
