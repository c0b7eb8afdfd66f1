import type { RunThread, RunThreadListener, Variables } from '../extension/runtime/run-thread.ts';

/** Like startRunWorker, but in this thread, because only it reaches the tab's files and labs. */
export function serveRunsInThread(variables: Variables, listener: RunThreadListener): RunThread {
  const { onCrash } = listener;
  const loading = import('../extension/views/run/serve-runs.ts').then(({ serveRuns }) =>
    serveRuns(listener, variables),
  );
  return {
    send: (message) => void loading.then((runs) => runs.send(message)).catch(onCrash),
    terminate: () => void loading.then((runs) => runs.terminate()).catch(onCrash),
  };
}
