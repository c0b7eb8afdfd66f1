// Reads one request from its input, prints the answer, and ends.
import { json } from 'node:stream/consumers';
import type { RenderRequest } from '../api/index.ts';
import { answer } from './answer.ts';

void json(process.stdin)
  .then((request) => answer(request as RenderRequest))
  .then((output) => process.stdout.write(JSON.stringify(output), () => process.exit(0)));
