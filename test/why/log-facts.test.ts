import { expect, it } from 'vitest';
import { logFacts } from '../../src/why/log-facts.ts';

/** Of Node.js 20 and pg 8, shortened. */
const poolCrash = `Error: an earlier request has failed
node:events:502
      throw er; // Unhandled 'error' event
      ^

error: terminating connection due to administrator command
    at parseErrorMessage (/app/node_modules/pg-protocol/dist/parser.js:306:11)
Emitted 'error' event on BoundPool instance at:
    at Client.idleListener (/app/node_modules/pg-pool/index.js:62:10) {
  code: '57P01',
  client: Client {
        end: [
          [Function: bound onceWrapper] {
            listener: [Function (anonymous)]
          }
        ]
  }
}

Node.js v20.20.2
`;

it("finds the error of an unhandled event above the error's properties", () => {
  expect(logFacts(poolCrash)).toMatchObject({
    line: 'error: terminating connection due to administrator command',
    emitter: 'BoundPool',
  });
});

it('names no emitter if the log goes on', () => {
  const facts = logFacts(`${poolCrash}Error: no such table\n`);
  expect([facts.line, facts.emitter]).toEqual(['Error: no such table', undefined]);
});
