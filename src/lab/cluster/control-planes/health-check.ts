import type { Store } from '../../../control-plane/etcd/index.ts';

/** The load balancer checks the API servers this often. */
export const checkMs = 1000;
/** It takes an API server out after so many failed checks. */
const failedChecksMax = 2;
/** A check fails if a read has been under way for so many checks. Kubernetes: --etcd-readycheck-timeout, 2 s. */
const slowChecks = 2;

/** The load balancer's health check of one API server. It fails while the server's member is cut off or slow. */
export class HealthCheck {
  private readonly store: Store;
  private failedChecks = 0;
  /** For how many checks the read of `probe` has been under way. */
  private probeChecks: number | undefined;
  private isSlow = false;

  constructor(store: Store) {
    this.store = store;
  }

  get isPassing(): boolean {
    return this.failedChecks < failedChecksMax;
  }

  /** Without a quorum no server is better than another, so all pass: their errors say what is wrong. */
  run(hasQuorum: boolean, isReachable: boolean): void {
    if (hasQuorum) this.probe();
    else this.isSlow = false;
    this.failedChecks = hasQuorum && (!isReachable || this.isSlow) ? this.failedChecks + 1 : 0;
  }

  /** Call it when the server has started again. */
  reset(): void {
    this.failedChecks = 0;
  }

  /** Keeps one consistent read under way, and notes if it takes too long. Kubernetes: /readyz/etcd. */
  private probe(): void {
    if (this.probeChecks !== undefined) {
      if (++this.probeChecks >= slowChecks) this.isSlow = true;
      return;
    }
    this.probeChecks = 0;
    void Promise.allSettled([this.store.confirm?.()]).then(() => {
      if ((this.probeChecks ?? 0) < slowChecks) this.isSlow = false;
      this.probeChecks = undefined;
    });
  }
}
