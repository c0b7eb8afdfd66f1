import { describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { ContainerLog } from '../../../src/nodes/containers/logs/container-log.ts';
import { heapBytes } from '../../heap.ts';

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
