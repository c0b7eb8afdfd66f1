import type { StoreStatus } from '../etcd/index.ts';
import type { Clock, Disk } from '../../platform/index.ts';
import { Journal, Moments } from './moments/index.ts';
import { RequestTraces } from './tracing/index.ts';

/** What the lab remembers of requests and changes. All API servers of a cluster share it, and it outlives them. */
export interface Records {
  readonly traces: RequestTraces;
  readonly moments: Moments;
}

export interface RecordsOptions {
  readonly clock: Clock;
  readonly status: () => StoreStatus;
  /** The folder where the moments are kept. Undefined: they end with the process. */
  readonly momentsDisk: Disk | undefined;
  readonly onProblem: (line: string) => void;
}

/** Makes empty records. The caller must stop their moments after the last API server. */
export function createRecords({ clock, status, momentsDisk, onProblem }: RecordsOptions): Records {
  const journal = momentsDisk && new Journal(momentsDisk, clock, onProblem);
  return { traces: new RequestTraces(clock), moments: new Moments({ clock, status, journal }) };
}
