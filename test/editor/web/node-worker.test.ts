// @module-tag also-long
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { beforeAll, expect, it } from 'vitest';
import { decodeText } from '../../../src/base/index.ts';
import { WorkerOutput } from '../../../src/editor/web/processes/worker-output.ts';
import type { WebWorker } from '../../../src/platform/browser/bundles.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import * as sample from '../../support/gate-sample.ts';
import { buildNodeWorker, describeNodeWorker } from './node-worker-contract.ts';

/** Gives a thread of Node.js the globals of a web Worker. */
const webScope = `{
  const { parentPort } = await import('node:worker_threads');
  const listeners = { message: [], error: [], unhandledrejection: [] };
  const fire = (type, event) => [...listeners[type]].forEach((run) => run({ preventDefault() {}, ...event }));
  Object.assign(globalThis, {
    addEventListener: (type, run) => listeners[type].push(run),
    removeEventListener: (type, run) => listeners[type].splice(listeners[type].indexOf(run), 1),
    postMessage: (message) => parentPort.postMessage(message),
    reportError: (error) => fire('error', { error }),
  });
  parentPort.on('message', (data) => fire('message', { data }));
  globalThis.process.on('uncaughtException', reportError);
  globalThis.process.on('unhandledRejection', (reason, promise) => fire('unhandledrejection', { reason, promise }));
}`;

let scriptPath: string;
beforeAll(async () => {
  scriptPath = join(temporaryFolder(), 'node-worker.mjs');
  writeFileSync(scriptPath, webScope + (await buildNodeWorker()));
});

describeNodeWorker(
  () => {
    const thread = new Worker(scriptPath);
    const worker: WebWorker = {
      onmessage: null,
      onerror: null,
      postMessage: (message) => thread.postMessage(message),
      terminate: () => void thread.terminate(),
    };
    thread.on('message', (data) => worker.onmessage?.({ data }));
    thread.on('error', (error) => worker.onerror?.({ message: String(error), preventDefault() {} }));
    return worker;
  },
  'thread',
  sample,
);

it('bounds the output that nobody reads, says so, and goes on after a read', async () => {
  const output = new WorkerOutput();
  const mebibyte = new Uint8Array(2 ** 20);
  for (let count = 0; count < 100; count++) output.add(mebibyte);
  const kept = (await output.read()) ?? new Uint8Array();
  expect(decodeText(kept.subarray(8 * 2 ** 20))).toMatch(/^\ndrydock: Some output is left out.*\n$/);
  output.add(Uint8Array.of(1));
  expect(await output.read()).toEqual(Uint8Array.of(1));
});
