import {
  addAmounts,
  type Amounts,
  amountsList,
  hasReason,
  type ResourceQuota,
  sameAmounts,
  subtractAmounts,
} from '../../../../kubernetes/api/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import {
  type ChargeRequest,
  checkRequest,
  type LimitedResource,
  type RunningQuota,
  runningQuota,
} from './check-request.ts';

/** How often a charge is tried again after a Conflict. Kubernetes: checkQuotas' remainingRetries. */
const retries = 3;

/** Reads and writes quotas. */
export interface QuotaAccess {
  /** The newest state of a namespace's quotas, sorted by name. */
  quotasOf(namespace: string): readonly ResourceQuota[];
  /** Writes the status. Rejects with Conflict if somebody else has written it meanwhile. */
  updateStatus(quota: ResourceQuota): Promise<unknown>;
}

interface Waiter {
  readonly request: ChargeRequest;
  resolve(): void;
  reject(error: unknown): void;
}

/** The quotas before and after one request of a batch. */
interface Step {
  readonly call: ChargeRequest['call'];
  readonly before: readonly RunningQuota[];
  readonly after: readonly RunningQuota[];
}

/**
 * Charges requests to the quotas of their namespace. During a write, new requests wait. Then they are charged together,
 * with one write per quota. Kubernetes: admission/plugin/resourcequota, quotaEvaluator.
 */
export class Charges {
  private readonly access: QuotaAccess;
  private readonly clock: Clock;
  private readonly limited: readonly LimitedResource[];
  /** A write that loses against another one passes admission again, and must not pay again. */
  private readonly paid = new WeakMap<ChargeRequest['call'], Map<string, Amounts>>();
  private readonly waiting = new Map<string, Waiter[]>();

  constructor(access: QuotaAccess, clock: Clock, limited: readonly LimitedResource[]) {
    this.access = access;
    this.clock = clock;
    this.limited = limited;
  }

  /** Returns undefined if the request costs nothing. Throws or rejects if it does not fit. */
  charge(wish: ChargeRequest): Promise<void> | undefined {
    const request = { ...wish, paid: this.paid.get(wish.call) };
    const { namespace, dryRun } = request.call;
    const quotas = this.access.quotasOf(namespace);
    if (quotas.length === 0 && this.limited.length === 0) return undefined;
    if (!this.waiting.has(namespace)) {
      // No other request is waiting. If this one is refused or costs nothing, no write is needed.
      const running = quotas.map(runningQuota);
      if (checkRequest(running, request, this.limited, this.clock.nowMs()) === running || dryRun) return undefined;
    }
    return new Promise((resolve, reject) => this.enqueue(namespace, { request, resolve, reject }));
  }

  private enqueue(namespace: string, waiter: Waiter): void {
    const queue = this.waiting.get(namespace);
    if (queue !== undefined) {
      queue.push(waiter);
      return;
    }
    this.waiting.set(namespace, [waiter]);
    // Waits for the other requests of this turn of the event loop, to charge them together.
    queueMicrotask(() => void this.work(namespace));
  }

  private async work(namespace: string): Promise<void> {
    for (;;) {
      const batch = this.waiting.get(namespace) ?? [];
      if (batch.length === 0) break;
      this.waiting.set(namespace, []);
      try {
        await this.chargeBatch(namespace, this.access.quotasOf(namespace), batch, retries);
      } catch (error) {
        for (const waiter of batch) waiter.reject(error);
      }
    }
    this.waiting.delete(namespace);
  }

  /** Kubernetes: checkQuotas. A retry checks only the quotas whose write has failed. */
  private async chargeBatch(
    namespace: string,
    originals: readonly ResourceQuota[],
    batch: readonly Waiter[],
    retries: number,
  ): Promise<void> {
    const before: readonly RunningQuota[] = originals.map(runningQuota);
    let running = before;
    const nowMs = this.clock.nowMs();
    const charged: Waiter[] = [];
    const steps: Step[] = [];
    for (const waiter of batch) {
      try {
        const next = checkRequest(running, waiter.request, this.limited, nowMs);
        if (waiter.request.call.dryRun || changedQuotas(next, running).length === 0) waiter.resolve();
        else {
          charged.push(waiter);
          steps.push({ call: waiter.request.call, before: running, after: next });
          running = next;
        }
      } catch (error) {
        waiter.reject(error);
      }
    }
    if (charged.length === 0) return;
    const failed: string[] = [];
    let lastError: unknown;
    let isUncertain = false;
    await Promise.all(
      changedQuotas(running, before).map(async ({ quota, used }) => {
        try {
          await this.access.updateStatus({ ...quota, status: { ...quota.status, used: amountsList(used) } });
          for (const step of steps) this.notePayment(step, originals.indexOf(quota));
        } catch (error) {
          failed.push(quota.metadata.name);
          lastError = error;
          // After any other error, such as a timeout, the write may have happened.
          if (!hasReason(error, 'Conflict', 'NotFound')) isUncertain = true;
        }
      }),
    );
    if (failed.length === 0) for (const waiter of charged) waiter.resolve();
    else if (retries === 0 || isUncertain) for (const waiter of charged) waiter.reject(lastError);
    else {
      const again = this.access.quotasOf(namespace).filter(({ metadata }) => failed.includes(metadata.name));
      return this.chargeBatch(namespace, again, charged, retries - 1);
    }
  }

  private notePayment({ call, before, after }: Step, index: number): void {
    const [from, to] = [before[index], after[index]];
    if (from === undefined || to === undefined) return;
    const paid = this.paid.get(call) ?? new Map<string, Amounts>();
    const { name } = to.quota.metadata;
    paid.set(name, addAmounts(paid.get(name) ?? new Map(), subtractAmounts(to.used, from.used)));
    this.paid.set(call, paid);
  }
}

function changedQuotas(after: readonly RunningQuota[], before: readonly RunningQuota[]): readonly RunningQuota[] {
  return after.filter(({ used }, index) => !sameAmounts(used, before[index]?.used ?? used));
}
