// @module-tag isolated
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { ContainerLog } from '../../../src/nodes/containers/logs/container-log.ts';
import { type LogRecord, LogRecords } from '../../../src/nodes/containers/logs/log-records.ts';
import { heapBytes } from '../../heap.ts';
import { readText } from './lab.ts';

const block = (text: string) => encodeText(`${text}\n`.repeat(20_000));

/** Reads to the end while the program writes another block for each one that is read. */
async function readWhileWritten(log: ContainerLog, follow: boolean, readsMax = 100): Promise<readonly string[]> {
  const reader = log.read({ follow, timestamps: false });
  const seen: string[] = [];
  for (let reads = 0; reads < readsMax; reads++) {
    const chunk = await reader.read();
    if (chunk === undefined) return seen;
    seen.push(decodeText(chunk).slice(0, 3));
    log.append('stdout', block('new'), 0);
  }
  return [...seen, 'and on'];
}

describe('the log of a container that never stops writing', () => {
  it('ends with the line that was the last at the request', async () => {
    const log = new ContainerLog();
    for (let count = 0; count < 3; count++) log.append('stdout', block('old'), 0);
    expect(await readWhileWritten(log, false)).toEqual(['old', 'old', 'old']);
  });

  it('continues for a reader that follows it', async () => {
    const log = new ContainerLog();
    log.append('stdout', block('old'), 0);
    expect(await readWhileWritten(log, true, 3)).toEqual(['old', 'new', 'new', 'and on']);
  });

  it('is complete for a slow reader, even if its lines have been removed since', async () => {
    const log = new ContainerLog();
    for (let count = 0; count < 2; count++) log.append('stdout', block('old'), 0);
    const reader = log.read({ follow: false, timestamps: false });
    for (let count = 0; count < 200; count++) log.append('stdout', block('new'), 0);
    const chunks = [await reader.read(), await reader.read(), await reader.read()];
    expect(chunks.map((chunk) => chunk && decodeText(chunk).slice(0, 3))).toEqual(['old', 'old', undefined]);
  });
});

it('counts the memory of each write, so that many short lines do not fill the memory', () => {
  const log = new ContainerLog();
  const before = heapBytes();
  for (let line = 0; line < 200_000; line++) log.append('stdout', Uint8Array.of(10), line);
  expect(heapBytes() - before).toBeLessThan(15 * 2 ** 20);
  log.end(0);
});

it('keeps no object for each line of an access log', async () => {
  const log = new ContainerLog();
  const before = heapBytes();
  for (let line = 0; line < 30_000; line++) log.append('stdout', encodeText(`GET /${line}\n`), line);
  expect((heapBytes() - before) / 30_000).toBeLessThan(40);
  const tail = log.read({ follow: false, timestamps: false, tailLines: 1000, untilMs: 29_001 });
  expect(await readText(tail)).toBe('GET /29000\nGET /29001\n');
});

it('packed records are the same as those in an array', async () => {
  const batch = fc.record({ pushes: fc.nat(600), lengthMax: fc.constantFrom(1, 90, 900), shifts: fc.nat(600) });
  const shown = ({ timeMs, stream, bytes }: LogRecord) => `${timeMs} ${stream} ${decodeText(bytes)}`;
  const property = fc.property(fc.array(batch), (batches) => {
    const records = new LogRecords();
    const model: string[] = [];
    for (const { pushes, lengthMax, shifts } of batches) {
      for (let count = 0; count < pushes; count++) {
        const bytes = encodeText(String(records.end).padEnd((count * 37) % lengthMax));
        const record: LogRecord = { timeMs: 1.8e12 + count / 2, stream: count % 3 ? 'stdout' : 'stderr', bytes };
        records.push(record);
        model.push(shown(record));
      }
      const removed = model.splice(0, shifts);
      expect(removed.map(() => shown(records.shift()))).toEqual(removed);
      expect(Array.from({ length: records.length }, (_, n) => shown(records.at(records.start + n)))).toEqual(model);
    }
  });
  await fc.assert(property, { numRuns: 20 });
});
