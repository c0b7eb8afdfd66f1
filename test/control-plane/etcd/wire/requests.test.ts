// @module-tag isolated
import { expect, it, vi } from 'vitest';
import { toPut } from '../../../../src/control-plane/etcd/wire/server/requests.ts';
import { collectGarbage } from '../../../heap.ts';

const keptOf = (value: Uint8Array) =>
  toPut({ key: Uint8Array.of(1), value, lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false })
    .value as Uint8Array;

it('keeps no memory of other messages alive with a small value', () => {
  const blocks = new Set<ArrayBufferLike>();
  for (let count = 0; count < 1000; count++) {
    blocks.add(keptOf(Buffer.from('x')).buffer);
    Buffer.allocUnsafe(4000); // as an answer does
  }
  expect([...blocks].reduce((sum, block) => sum + block.byteLength, 0)).toBeLessThan(20_000);
});

it('keeps a copy of each value, whatever its length', () => {
  const values = Array.from({ length: 300 }, (_, at) => new Uint8Array(at * 7).fill(at));
  const expected = values.map(String);
  const kept = values.map(keptOf);
  for (const value of values) value.fill(0);
  expect(kept.map(String)).toEqual(expected);
});

it('keeps at most 64 MiB alive for small values whose neighbours are gone, and shares again after them', async () => {
  const [small, filler] = [Uint8Array.of(1), new Uint8Array(1000)];
  const kept = Array.from({ length: 12_000 }, () => {
    for (let count = 0; count < 8; count++) keptOf(filler);
    return keptOf(small);
  });
  const bytesOf = (values: Uint8Array[]) =>
    [...new Set(values.map(({ buffer }) => buffer))].reduce((sum, block) => sum + block.byteLength, 0);
  expect(bytesOf(kept.splice(0))).toBeLessThanOrEqual(64 * 2 ** 20 + 12_000);
  await vi.waitFor(() => {
    collectGarbage();
    expect(keptOf(filler).buffer.byteLength).toBe(8192);
  }, 40_000);
});
