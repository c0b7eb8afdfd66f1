import { amountsList, type ResourceQuota, sameAmounts } from '../../../api/index.ts';
import type { Clock } from '../../../world/index.ts';
import { type ChargeRequest, checkRequest, type LimitedResource, type RunningQuota, runningQuota } from './charge.ts';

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

/** A request that fits into its quotas and now waits for the write. */
interface Pending {
  readonly waiter: Waiter;
  settled: boolean;
}

/**
 * Charges requests to the quotas of their namespace. During a write, new requests wait. Then they are charged together,
 * with one write per quota. Kubernetes: admission/plugin/resourcequota, quotaEvaluator.
 */
export class Charges {
  private readonly access: QuotaAccess;
  private readonly clock: Clock;
  private readonly limited: readonly LimitedResource[];
  private readonly waiting = new Map<string, Waiter[]>();

  constructor(access: QuotaAccess, clock: Clock, limited: readonly LimitedResource[]) {
    this.access = access;
    this.clock = clock;
    this.limited = limited;
  }

  /** Returns undefined if the request costs nothing. Throws or rejects if it does not fit. */
  charge(request: ChargeRequest): Promise<void> | undefined {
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
        await this.chargeBatch(
          namespace,
          this.access.quotasOf(namespace),
          batch.map((waiter) => ({ waiter, settled: false })),
          retries,
        );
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
    batch: readonly Pending[],
    retries: number,
  ): Promise<void> {
    const before: readonly RunningQuota[] = originals.map(runningQuota);
    let running = before;
    const nowMs = this.clock.nowMs();
    const charged: Pending[] = [];
    for (const pending of batch) {
      if (pending.settled) continue;
      const { waiter } = pending;
      try {
        const next = checkRequest(running, waiter.request, this.limited, nowMs);
        if (
          waiter.request.call.dryRun ||
          next.every((quota, index) => sameAmounts(quota.used, running[index]?.used ?? quota.used))
        )
          settle(pending);
        else {
          charged.push(pending);
          running = next;
        }
      } catch (error) {
        pending.settled = true;
        waiter.reject(error);
      }
    }
    if (charged.length === 0) return;
    const changed = running.filter(({ used }, index) => !sameAmounts(used, before[index]?.used ?? used));
    const failed: string[] = [];
    let lastError: unknown;
    await Promise.all(
      changed.map(async ({ quota, used }) => {
        try {
          await this.access.updateStatus({ ...quota, status: { ...quota.status, used: amountsList(used) } });
        } catch (error) {
          failed.push(quota.metadata.name);
          lastError = error;
        }
      }),
    );
    if (failed.length === 0) {
      for (const pending of charged) settle(pending);
      return;
    }
    if (retries > 0)
      return this.chargeBatch(
        namespace,
        this.access.quotasOf(namespace).filter(({ metadata }) => failed.includes(metadata.name)),
        charged,
        retries - 1,
      );
    for (const pending of charged) {
      pending.settled = true;
      pending.waiter.reject(lastError);
    }
  }
}

function settle(pending: Pending): void {
  pending.settled = true;
  pending.waiter.resolve();
}
