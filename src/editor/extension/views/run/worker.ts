/** The thread in which a run builds, renders and writes, so that no project can block the extension. */
import { type MessagePort, parentPort } from 'node:worker_threads';
import { serveRuns } from './serve-runs.ts';

const port = parentPort as MessagePort;
const { send } = serveRuns({
  onMessage: (message) => port.postMessage(message),
  onCrash(error) {
    throw error; // it ends the thread
  },
});
port.on('message', send);
