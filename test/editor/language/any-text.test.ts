// @module-tag rest
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';

/** Far more than any text needs, also on a busy machine. Only a loop that stands still takes so long. */
const checkMsMax = 20_000;

/** A thread of its own, because nothing else can end a loop that stands still. */
let thread: Worker | undefined;
afterAll(() => thread?.terminate());

/** The number of problems in a text. Throws if the check does not end. */
async function countProblems(text: string): Promise<number> {
  thread ??= new Worker(new URL('check-thread.ts', import.meta.url));
  thread.postMessage(text);
  try {
    const [count] = (await once(thread, 'message', { signal: AbortSignal.timeout(checkMsMax) })) as [number];
    return count;
  } catch (error) {
    await thread.terminate();
    thread = undefined;
    throw error;
  }
}

const folder = path.join(root, 'media', 'sample-workspace');
const manifests = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => readFileSync(path.join(folder, file), 'utf8'));

it('checks a text that ends in a field that is there twice, without a line break', async () => {
  const service = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: a\nspec:\n  ports:\n  - port: 80\n';
  expect(await countProblems(`${service}  selector:\n    app: a\n  selector:\n    app: a`)).toBe(1);
}, 60_000);

it('checks long lines of the same characters, and long lists of the same key', async () => {
  const start = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n';
  expect(await countProblems(`${start}  a: ${'a: '.repeat(1000)}${' '.repeat(4000)}"`)).toBe(1);
  expect(await countProblems(start + '  a: b\n'.repeat(3_000))).toBe(100);
}, 60_000);

it('checks any text, wherever it is cut', async () => {
  const cut = fc
    .tuple(fc.constantFrom(...manifests), fc.double({ min: 0, max: 1, noNaN: true }), fc.nat(200), fc.boolean())
    .map(([text, part, length, isRepeated]) => {
      const at = Math.floor(part * text.length);
      // the same lines again give keys that are there twice
      return isRepeated ? text.slice(0, at) + text.slice(Math.max(0, at - length), at) : text.slice(0, at);
    });
  const text = fc.oneof({ weight: 4, arbitrary: cut }, fc.string({ unit: fc.constantFrom(...' \n\t-:#"\'{}[]&*a<|') }));
  await fc.assert(
    fc.property(text, async (given) => {
      await countProblems(given);
    }),
    { numRuns: 150, endOnFailure: true },
  );
}, 60_000);
