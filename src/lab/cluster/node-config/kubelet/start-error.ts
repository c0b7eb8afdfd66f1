import { messageOf } from '../../../../base/index.ts';

/** Why the kubelet's service has failed at its start, in the words of the kubelet or of systemd. */
export class StartError extends Error {
  /** The file with the mistake. */
  readonly file: string | undefined;
  /** As systemd shows it. With `resources`, no process was started. */
  readonly status: '1/FAILURE' | '203/EXEC' | 'resources';

  constructor(message: string, file?: string, status: StartError['status'] = '1/FAILURE') {
    super(message);
    this.file = file;
    this.status = status;
  }
}

/** Does a step of the start. Its error becomes a StartError with this prefix, as Go wraps errors. */
export function wrapping<T>(prefix: string, file: string | undefined, step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw new StartError(prefix + messageOf(error), file);
  }
}
