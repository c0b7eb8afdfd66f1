import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeMessage, encodeMessage } from '../../../../src/control-plane/etcd/wire/descriptors.ts';
import { type MessageName, messages, methods } from '../../../../src/control-plane/etcd/wire/messages.ts';
import { encodeResponse } from '../../../../src/control-plane/etcd/wire/server/encode-response.ts';

const id = fc.constantFrom(0n, 1n, 2n ** 64n - 1n);
const revision = fc.oneof(
  fc.bigInt(0n, 20_000n),
  fc.bigInt(0n, BigInt(Number.MAX_SAFE_INTEGER)),
  fc.constantFrom(127n, 128n, 16_383n, 16_384n, 2n ** 31n, 2n ** 32n),
);
const header = fc.record({ clusterId: id, memberId: id, raftTerm: id, revision });

it('a response with only a header says the same as one that the library encodes', () =>
  fc.assert(
    fc.property(header, (header) => {
      const bytes = encodeResponse('PutResponse', { header });
      const expected = encodeMessage('PutResponse', { header });
      expect([bytes[0], bytes.readUInt32BE(1), bytes.length]).toEqual([0, expected.length, 5 + expected.length]);
      expect(decodeMessage('PutResponse', bytes.subarray(5))).toEqual(decodeMessage('PutResponse', expected));
    }),
    { seed: 1, numRuns: 1000 },
  ));

it('every response has its header in the first field, where the short way puts it', () => {
  const names: MessageName[] = Object.values(methods).map(([, , response]) => response);
  for (const name of names) expect(messages[name]).toMatch(/^header:ResponseHeader=1\b/);
});
