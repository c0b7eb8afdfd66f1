import { createMutex, messageOf } from '../../base/index.ts';
import { StoreError } from '../../control-plane/etcd/index.ts';

type Closer = () => Promise<void> | void;

/** Is called for each part that is open, with how to close it. */
export type OnOpen = (close: Closer) => void;

/** The cluster's data is damaged. */
export class DamagedDataError extends Error {
  /** Says which file is damaged, where, and what is lost. */
  readonly report: string;
  constructor(report: string) {
    super(
      `The cluster's data is damaged: ${report}. To start with everything that can be read, run the same drydock up command with --salvage`,
    );
    this.report = report;
  }
}

/** Opens the parts of a host. If one fails, those before it are closed. */
export async function openInOrder<T>(open: (onOpen: OnOpen) => Promise<T>): Promise<T & { stop(): Promise<void> }> {
  const closers: Closer[] = [];
  const inTurn = createMutex();
  /** Closes what was opened, the last first, also after a failure. A second call waits for the first. */
  const stop = () =>
    inTurn(async () => {
      const errors: unknown[] = [];
      for (let close = closers.pop(); close !== undefined; close = closers.pop()) {
        try {
          await close();
        } catch (error) {
          errors.push(error);
        }
      }
      if (errors.length > 0) throw new AggregateError(errors, errors.map(messageOf).join('; '));
    });
  try {
    return { ...(await open((close) => closers.push(close))), stop };
  } catch (error) {
    await stop().catch(() => undefined); // the first error is the one to report
    throw error instanceof StoreError && error.code === 'corrupt' ? new DamagedDataError(error.message) : error;
  }
}
