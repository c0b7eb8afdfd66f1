import { MessageChannel } from 'node:worker_threads';
import { createReleaseRunner } from '../../../../../src/editor/extension/editing/releases/release-thread.ts';
import { serveReleaseJobs } from '../../../../../src/editor/extension/editing/releases/serve-jobs.ts';

/** The jobs run in this thread, but their messages are cloned as between two. */
export const runJob = createReleaseRunner(
  () => {
    const { port1, port2 } = new MessageChannel();
    serveReleaseJobs(port2);
    port2.unref();
    return Object.assign(port1, { terminate: async () => port1.close() }) as never;
  },
  { schedule: () => ({ dispose: () => undefined }) },
);
