import type { RequestInfo, UserInfo } from '../attributes.ts';
import { systemMasters } from '../well-known-users.ts';
import type { FlowTicket } from './flow-control.ts';

/** Kubernetes: --max-requests-inflight, --max-mutating-requests-inflight. */
const readsMax = 400;
const writesMax = 200;

/** Two simple limits for servers without flow control. No request waits. Kubernetes: filters/maxinflight.go. */
export class MaxInFlight {
  private reads = 0;
  private writes = 0;

  begin(user: UserInfo, { verb }: RequestInfo): FlowTicket {
    const isRead = verb === 'get' || verb === 'list' || verb === 'watch';
    const isFull = isRead ? this.reads >= readsMax : this.writes >= writesMax;
    const isCounted = verb !== 'watch' && !isFull;
    if (isCounted) this.add(isRead, 1);
    let open = isCounted;
    return {
      flowSchemaUid: '',
      priorityLevelUid: '',
      admitted: !isFull || verb === 'watch' || user.groups.includes(systemMasters),
      retryAfterSeconds: 1,
      finish: () => {
        if (open) this.add(isRead, -1);
        open = false;
      },
    };
  }

  private add(isRead: boolean, change: 1 | -1): void {
    if (isRead) this.reads += change;
    else this.writes += change;
  }
}
