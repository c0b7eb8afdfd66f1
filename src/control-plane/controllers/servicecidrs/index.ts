import {
  type Cidr,
  cidrContains,
  ipAddresses,
  parseCidr,
  parseIp,
  parseTime,
  type ServiceCIDR,
  serviceCidrs,
} from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import { type NewCondition, withTransitionTimes } from '../shared/conditions.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { addFinalizer, isDeletionCandidate, needsFinalizer, removeFinalizer } from '../shared/finalizers.ts';

const finalizer = 'networking.k8s.io/service-cidr-finalizer';
/** In this time, every API server learns that it may take no more addresses from a deleted range. */
const deletionGraceMs = 10_000;
const ready: NewCondition = { type: 'Ready', status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const terminating: NewCondition = {
  type: 'Ready',
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
};

/**
 * Marks ranges of Service addresses as ready, and keeps a deleted one while Services need it.
 * Kubernetes: pkg/controller/servicecidrs.
 */
export const startServiceCidrController: StartController = (context) => {
  const { client, clock, informers } = context;
  const loop = new ControlLoop(context);
  const resource = client.resource(serviceCidrs);
  const ranges = informers.informer(serviceCidrs);
  const addresses = informers.informer(ipAddresses);
  const addDeleted = (): void => {
    for (const { metadata } of ranges.lister.list()) if (metadata.deletionTimestamp) loop.queue.add(metadata.name);
  };
  const onChange = ({ metadata }: ServiceCIDR): void => {
    loop.queue.add(metadata.name);
    addDeleted();
  };
  loop.onWrite(ranges, onChange);
  loop.on(addresses, { onDelete: addDeleted });
  void addresses.waitForSync().then(() => loop.run(reconcile, { concurrency: 1 }));
  return loop;

  async function reconcile(name: string): Promise<ReconcileResult> {
    const range = ranges.lister.getByKey(name);
    if (range === undefined) return reconciled;
    if (needsFinalizer(range, finalizer)) await addFinalizer(resource, range, finalizer);
    else if (range.metadata.deletionTimestamp === undefined) await setCondition(range, ready);
    else if (isNeeded(range)) await setCondition(range, terminating);
    else if (isDeletionCandidate(range, finalizer)) {
      const waitMs = parseTime(range.metadata.deletionTimestamp) + deletionGraceMs - clock.nowMs();
      if (waitMs > 0) return { requeueAfterMs: waitMs };
      await removeFinalizer(resource, range, finalizer);
    }
    return reconciled;
  }

  /** True if it has the address of a Service, and no range that stays has it too. */
  function isNeeded(range: ServiceCIDR): boolean {
    const own = cidrsOf(range);
    const staying = ranges.lister.list(({ metadata }) => !metadata.deletionTimestamp).flatMap(cidrsOf);
    return addresses.lister.list().some(({ metadata }) => {
      const ip = parseIp(metadata.name);
      const has = (cidr: Cidr) => ip !== undefined && cidrContains(cidr, ip);
      const isOfService = metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === 'ipallocator.k8s.io';
      return isOfService && own.some(has) && !staying.some(has);
    });
  }

  async function setCondition(range: ServiceCIDR, condition: NewCondition): Promise<void> {
    const old = range.status?.conditions ?? [];
    if (old.some(({ type, status }) => type === condition.type && status === condition.status)) return;
    const others = old.filter(({ type }) => type !== condition.type);
    const conditions = [...others, ...withTransitionTimes([condition], old, clock.nowMs())];
    await unlessGone(resource.updateStatus({ ...range, status: { conditions } }));
  }
};

function cidrsOf({ spec }: ServiceCIDR): readonly Cidr[] {
  return (spec?.cidrs ?? []).flatMap((text) => parseCidr(text) ?? []);
}
