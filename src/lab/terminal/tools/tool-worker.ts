import { type MessagePort, parentPort } from 'node:worker_threads';
import { serveTools } from './serve-tools.ts';

/** The thread in which the terminal's tools run. */
serveTools(parentPort as MessagePort);
