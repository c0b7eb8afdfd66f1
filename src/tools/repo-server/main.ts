// Reads one request from its input, prints the stamps and the answer, and ends.
import { json } from 'node:stream/consumers';
import type { RenderRequest } from '../../kubernetes/api/index.ts';
import { collectGarbageAtExit } from '../../platform/real/garbage/index.ts';
import { answer } from './answer.ts';

const print = (value: unknown) => new Promise((done) => process.stdout.write(`${JSON.stringify(value)}\n`, done));

collectGarbageAtExit();
void json(process.stdin)
  .then((request) => answer(request as RenderRequest, print))
  .then(print)
  .then(() => process.exit(0));
