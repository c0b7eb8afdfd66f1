import * as theirEvents from 'node:events';
import * as theirReadline from 'node:readline';
import * as theirStream from 'node:stream';
import * as theirConsumers from 'node:stream/consumers';
import * as theirPromises from 'node:stream/promises';
import { describe, expect, it } from 'vitest';
import * as events from '../../../src/platform/browser/node/events.ts';
import * as readline from '../../../src/platform/browser/node/readline.ts';
import * as consumers from '../../../src/platform/browser/node/stream-consumers.ts';
import * as promises from '../../../src/platform/browser/node/stream-promises.ts';
import * as stream from '../../../src/platform/browser/node/stream.ts';

const ours = { ...events, ...readline, ...stream, ...consumers, ...promises };
const theirs = { ...theirEvents, ...theirReadline, ...theirStream, ...theirConsumers, ...theirPromises };

describe.each([
  ['Node.js', theirs as unknown as typeof ours],
  ['the browser', ours],
])(
  'events and streams of %s',
  (_, { EventEmitter, on, once, createInterface, Readable, PassThrough, pipeline, json }) => {
    it('waits for an event, an error or a signal, and leaves no listener', async () => {
      const [emitter, stop] = [new EventEmitter(), new AbortController()];
      const waits = [once(emitter, 'a'), once(emitter, 'b', { signal: stop.signal }), once(emitter, 'c')];
      emitter.emit('a', 1, 2);
      stop.abort();
      emitter.emit('error', new RangeError());
      const results = await Promise.all(waits.map((wait) => wait.catch(({ name }: Error) => name)));
      expect([results, emitter.eventNames()]).toEqual([[[1, 2], 'AbortError', 'RangeError'], []]);
    });

    it('iterates over the events before an error', async () => {
      const emitter = new EventEmitter();
      const all = on(emitter, 'a');
      const first = all.next();
      for (const value of [1, 2]) emitter.emit('a', value);
      emitter.emit('error', new Error('broken'));
      expect([(await first).value, (await all.next()).value]).toEqual([[1], [2]]);
      await expect(all.next()).rejects.toThrow('broken');
      expect([(await all.next()).done, emitter.eventNames()]).toEqual([true, []]);
    });

    it('reads lines that are cut inside a character or a line break', async () => {
      const bytes = Buffer.from('한\r\n\nlast');
      const input = Readable.from([bytes.subarray(0, 1), bytes.subarray(1, 4), bytes.subarray(4)]);
      const lines: string[] = [];
      for await (const line of createInterface({ input })) lines.push(line);
      expect(lines).toEqual(['한', '', 'last']);
    });

    it('pipes a stream to its consumer', async () => {
      const through = new PassThrough();
      const [value] = await Promise.all([json(through), pipeline(Readable.from(['{"a":', '1}']), through)]);
      expect(value).toEqual({ a: 1 });
    });
  },
);
