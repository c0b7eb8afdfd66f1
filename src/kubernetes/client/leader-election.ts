import { type Disposable, toDisposable } from '../../base/index.ts';
import { formatMicroTime, hasReason, type Lease, leases } from '../api/index.ts';
import type { Clock, Random } from '../../platform/index.ts';
import type { Client } from './client.ts';

/** One replica of a component. */
export interface Candidate {
  /** Each replica needs a different one. */
  readonly identity: string;
  /** How often it renews the lease. It tries to get it at least every 2 s, which is also the default, as upstream. */
  readonly retryMs?: number;
  /**
   * How often it renews the lease while that works. Such leaders of one clock renew together, so that etcd stores their
   * leases with one write. Default: each on its own, by retryMs.
   */
  readonly sharedRenewalMs?: number;
  /** Called when it starts or stops to lead. */
  readonly onLeading?: (isLeading: boolean) => void;
}

export interface LeaderElectionOptions extends Candidate {
  readonly client: Client;
  readonly clock: Clock;
  readonly random: Random;
  readonly namespace: string;
  /** The Lease's name, e.g. kube-scheduler. */
  readonly name: string;
  /** Starts the leader's work. When it loses the lease, the result is disposed and it becomes a candidate again. */
  readonly lead: () => Disposable;
}

const usualRetryMs = 2000;
/** Followers wait up to this factor longer, so that they don't all try at the same time. */
const jitterFactor = 1.2;

/**
 * Takes part in the election for a Lease. At most one candidate leads at a time. Other machines' clocks may be wrong,
 * so the age of a lease counts from the moment when we saw it change. Kubernetes: client-go tools/leaderelection.
 */
export function runLeaderElection(options: LeaderElectionOptions): Disposable {
  const { clock, identity, random, retryMs = usualRetryMs, sharedRenewalMs } = options;
  // Others may take a lease after leaseMs without renewal. A leader that can't renew for renewMs stops.
  const [leaseMs, renewMs] = [7.5 * retryMs, 5 * retryMs];
  const resource = options.client.resource(leases);
  const name = { namespace: options.namespace, name: options.name };
  let disposed = false;
  let timer: Disposable | undefined;
  let work: Disposable | undefined;
  let observed: Lease | undefined;
  let observedMs = 0;
  let renewedMs = 0;

  const observe = (lease: Lease) => {
    if (lease.metadata.resourceVersion === observed?.metadata.resourceVersion) return;
    observed = lease;
    observedMs = clock.elapsedMs();
  };
  const specFor = (old: Lease | undefined) => {
    const now = formatMicroTime(clock.nowMs());
    const same = old?.spec.holderIdentity === identity;
    return {
      holderIdentity: identity,
      leaseDurationSeconds: leaseMs / 1000,
      acquireTime: same ? (old.spec.acquireTime ?? now) : now,
      renewTime: now,
      leaseTransitions: (old?.spec.leaseTransitions ?? 0) + (old === undefined || same ? 0 : 1),
    };
  };
  /** Returns true if we hold the lease now. */
  const tryAcquireOrRenew = async (): Promise<boolean> => {
    let lease: Lease;
    try {
      lease = work !== undefined && observed !== undefined ? observed : await resource.get(name);
    } catch (error) {
      if (!hasReason(error, 'NotFound')) throw error;
      const spec = specFor(undefined);
      observe(await resource.create({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: name, spec }));
      return true;
    }
    observe(lease);
    const holder = lease.spec.holderIdentity ?? '';
    const heldMs = (lease.spec.leaseDurationSeconds ?? 0) * 1000;
    if (holder !== '' && holder !== identity && clock.elapsedMs() < observedMs + heldMs) return false;
    try {
      observe(await resource.update({ ...lease, spec: { ...lease.spec, ...specFor(lease) } }));
    } catch (error) {
      if (hasReason(error, 'Conflict', 'NotFound')) observe(await resource.get(name)); // for the next try
      throw error;
    }
    return true;
  };
  const stopLeading = () => {
    if (work === undefined) return;
    work.dispose();
    work = undefined;
    options.onLeading?.(false);
  };
  const step = async () => {
    const held = await tryAcquireOrRenew().catch(() => false); // the next step tries again
    if (disposed) return;
    if (held) {
      renewedMs = clock.elapsedMs();
      if (work === undefined) options.onLeading?.(true);
      work ??= options.lead();
    } else if (work !== undefined && clock.elapsedMs() - renewedMs >= renewMs) stopLeading();
    else if (work !== undefined && observed?.spec.holderIdentity !== identity) stopLeading();
    const delayMs = work === undefined ? Math.min(retryMs, usualRetryMs) * (1 + jitterFactor * random.next()) : retryMs;
    timer =
      held && sharedRenewalMs !== undefined
        ? scheduleTogether(clock, sharedRenewalMs, () => void step())
        : clock.schedule(delayMs, () => void step());
  };

  void step();
  return toDisposable(() => {
    disposed = true;
    timer?.dispose();
    const mine = work !== undefined && observed?.spec.holderIdentity === identity ? observed : undefined;
    stopLeading();
    if (mine === undefined) return;
    // Release the lease, so that the next leader does not have to wait. Kubernetes: ReleaseOnCancel.
    const spec = { ...mine.spec, leaseDurationSeconds: 1, holderIdentity: '' };
    resource.update({ ...mine, spec }).catch(() => undefined); // it expires anyway
  });
}

/** The renewals that wait for the same timer. */
const rounds = new WeakMap<Clock, { readonly runs: Set<() => void>; readonly timer: Disposable }>();

/** Runs after the delay, or earlier with the others that wait already. */
function scheduleTogether(clock: Clock, delayMs: number, run: () => void): Disposable {
  const round = rounds.get(clock) ?? {
    runs: new Set<() => void>(),
    timer: clock.schedule(delayMs, () => {
      rounds.delete(clock);
      for (const each of round.runs) each();
    }),
  };
  rounds.set(clock, round);
  round.runs.add(run);
  return toDisposable(() => {
    round.runs.delete(run);
    if (round.runs.size > 0 || rounds.get(clock) !== round) return;
    round.timer.dispose();
    rounds.delete(clock);
  });
}
