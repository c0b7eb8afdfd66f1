import { createDeferred, type Deferred } from '../../../../base/index.ts';
import type { RunRequest } from '../../../../formats/messages/index.ts';
import { createRunHost, runProject } from '../../../../tools/project/run/index.ts';
import { createNodeMachine } from '../../../../tools/shared/index.ts';
import type { FromRunThread, RunThread, Variables } from '../../runtime/run-thread.ts';

/** The thread's side: does the runs that arrive, all on one host. `post` reaches the extension. */
export function serveRuns(post: (message: FromRunThread) => void, variables: Variables = {}): RunThread {
  const machine = createNodeMachine();
  const host = createRunHost({ ...machine, environment: { ...machine.environment, ...variables } });
  let stopping = new AbortController();
  let outdating = new AbortController();
  let answer: Deferred<unknown> | undefined;

  const run = async (request: RunRequest): Promise<void> => {
    stopping = new AbortController();
    outdating = new AbortController();
    const { signal } = stopping;
    const result = await runProject(host, request, {
      signal,
      outdated: outdating.signal,
      onEvent: (event) => post({ type: 'event', event }),
      async ask(question) {
        if (signal.aborted) return undefined;
        answer = createDeferred();
        post({ type: 'question', question });
        return answer.promise;
      },
    });
    post({ type: 'done', result });
  };
  const cancel = (): void => {
    stopping.abort();
    answer?.resolve(undefined);
  };

  return {
    send(message) {
      if (message.type === 'run') void run(message.request);
      else if (message.type === 'answer') answer?.resolve(message.value);
      else if (message.type === 'outdate') outdating.abort();
      else cancel();
    },
    terminate() {
      cancel();
      host.dispose();
    },
  };
}
