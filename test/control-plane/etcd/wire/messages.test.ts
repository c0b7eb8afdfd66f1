import { describe, expect, it } from 'vitest';
import {
  Code,
  connectEtcd,
  decodeMessage,
  encodeMessage,
  enums,
  keyFromBytes,
  keyToBytes,
} from '../../../../src/control-plane/etcd/wire/index.ts';

describe("the table of etcd's messages", () => {
  it('gives the bytes that etcd sends', () => {
    const bytes = encodeMessage('Event', {
      type: enums.eventType.indexOf('delete'),
      kv: { key: keyToBytes('a\xff'), modRevision: 300n },
    });
    expect(Buffer.from(bytes).toString('hex')).toBe('080112070a0261ff18ac02');
    const { kv, prevKv } = decodeMessage('Event', bytes);
    expect([kv && keyFromBytes(kv.key), kv?.modRevision, kv?.version, prevKv]).toEqual(['a\xff', 300n, 0n, undefined]);
  });
});

describe('the client', () => {
  it('says that an etcd is unavailable if nobody listens', async () => {
    const client = connectEtcd({ endpoint: 'https://127.0.0.1:1' });
    await expect(client.status({})).rejects.toMatchObject({ code: Code.Unavailable });
    client.close();
  });
});
