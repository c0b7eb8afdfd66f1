// Reads one request from its input, prints the stamps and the answer, and ends.
// --downloads allows remote repositories. --server-stamp prints only the stamp of one.
import { json } from 'node:stream/consumers';
import type { RenderRequest } from '../../../kubernetes/api/index.ts';
import { collectGarbageAtExit } from '../../../platform/real/garbage/index.ts';
import { limitMemory, realClock } from '../../../platform/real/index.ts';
import { answer, readServerStamp } from './answer.ts';

const residentBytesMax = 768 * 1024 ** 2;
const heartbeatMs = 1000;

const print = (value: unknown) => new Promise((done) => process.stdout.write(`${JSON.stringify(value)}\n`, done));

let lastHeartbeatMs: number | undefined;

/** An empty line tells the lab that a download goes on. */
function onProgress(): void {
  const nowMs = realClock.nowMs();
  if (lastHeartbeatMs === undefined) limitMemory(residentBytesMax);
  else if (Math.abs(nowMs - lastHeartbeatMs) < heartbeatMs) return;
  lastHeartbeatMs = nowMs;
  process.stdout.write('\n');
}

function serve(request: RenderRequest): Promise<unknown> {
  if (process.argv.includes('--server-stamp')) return readServerStamp(request.source, process.env, onProgress);
  return answer(request, print, process.argv.includes('--downloads') ? process.env : undefined, onProgress);
}

collectGarbageAtExit();
void json(process.stdin)
  .then((request) => serve(request as RenderRequest))
  .then(print)
  .then(() => process.exit(0));
