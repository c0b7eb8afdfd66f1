import { createDeferred, type Deferred } from '../../../../base/index.ts';
import type { RunQuestion, RunRequest, TrialRequest } from '../../../../formats/messages/index.ts';
import { createHostFor, type RunHost, runProject } from '../../../../project/run/index.ts';
import { createNodeMachine } from '../../../../tools/shared/index.ts';
import type { RunThread, RunThreadListener, Variables } from '../../runtime/run-thread.ts';

/** The thread's side: does the runs that arrive, with one host for each cluster, and the trials. The listener is the extension. */
export function serveRuns({ onMessage: post, onCrash }: RunThreadListener, variables: Variables = {}): RunThread {
  const own = createNodeMachine();
  const machine = { ...own, environment: { ...own.environment, ...variables } };
  const hosts = new Map<string | undefined, RunHost>();
  let stopping = new AbortController();
  let outdating = new AbortController();
  let answer: Deferred<unknown> | undefined;

  const begin = () => {
    stopping = new AbortController();
    const { signal } = stopping;
    const ask = async (question: RunQuestion): Promise<unknown> => {
      if (signal.aborted) return undefined;
      answer = createDeferred();
      post({ type: 'question', question });
      return answer.promise;
    };
    return { signal, ask };
  };
  const run = async (request: RunRequest): Promise<void> => {
    outdating = new AbortController();
    const options = begin();
    const host = hosts.get(request.context) ?? (await createHostFor(machine, request.context));
    hosts.set(request.context, host);
    const result = await runProject(host, request, {
      ...options,
      onWriting: () => post({ type: 'writing' }),
      outdated: outdating.signal,
      onEvent: (event) => post({ type: 'event', event }),
    });
    post({ type: 'done', result });
  };
  const runTrial = async (request: TrialRequest): Promise<void> => {
    const options = begin();
    const trials = await import('../../../../project/trial/index.ts');
    const result = await trials.runTrial({ machine, startLab: trials.createTrialLabStarter(machine) }, request, {
      ...options,
      onEvent: (event) => post({ type: 'trial-event', event }),
    });
    post({ type: 'trial-done', result });
  };
  const cancel = (): void => {
    stopping.abort();
    answer?.resolve(undefined);
  };

  return {
    send(message) {
      if (message.type === 'run') run(message.request).catch(onCrash);
      else if (message.type === 'trial') runTrial(message.request).catch(onCrash);
      else if (message.type === 'answer') answer?.resolve(message.value);
      else if (message.type === 'outdate') outdating.abort();
      else cancel();
    },
    terminate() {
      cancel();
      for (const host of hosts.values()) host.dispose();
    },
  };
}
