/** The thread in which a run builds, renders and writes, so that no project can block the extension. */
import { type MessagePort, parentPort } from 'node:worker_threads';
import { serveRuns } from './serve-runs.ts';

const port = parentPort as MessagePort;
port.on('message', serveRuns((message) => port.postMessage(message)).send);
